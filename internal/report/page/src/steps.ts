// The numbered steps of a summary. The list follows the cursor, and a click or an arrow key moves it.

import { type Step, type Story } from "./data";
import { clamp, h, reading } from "./dom";
import { briefly } from "./link";
import { type View } from "./view";

// labelOf is the number of a step, as the terminal prints it.
export function labelOf(story: Story | undefined, i: number): string {
  const step = story?.steps[i];
  if (step?.impossible) return "✗";
  if (story?.size) return step?.label ?? "•";
  return (step?.fault ? "!" : "") + String(i + 1);
}

// changesOf spells out what is hard to read in a proportional font: vote -→n2.
export function changesOf({ changes }: Step): string | undefined {
  return changes?.replace(/ ?→ ?/g, " → ").replace(/(?<= )-(?= →)|(?<=→ |=)-(?=[,}]|$)/g, "none");
}

// rounded shortens percentages to two digits.
function rounded(text: string): string { return text.replace(/\d+\.\d+(?=%)/g, (x) => String(+Number(x).toPrecision(2))); }

// stepRows are buttons if there is somewhere to go.
export function stepRows(story: Story, go?: (i: number) => void): HTMLElement[] {
  const part = (look: string, text?: string) => text && h("span", { class: look }, " " + text);
  const row = (step: Step, i: number) => h(go ? "button" : "div", { class: step.impossible ? "bad" : step.fault && "fault", onclick: () => go?.(i) },
    h("span", { class: "num" }, labelOf(story, i)),
    h("span", {}, h("small", {}, step.impossible && "violation, ", reading(step.at_ns / 1000) + " s"), " ", step.text, part("aside", step.note && `(${step.note})`),
      part("sets", changesOf(step)), part("does", step.effects), part("does", step.clocks && "clocks: " + rounded(step.clocks))));
  return story.steps.map((step, i) => h("li", {}, row(step, i)));
}

export function stepList(view: View): HTMLElement {
  const heading = h("small");
  const key = h("small");
  const tested = h("small", { class: "tested" });
  const list = h("ol", { "aria-label": "steps" });
  let marked: number | undefined;
  let opened: number | undefined; // the step at which the story has opened, until the cursor leaves it
  const mark = () => {
    marked = view.reached();
    list.querySelectorAll("button").forEach((button, i) => {
      button.setAttribute("aria-current", String(i === marked));
      button.tabIndex = i === Math.max(0, marked ?? 0) ? 0 : -1;
    });
    const current = list.querySelector<HTMLElement>("[aria-current=true]");
    if (current) reveal(list, current);
    if (marked !== opened || view.step >= 0) opened = undefined;
    const fault = list.querySelector<HTMLElement>(".fault") ?? list.querySelector("button"); // only an outline marks its faults
    if (fault && opened !== undefined && !view.story?.size && current?.matches(".bad")) reveal(list, fault); // the caption has the violation
  };
  const fill = () => {
    const story = view.story;
    const other = story?.outline ? briefly(story) : story?.other;
    const turn = other && h("button", { type: "button", class: "other", onclick: () => view.open(other) }, other.size ? "all steps" : "outline");
    heading.replaceChildren(`${story?.size ?? "The main steps"} · click one, or press ← → `, turn ?? "");
    tested.textContent = story?.size ? "" : (story?.tested ?? "");
    const [id, client, n] = /\b(c\d+)#(\d+)/.exec(view.story?.steps.map((step) => step.text).join(" ") ?? "") ?? [];
    key.textContent = id ? `${id} is named after operation ${n} of client ${client}.` : "";
    list.classList.toggle("long", (view.story?.steps.length ?? 0) > 16);
    list.replaceChildren(...(view.story ? stepRows(view.story, choose) : []));
    mark();
    queueMicrotask(() => { // the cursor follows a new story
      opened = view.reached();
      mark();
    });
  };
  const choose = (i: number) => {
    view.go(i);
    if (!matchMedia("(max-width: 760px)").matches) return;
    for (const part of [list.closest(".picture")?.querySelector(".cluster"), list.children[i]]) part?.scrollIntoView({ block: "nearest" });
  };
  list.addEventListener("keydown", (e) => {
    const now = view.reached();
    const to = { ArrowUp: now - 1, ArrowLeft: now - 1, ArrowDown: now + 1, ArrowRight: now + 1, Home: 0, End: -1 }[e.key];
    if (to === undefined || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    view.go(to);
    list.querySelectorAll("button")[view.step]?.focus({ preventScroll: true });
  });
  view.listen((change) => (change === "story" ? fill() : marked !== view.reached() && mark()));
  new ResizeObserver(mark).observe(list);
  fill();
  return h("div", { class: "steps" }, heading, list, tested, key);
}

// reveal scrolls only the list, never the page.
function reveal(list: HTMLElement, { offsetTop, offsetHeight }: HTMLElement): void {
  const margin = clamp((list.clientHeight - offsetHeight) / 2, 0, 30);
  list.scrollTop = Math.min(offsetTop - margin, Math.max(list.scrollTop, offsetTop + offsetHeight + margin - list.clientHeight));
}
