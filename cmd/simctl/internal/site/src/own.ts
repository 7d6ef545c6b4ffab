// The one system of `simctl serve PLAN`: package served is the other end. The change "build 2" runs a plan on newer code.

import { h } from "../../../../../internal/report/page/src/dom";
import { address, changed, type Experiment } from "./address";
import { type Own } from "./content";
import { type Engine } from "./engine";
import { type Shown } from "./pane";
import { button } from "./widgets";

export function ownAddress(own: Own): string {
  return address({ base: own.start, changes: [], about: "", lesson: "" });
}

export function isBuild(change: string | undefined): boolean {
  return change?.startsWith("build ") ?? false;
}

// buildOf is the one on which moves are made.
export function buildOf(e: Experiment): string {
  return changed(e).changes?.filter(isBuild).at(-1) ?? "build 1";
}

// rebuilt is an experiment beside its run on the current sources.
export async function rebuilt(e: Experiment, engine: Engine): Promise<Experiment> {
  return { ...e, versus: "build " + (await engine.ask<number>({ op: "rebuild" }, "Building and starting the test")) };
}

export function buildButtons(e: Experiment, go: (e: Experiment, rebuild?: boolean) => void): (HTMLElement | false)[] {
  const keep = () => go({ ...e, changes: [...e.changes, e.versus ?? ""], versus: "" });
  return [
    button("Rebuild and compare", () => go(e, true), { class: "act main", "data-key": "Rebuild", title: "Compile your edits, and run this plan on the new code beside the old" }),
    isBuild(e.versus) && button("Use the new code", keep, { "data-key": "Use", title: "Make the next moves on the new code alone" }),
  ];
}

// modelWarning qualifies a failure. A system in another process reports on the whole run, and not on each move.
export function modelWarning({ outcome }: Shown): HTMLElement | false {
  const note = outcome.notes.find((n) => n.startsWith("This run is outside"));
  return outcome.verdict !== "holds" && note !== undefined && h("details", { class: "outside" }, h("summary", {}, "⚠ outside the fault model"), note);
}

// sourceLine says where the code has panicked or hangs.
export function sourceLine({ outcome }: Shown): HTMLElement | false {
  return outcome.source !== undefined && h("p", { class: "source wrong" }, outcome.source);
}

// withdraw hides the verdicts of a page until the returned function is called. The next run may hang, and so take long.
export function withdraw(page: HTMLElement, rebuild: boolean): () => void {
  const old = page.firstElementChild;
  const note = h("p", { class: "waiting" }, "Building and running the new code. An endless loop is reported after Config.Hang.");
  old?.classList.add(rebuild ? "rebuilding" : "pending");
  if (rebuild) page.append(note);
  return () => {
    old?.classList.remove("rebuilding", "pending");
    note.remove();
  };
}

// buildNote says what a comparison of two builds shows.
export function buildNote({ outcome }: Shown): string {
  if (outcome.parts_ns === undefined) return "Both builds give the same events. If you expected a difference, save your edit and rebuild.";
  return "The same plan on both builds." + (outcome.verdict === "holds" ? " A pass covers only this run, and an edit can shift its timing: run go test too." : "");
}
