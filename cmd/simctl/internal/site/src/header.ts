// What stands above the player: the title, the buttons for the whole experiment, and the verdict.

import { h, reading } from "../../../../../internal/report/page/src/dom";
import { verdict } from "../../../../../internal/report/page/src/header";
import { address, changed, type Experiment, lessonAddress } from "./address";
import { turn, verdictOf } from "./compare";
import { type Challenge, type Content, findScenario } from "./content";
import { field } from "./controls";
import { type Attempt } from "./engine";
import { buildButtons, buildNote, buildOf, isBuild } from "./own";
import { savePlan, type Shown } from "./pane";
import { button } from "./widgets";

// Runs are what an experiment shows.
export interface Runs {
  all: [Shown] | [Shown, Shown];
  labels: string[];
  now: Shown; // the one that changes apply to
  attempt: Attempt | undefined;
}

// Commands are what the buttons of a header can do.
export interface Commands {
  go(e: Experiment, rebuild?: boolean): Promise<boolean>;
  undo: (() => void) | undefined; // undefined: there is no earlier state
  keep(): Experiment; // writes the current state into the address bar, and returns it
}

export function isQuiet(e: Experiment): boolean {
  const changes = e.base.changes ?? [];
  const ofLesson = e.lesson && !e.challenge; // its scripted run stays beside the changed one
  return ofLesson ? changes.at(-1) === "quiet" : changes.includes("quiet");
}

// quiet is the same scenario with the same parameters, but without faults and requests.
export function quiet(e: Experiment): Experiment {
  const kept = (changed(e).changes ?? []).filter((c) => /^(set|turn|scenario|build) /.test(c));
  return { ...e, base: { ...e.base, changes: [...kept, "quiet"] }, changes: [], versus: "" };
}

export function header(content: Content, e: Experiment, { all, now }: Runs, commands: Commands): HTMLElement {
  const { own } = content;
  const { go } = commands;
  const { scenario } = own?.file ? own.start : all[0].outcome;
  const challenge = content.challenges.find((c) => c.name === e.challenge);
  const twin = findScenario(content, findScenario(content, now.outcome.scenario)?.twin ?? "")?.name;
  const act = (text: string, edit: Partial<Experiment>, key = text) => button(text, () => go({ ...e, ...edit }), { "data-key": key });
  const compare = () => {
    if (e.versus) return act("Stop comparing", { versus: "" }, "Compare");
    if (challenge) return act("Same faults with " + challenge.fix.title, { versus: challenge.fix.change }, "Compare");
    if (!twin || twin === scenario) return false;
    if (isQuiet(e)) return act("Same faults in " + twin, { versus: "against " + twin }, "Compare");
    return act("Compare with " + twin, { changes: ["scenario " + twin] });
  };
  const given = [...(e.base.set ?? []), ...(e.base.changes ?? [])].filter((c) => !c.startsWith("scenario ") && c !== "quiet");
  const shows = isQuiet(e) ? "from a quiet cluster" : findScenario(content, scenario)?.shows;
  const settings = challenge ? [] : [
    h("span", { class: "soft" }, own?.rebuilds ? !e.versus && buildOf(e) : given.length > 0 ? "with " + given.join(", ") : shows),
    !own?.file && h("label", {}, "seed ", field("seed", e.base.seed, null, (seed) => go({ ...e, base: { ...e.base, seed }, changes: [] }))),
    !isQuiet(e) && act("Quiet cluster", quiet(e)),
    ...(own?.rebuilds ? buildButtons(e, go) : []),
  ];
  const begun = !challenge || Boolean(commands.undo || e.versus); // before that there is nothing to compare, undo or share
  return h("header", { class: "line" }, e.lesson && h("a", { class: "act main", href: lessonAddress(e.lesson) }, "← Back to the lesson"),
    h("h1", {}, challenge?.title ?? scenario.replace(/^go-test\/.*?\.(?=Test|Fuzz)/, "")), ...settings, begun && compare(),
    begun ? h("span", { class: "line share" }, e.changes.length > 1 && act("Undo all", { changes: [] }), undo(commands), copyLink(commands), savePlan(now)) : invitation());
}

export function frontHeader(e: Experiment, commands: Commands): HTMLElement {
  const timeline: HTMLAnchorElement = h("a", { class: "act", href: address(e), onclick: () => (timeline.href = address(commands.keep())) }, "Open with its timeline");
  return h("header", { class: "line" }, h("h1", {}, "Try to break this Raft cluster"), h("span", { class: "soft" }, "Click a server to crash it or cut it off."),
    commands.undo && h("span", { class: "line share" }, undo(commands), timeline));
}

function invitation(): HTMLElement { return h("span", { class: "soft" }, "Click a node or a message, then press play."); }

// undo stays if there is no earlier state, and so keeps the focus.
function undo(commands: Commands): HTMLElement {
  return button("Undo", () => commands.undo?.(), { "data-key": "Undo", "aria-disabled": String(!commands.undo) });
}

// copyLink falls back on the address bar: only a secure site may write to the clipboard.
function copyLink({ keep }: Commands): HTMLElement {
  const copy = button("Copy link", async () => {
    keep();
    try {
      await navigator.clipboard.writeText(location.href);
      copy.textContent = "Link copied";
    } catch {
      copy.textContent = "Copy it from the address bar";
    }
  });
  return copy;
}

function untested({ outcome }: Runs["now"]): string {
  return outcome.untested ? `No request has tested ${outcome.untested.join(", ")}.` : "";
}

// status is the verdict on the whole run, wherever the cursor is.
export function status(e: Experiment, { all, now, attempt }: Runs, challenge: Challenge | undefined): HTMLElement {
  const line = h("p", { class: attempt?.solved ? "status solved" : "status", role: "status" });
  const [first, second] = all;
  if (second && e.versus) {
    const note = e.versus === challenge?.fix.change ? challenge.fix.note : "Faults and requests keep their times and node names; the nodes may have other roles there.";
    const skipped = second.outcome.notes.filter((n) => n.startsWith("No effect"));
    line.append(h("b", {}, `${verdictOf(first)} → ${verdictOf(second)}.`), [isBuild(e.versus) ? buildNote(second) : note, ...skipped, untested(second)].join(" "));
  } else if (second) {
    line.append(h("span", { class: "turn" }, turn(first, second)));
  } else if (attempt && !attempt.solved) {
    const at = Math.ceil((attempt.next_ns ?? 0) / 1000);
    line.append(h("b", {}, "Not yet."), attempt.text, " ");
    if (at > 0) line.append(button(`Go to ${reading(at)} s`, () => now.view.seek(at), { class: "jump" }));
  } else {
    const { view, view: { story } } = now;
    const headline = now.outcome.verdict === "holds" ? (untested(now) ? "No property is violated in this run. " + untested(now) : "All properties hold to the end of this run.") : story?.headline;
    line.append(attempt?.solved ? h("b", { class: "fine" }, "✓ Solved") : verdict(view) || "", attempt?.text || headline || "", " ");
    const last = story?.property && story.steps.at(-1);
    if (last) line.append(button(`Go to ${reading(last.at_ns / 1000)} s`, () => view.go(story.steps.length - 1), { class: "jump" }));
    const others = (view.run.doc.stories ?? []).filter((s) => s.property !== story?.property).map((s) => s.property);
    if (!attempt && last && others.length > 0) line.append(` Also violated: ${others.join(", ")}.`);
  }
  return line;
}
