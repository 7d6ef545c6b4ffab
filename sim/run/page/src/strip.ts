// The top of the page: what happened, in a headline and a strip of steps.

import { type Doc, type Step, type Story } from "./data";
import { counted, h } from "./dom";
import { type Cast, drawMap } from "./map";
import { type View } from "./view";

export function header(view: View): HTMLElement {
  const { doc } = view.run;
  const stories = doc.stories ?? [];
  const tabs = h("div", { class: "tabs", role: "tablist", "aria-label": "violated properties" });
  const title = h("h1");
  const detail = h("p", { class: "detail" });
  for (const story of stories) {
    if (story.property === "") continue;
    tabs.append(h("button", { role: "tab", type: "button", id: "tab-" + story.property, onclick: () => view.tellStory(story) }, "✗ " + story.property));
  }
  const others = [
    doc.holds.length > 0 && h("span", { class: "fine", title: doc.holds.join("\n") }, `✓ ${doc.holds.length} ${doc.holds.length === 1 ? "property holds" : "properties hold"}`),
    doc.open.length > 0 && h("span", { class: "open", title: doc.open.join("\n") }, `? ${doc.open.length} inconclusive`),
  ];
  const update = () => {
    const story = view.story;
    title.textContent = story?.headline ?? (doc.open.length > 0 ? "Inconclusive: a checker could not decide" : "No summary is available");
    detail.textContent = story ? detailOf(doc, story) : "";
    for (const tab of tabs.querySelectorAll("button")) tab.setAttribute("aria-selected", String(tab.id === "tab-" + story?.property));
  };
  view.listen((change) => change === "story" && update());
  update();
  return h("header", {},
    h("div", { class: "run" }, h("b", {}, doc.title), h("span", {}, doc.shows), h("code", {}, doc.replay),
      doc.whole !== undefined && h("a", { href: "./" + encodeURIComponent(doc.whole) }, "original run, before shrinking")),
    h("div", { class: "verdicts" }, verdict(view), tabs, ...others), title, detail,
    doc.debug !== undefined && h("p", { class: "debug" }, "debug: ", h("code", {}, doc.debug)));
}

// detailOf is the checker's own words, unless the headline or the drawing of a cycle has them.
export function detailOf(doc: Doc, story: Story): string {
  return story.detail.toLowerCase() === story.headline.toLowerCase() || doc.drawings?.[story.property]?.cycle ? "" : story.detail;
}

// verdict is the result of the whole run in a word.
export function verdict({ run: { doc } }: View): HTMLElement | false {
  if (doc.stories?.some((story) => story.property !== "")) return h("b", { class: "verdict wrong" }, "FAIL");
  if (doc.open.length > 0) return h("b", { class: "verdict" }, "INCONCLUSIVE");
  return Boolean(doc.stories?.length) && h("b", { class: "verdict fine" }, "PASS");
}

// why is the explanation of a small run.
export function why(view: View): HTMLElement[] {
  const text = view.run.doc.why;
  return text === undefined ? [] : [h("details", { class: "why", open: true }, h("summary", {}, "Explanation"), h("pre", {}, text))];
}

export function strip(view: View): HTMLElement {
  const list = h("ol", { class: "strip", "aria-label": "summary of the run" });
  const fill = () => {
    const steps = view.story?.steps ?? [];
    list.replaceChildren(...steps.map((step, i) => h("li", {}, card(view, step, i))));
  };
  const mark = () => {
    list.querySelectorAll("button").forEach((b, i) => {
      b.setAttribute("aria-current", String(i === view.step));
    });
  };
  view.listen((change) => {
    if (change === "story") fill();
    if (change === "story" || change === "step") mark();
  });
  fill();
  mark();
  return list;
}

// mapKey explains the signs that the maps of the current summary use.
export function mapKey(view: View): HTMLElement {
  const key = h("p", { class: "legend signs" });
  const fill = () => key.replaceChildren(...signsOf(view.story?.steps ?? []));
  view.listen((change) => change === "story" && fill());
  fill();
  return key;
}

export function signsOf(steps: Step[]): HTMLElement[] {
  const maps = steps.map((step) => step.map);
  const [id, client, n] = /\b(c\d+)#(\d+)/.exec(steps.map((step) => step.text).join(" ")) ?? [];
  const nodes = maps.flatMap((m) => m.nodes);
  const signs: [boolean, string][] = [
    [nodes.length > 0, "circles: servers, boxes: clients"],
    [nodes.some((n) => n.leads), "★ believes it is the " + (nodes.find((n) => n.leads)?.role ?? "leader")],
    [nodes.some((n) => n.follows), "ring color: whom a server follows"],
    [nodes.some((n) => n.stands), "? candidate"],
    [nodes.some((n) => n.state === "down"), "crossed out: down"],
    [nodes.some((n) => n.skew), "clock face: its wall clock is ahead (+) or behind (-)"],
    [maps.some((m) => m.sides.length > 1), "dashed wall: partition"],
    [maps.some((m) => m.cuts), "dashed line with ×: failed link"],
    [maps.some((m) => m.arrow), "arrow: message"],
    [nodes.some((n) => n.lock), "holds: believes it holds that lock"],
    [id !== undefined, `${id}: named after operation ${n} of client ${client}`],
  ];
  return signs.filter(([used]) => used).map(([, text]) => h("span", {}, text));
}

function card(view: View, step: Step, i: number): HTMLElement {
  return h("button", { type: "button", class: "card" + (step.impossible ? " bad" : ""), onclick: () => view.go(i) }, ...face(step, i, view.run));
}

// face is what the card of a step shows.
export function face(step: Step, i: number, run: Cast): Element[] {
  const when = ` ${(Math.floor(step.at_ns / 1e6) / 1e3).toFixed(3)} s`;
  return [
    drawMap(step, run),
    h("span", { class: "when" }, h("span", { class: "num" }, String(i + 1)), when, Boolean(step.impossible) && h("b", {}, "✗ violation")),
    h("span", { class: "text" }, step.text),
    ...(step.note ? [h("span", { class: "note" }, step.note)] : []),
    ...(step.clocks ? [h("span", { class: "note clocks" }, "clocks:\n" + step.clocks.replace(/, (?![^(]*\))/g, "\n"))] : []), // a line for each node
  ];
}

// summary is the run in words, for who cannot see the tracks.
export function summary(view: View): string {
  const { doc, operations } = view.run;
  return `${counted(doc.servers, "server")}, ${counted(doc.nodes.length - doc.servers, "client")}, ${counted(operations.length, "operation")}, ` +
    `${counted(doc.faults.length, "fault")} and ${counted(doc.records, "record")} in ${(view.run.end / 1e6).toFixed(3)} seconds`;
}
