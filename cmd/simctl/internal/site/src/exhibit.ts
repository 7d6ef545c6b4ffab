// What a lesson shows between its questions: runs in the player, its causes, or a measure.

import { cycleOf } from "../../../../../internal/report/page/src/cycle";
import { type Story } from "../../../../../internal/report/page/src/data";
import { h, seconds } from "../../../../../internal/report/page/src/dom";
import { legend } from "../../../../../internal/report/page/src/legend";
import { player } from "../../../../../internal/report/page/src/player/player";
import { stage } from "../../../../../internal/report/page/src/stage";
import { stepRows } from "../../../../../internal/report/page/src/steps";
import { type View } from "../../../../../internal/report/page/src/view";
import { type Engine, type Exhibit, type Outcome, type Path, type Table, type Why } from "./engine";
import { viewOf } from "./unpack";
import { prose } from "./widgets";

export async function exhibit(x: Exhibit, engine: Engine, link: (run: Path) => string, gone: AbortSignal): Promise<HTMLElement> {
  if (x.table) return table(x.table);
  if (x.hint) return h("p", {}, ...prose(x.hint));
  if (x.why) return causes(x.why);
  if (!x.story) return h("pre", {}, (x.lines ?? []).join("\n"));
  if (!x.run) return recording(x.story, (x.lines ?? []).join(" "));
  const runs: Shown[] = [];
  for (const { run, story } of x.beside ? [x, x.beside] : [x]) {
    if (!run || !story) continue;
    const view = await viewOf(await engine.ask<Outcome>({ op: "run", path: run }), story.property);
    view.tellStory(story); // with the steps that the lesson names
    runs.push({ view, story, href: link(run), label: x.beside ? (run.changes?.join(", ") ?? "unchanged") : view.run.doc.title });
  }
  const stretches = [x.stretch, x.beside?.stretch].flatMap((s) => s ?? []);
  const from = Math.min(...stretches.map((s) => s.from_ns)) / 1000;
  const to = Math.max(...stretches.map((s) => s.to_ns)) / 1000;
  return playable(runs, from, to, gone);
}

interface Shown {
  view: View;
  story: Story;
  label: string;
  href: string; // of the page that changes it
}

// playable has one player for a stretch (µs) of all runs, and below it the steps of each.
function playable(runs: Shown[], from: number, to: number, gone: AbortSignal): HTMLElement {
  const pair = runs.length > 1;
  const views = runs.map((run) => run.view);
  const below = runs.flatMap((run) => [pair && verdict("p", run), cycleOf(run.view), timeline(run.view, gone)]);
  for (const view of views) view.seek(from);
  const { element } = player(views, { gone, steps: true, from, to, labels: pair ? runs.map((run) => run.label) : [] });
  return h("figure", {}, ...runs.map((run) => !pair && verdict("figcaption", run)), element, ...below);
}

function verdict(tag: "figcaption" | "p", { story, label, href }: Shown): HTMLElement {
  const broken = story.property !== "";
  return h(tag, { class: "line" }, h("b", { class: broken ? "wrong" : "fine" }, (broken ? "✗ " : "✓ ") + story.headline),
    h("span", { class: "soft" }, label), h("a", { class: "act", href }, "Change this run"));
}

function timeline(view: View, gone: AbortSignal): HTMLElement {
  return h("details", {}, h("summary", {}, "Timeline of all nodes and messages"), stage(view, gone).element, legend(view));
}

// recording is a summary without its run, so it has no timeline and cannot be changed.
function recording(story: Story, title: string): HTMLElement {
  return h("figure", { class: "recording" },
    h("figcaption", { class: "line" }, h("b", { class: "wrong" }, "✗ " + story.headline), h("span", { class: "soft" }, title)),
    h("div", { class: "steps" }, h("ol", { "aria-label": "steps" }, ...stepRows(story))));
}

function table(t: Table): HTMLElement {
  const share = (broken: number, of: number) =>
    h("td", {}, h("progress", { value: broken, max: of, "aria-hidden": "true" }), h("span", { class: broken ? "wrong" : "fine" }, `${broken} of ${of}`));
  return h("div", { class: "table" }, h("table", {}, h("tr", {}, ...t.head.map((text) => h("th", {}, text))),
    ...t.rows.map((r) => h("tr", {}, ...r.cells.map((text) => h("td", {}, text)), r.of > 0 && share(r.broken, r.of)))));
}

// outline is the text of simctl explain.
export function outline(text: string): HTMLElement[] {
  const remark = "As simctl explain prints it: the shrunk counterexample, which may have other times, fewer nodes and fewer operations. ! marks a needed fault.";
  return [h("pre", { class: "causes" }, text), h("p", { class: "soft" }, remark)];
}

// columnsOf is about how many characters fit into a line of an outline in an element.
export function columnsOf(element: HTMLElement): number {
  const [padding, character] = [32, 8]; // px
  return Math.floor((element.clientWidth - padding) / character);
}

// causes is an explanation, with what each step's absence does to the property.
function causes(why: Why): HTMLElement {
  const rows = why.steps.map((step) => {
    const without: Record<string, string> = { holds: "yes", later: "no, but it fails later without it", several: `1 of ${step.alike} of this kind`, irrelevant: "no" };
    return h("tr", { class: step.impossible && "wrong" }, h("td", {}, seconds(step.at_ns / 1000, 1e5)),
      h("td", {}, (step.impossible ? "✗ " : "") + step.text, step.note && h("span", { class: "soft" }, ` (${step.note})`)), h("td", {}, without[step.without ?? ""]));
  });
  return h("div", { class: "table causes" }, h("table", {}, h("caption", {}, h("b", {}, why.headline), h("br"),
    h("span", { class: "soft" }, "Shrunk counterexample: a smaller run with the same violation. It may have fewer nodes and operations, and shorter faults.")),
    h("tr", {}, h("th", {}, "time"), h("th", {}, "event"), h("th", {}, "needed")), ...rows),
    h("p", { class: "soft" }, "Needed: the failure does not happen without this event."),
    why.nearest && h("p", {}, `This does not happen if ${why.nearest.text}.`));
}
