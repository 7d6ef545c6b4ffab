// An experiment is all in its address, so it can be sent to others, and Back undoes a change.

import { type Path } from "./engine";

export interface Experiment {
  base: Path; // the run as it was
  changes: string[]; // what if?
  about: string; // the property whose story is told first
  lesson: string; // from which it was opened
}

export function address(e: Experiment): string {
  const query = new URLSearchParams({ scenario: e.base.scenario, seed: e.base.seed });
  const lists = { set: e.base.set, given: e.base.changes, if: e.changes, about: [e.about], lesson: [e.lesson] };
  for (const [key, values] of Object.entries(lists)) {
    for (const value of values ?? []) if (value) query.append(key, value);
  }
  return "#/run?" + query.toString();
}

export function experiment(query: URLSearchParams): Experiment {
  const base = { scenario: query.get("scenario") ?? "", seed: query.get("seed") ?? "1", set: query.getAll("set"), changes: query.getAll("given") };
  return { base, changes: query.getAll("if"), about: query.get("about") ?? "", lesson: query.get("lesson") ?? "" };
}

// changed is the run with all changes.
export function changed(e: Experiment): Path {
  return { ...e.base, changes: [...(e.base.changes ?? []), ...e.changes] };
}

export function lessonAddress(name: string): string {
  return "#/lesson?" + new URLSearchParams({ name }).toString();
}
