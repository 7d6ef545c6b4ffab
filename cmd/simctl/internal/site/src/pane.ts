// One run of an experiment: verdict, tracks and story.

import { cycleOf } from "../../../../../internal/report/page/src/cycle";
import { counted, h, save } from "../../../../../internal/report/page/src/dom";
import { legend } from "../../../../../internal/report/page/src/legend";
import { briefly } from "../../../../../internal/report/page/src/link";
import { stage } from "../../../../../internal/report/page/src/stage";
import { verdict } from "../../../../../internal/report/page/src/header";
import { type Tracks } from "../../../../../internal/report/page/src/tracks";
import { type View } from "../../../../../internal/report/page/src/view";
import { type Engine, type Outcome, type Path } from "./engine";
import { columnsOf, outline } from "./exhibit";
import { button, insist } from "./widgets";

export interface Shown {
  path: Path;
  outcome: Outcome;
  view: View;
  about: string; // the property that matters most; "": none
}

export function pane(label: string, run: Shown, engine: Engine, gone: AbortSignal): { element: HTMLElement; tracks: Tracks } {
  const { outcome, view } = run;
  const { element, tracks } = stage(view, gone);
  const place = (part: HTMLElement) => (run.path.changes?.includes("quiet") ? whenVisible(part, gone) : part);
  const notes = outcome.notes.length > 0 &&
    h("details", { class: "notes", open: outcome.notes.length < 3 }, h("summary", {}, counted(outcome.notes.length, "note")), ...outcome.notes.map((n) => h("p", {}, n)));
  return { tracks, element: h("section", { class: "pane", "aria-label": label, "data-verdict": outcome.verdict, "data-hash": outcome.hash },
    header(label, run), place(element), h("div", {}, legend(view), notes, cycleOf(view), footer(run, engine))) };
}

// whenVisible adds an element to the page once its place is scrolled into view. Painting a timeline would delay each move.
function whenVisible(element: HTMLElement, gone: AbortSignal): HTMLElement {
  const place = h("div", { class: "deferred" });
  const observer = new IntersectionObserver((entries) => entries.some((e) => e.isIntersecting) && place.replaceWith(element));
  observer.observe(place);
  gone.addEventListener("abort", () => observer.disconnect());
  return place;
}

function header(label: string, { outcome, view, about }: Shown): HTMLElement {
  const broken = (view.run.doc.stories ?? []).filter((s) => s.property !== "");
  const tabs = broken.map((story) => h("button", { type: "button", role: "tab", onclick: () => view.tellStory(briefly(story)) }, "✗ " + story.property));
  const kept = outcome.verdict === "holds" ? (outcome.untested ? "no property is violated" : "all properties hold") : view.run.doc.holds.includes(about) && about;
  const headline = h("h2");
  const update = () => {
    headline.textContent = view.story?.headline ?? "Inconclusive: a checker could not decide";
    tabs.forEach((tab, i) => tab.setAttribute("aria-selected", String(broken[i]?.property === view.story?.property)));
  };
  view.listen((change) => change === "story" && update());
  update();
  return h("header", {}, h("div", { class: "verdicts" }, h("b", {}, label), verdict(view), h("div", { class: "tabs", role: "tablist", "aria-label": "violated properties" }, ...tabs),
    kept && h("span", { class: "kept" }, "✓ " + kept)), headline);
}

export function savePlan({ path, outcome }: Shown): HTMLElement {
  const name = `${outcome.scenario.split("/").at(-1)}-${path.seed}.yaml`;
  return button("Save the plan", () => save(name, outcome.plan), { title: `simctl replay ${name} reproduces this run` });
}

function footer(run: Shown, engine: Engine): HTMLElement {
  const { path, outcome, view } = run;
  const why = h("div");
  const explain = async () => {
    why.replaceChildren();
    why.replaceChildren(...outline(await insist(why, () => engine.ask<string>({ op: "why", path, property: view.story?.property, width: columnsOf(why) }))));
  };
  return h("div", {}, h("p", { class: "line soft" }, Boolean(view.story?.property) && button("Find the cause", explain),
    savePlan(run), `trace hash ${outcome.hash}`), why);
}
