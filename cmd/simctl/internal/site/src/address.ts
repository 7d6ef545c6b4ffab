// An experiment is all in its address, so it can be sent to others, and Back undoes a change.

import { checksum, type Place } from "../../../../../internal/report/page/src/link";
import { type Path } from "./engine";

export interface Experiment {
  base: Path; // the run as it was
  changes: string[]; // what if?
  about: string; // the property whose story is told first
  lesson: string; // from which it was opened
  challenge?: string; // that the changes attempt
  versus?: string; // one more change, whose run is shown beside that of the others
  at?: string; // where the cursor starts, in µs
  places?: string[]; // where the reader is in each run; see spell
}

const version = "2"; // version 1 has no places
const readable = ["1", version];

// address begins with a checksum of the rest, so that a link that was cut short cannot give another run.
export function address(e: Experiment, page = "#/run"): string {
  const query = queryOf(e);
  return `${page}?check=${version}-${checksum(query)}&${query}`;
}

function queryOf(e: Experiment): string {
  const query = new URLSearchParams({ scenario: e.base.scenario, seed: e.base.seed });
  const lists = { set: e.base.set, given: e.base.changes, if: e.changes, about: [e.about], lesson: [e.lesson], challenge: [e.challenge], versus: [e.versus], at: [e.at], place: e.places };
  for (const [key, values] of Object.entries(lists)) {
    for (const value of values ?? []) if (value) query.append(key, value);
  }
  return query.toString();
}

// spell writes a place without its time, which all runs share: 412_3_outline_one-primary.
export function spell({ record, step, all, property }: Place): string {
  return [record, step + 1, all ? "all" : "outline", property].join("_");
}

export function readPlace(text: string, at: number): Place {
  const [record = "", step = "", list, ...property] = text.split("_");
  return { record: parseInt(record), step: parseInt(step) - 1, all: list === "all", property: property.join("_"), at };
}

// experiment reads an address, and throws if it is damaged. One that is written by hand needs no checksum.
export function experiment(query: URLSearchParams): Experiment {
  const text = (key: string) => query.get(key) ?? "";
  const base = { scenario: text("scenario"), seed: query.get("seed") ?? "1", set: query.getAll("set"), changes: query.getAll("given") };
  const e = { base, changes: query.getAll("if"), about: text("about"), lesson: text("lesson"), challenge: text("challenge"), versus: text("versus"), at: text("at"), places: query.getAll("place") };
  const written = /^(\d+)-/.exec(text("check"))?.[1] ?? version;
  if (!readable.includes(written)) throw new Error(`This link has version ${written}, and this site reads up to version ${version}. Open it on a site of a newer simctl.`);
  if (!base.scenario || (query.has("check") && text("check") !== `${written}-${checksum(queryOf(e))}`)) {
    throw new Error('This link is damaged: it was cut short or altered. Ask for the whole link. If you edited it on purpose, remove its "check=…" part.');
  }
  return e;
}

// changed is the run with all changes.
export function changed(e: Experiment): Path {
  return { ...e.base, changes: [...(e.base.changes ?? []), ...e.changes] };
}

export function lessonAddress(name: string): string {
  return "#/lesson?" + new URLSearchParams({ name }).toString();
}
