// Two runs beside each other.

import { seconds } from "../../../../../internal/report/page/src/dom";
import { briefly } from "../../../../../internal/report/page/src/link";
import { type View } from "../../../../../internal/report/page/src/view";
import { type Shown } from "./pane";

export function verdictOf({ outcome }: Shown): string {
  return { holds: "PASS", unknown: "inconclusive" }[outcome.verdict] ?? "FAIL";
}

// turn says what the changes have done to the verdict.
export function turn(before: Shown, now: Shown): string {
  const at = now.outcome.parts_ns;
  if (at === undefined) return "The change has no effect on the run.";
  const broken = (run: Shown) => (run.view.run.doc.stories ?? []).map((s) => s.property).filter(Boolean);
  const list = (label: string, names: string[]) => (names.length > 0 ? ` ${label}: ${names.join(", ")}.` : "");
  const [was, is] = [verdictOf(before), verdictOf(now)];
  return (was === is ? `Still ${is}.` : `${was} → ${is}.`) +
    list("Now violated", broken(now).filter((p) => !broken(before).includes(p))) +
    list("No longer violated", broken(before).filter((p) => now.view.run.doc.holds.includes(p))) + ` The runs diverge at ${seconds(at / 1000, 1e5)}.`;
}

// align shows both runs from where they part to where a promise is broken, if possible one that the other keeps.
export function align(before: Shown, now: Shown): void {
  for (const [one, other] of [[before, now], [now, before]] as const) {
    const own = (one.view.run.doc.stories ?? []).filter((s) => other.view.run.doc.holds.includes(s.property));
    const story = own.find((s) => s.property === one.about) ?? own[0];
    if (story) one.view.tellStory(briefly(story));
  }
  together(before.view, now.view);
  if (now.outcome.parts_ns === undefined) return;
  const at = now.outcome.parts_ns / 1000;
  const views = [now.view, before.view];
  const end = views.flatMap((v) => (v.story?.property ? (v.story.steps.at(-1)?.at_ns ?? 0) / 1000 : [])).find((t) => t > at);
  const span = Math.max(1.5e5, (end ?? at + 1e6) - at);
  for (const view of views) view.marks = [{ at, text: "runs diverge" }];
  (now.view.run.end > before.view.run.end ? now : before).view.look(at - span * 0.3, at + span * 1.1);
}

// showDifference moves the cursor to a violation, that of the second run if both have one, or else to the end of their common beginning.
export function showDifference(first: Shown, second: Shown): void {
  const failing = [second.view, first.view].find((view) => view.story?.property);
  if (failing?.story) failing.go(failing.story.steps.length - 1);
  const at = failing?.cursor ?? (second.outcome.parts_ns ? second.outcome.parts_ns / 1000 : first.view.cursor);
  for (const { view } of [first, second]) if (view !== failing) view.seek(at);
}

// together makes two views show the same time.
function together(a: View, b: View): void {
  for (const [one, other] of [[a, b], [b, a]] as const) {
    one.listen((change) => {
      if (change !== "window" || (other.from === one.from && other.to === one.to)) return;
      [other.from, other.to] = [one.from, one.to];
      other.tell("window");
    });
  }
}

// copySelection selects the nodes of the same names in another run.
export function copySelection(from: View, to: View): void {
  to.selected.clear();
  for (const node of from.selected) to.selected.add(to.run.number(from.run.name(node)));
  to.selected.delete(0); // the other run has no such node
  to.tell("select");
}

// shareSelection lets a click in either picture select a node in both.
export function shareSelection(views: View[]): void {
  let copying = false;
  for (const view of views) {
    view.listen((change) => {
      if (change !== "select" || copying) return;
      copying = true;
      for (const other of views) if (other !== view) copySelection(view, other);
      copying = false;
    });
  }
}
