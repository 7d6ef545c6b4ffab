// What the page is given: a document and columns, as pack.go and columns.go write them.
import { inflate } from "./inflate";

export interface Step {
  at_ns: number;
  record: number;
  text: string;
  note?: string;
  clocks?: string;
  impossible?: boolean;
  map?: { arrow?: { from: string; to: string; lost?: boolean } };
  label?: string; // see Story.size
  changes?: string;
  effects?: string;
  fault?: boolean;
}

// Cut is a cut link that the sides do not show.
export interface Cut {
  from: string;
  to: string;
  one_way?: boolean;
}

export interface Story {
  property: string;
  headline: string;
  detail: string;
  steps: Step[];
  size?: string | undefined; // only if these are all steps, which then have their own labels
  outline?: Step[] | undefined; // beside all steps
  tested?: string; // of an outline: what reruns have shown about its faults
  other?: Story; // the outline of all steps, or all steps of an outline; see link.ts
  meaning?: string; // of an anomaly of transactions
  waits?: Wait[]; // of a liveness violation of guests
}

export interface Wait {
  since_ns: number;
  text: string;
  hint?: boolean;
}

// Drawing has the operations of a verdict, as anomaly.go writes them.
export interface Drawing {
  cycle?: Box[];
  others?: Box[];
}

// Box is an operation, or stands for those that are omitted.
export interface Box {
  omitted?: number;
  name: string;
  outcome: string;
  invoked: number;
  steps: BoxStep[] | null;
  edge?: Edge; // to the next box
}

export interface BoxStep {
  text: string;
  edges?: number[];
  folded?: number;
}

export interface Edge {
  number: number;
  kind: string;
  key?: string;
  text: string;
}

export interface Fault {
  from: number;
  to: number;
  kind: string;
  words: string;
  text: string;
  nodes: number[];
}

export interface Wall {
  from: number;
  to: number;
  sides: number[][];
  neither?: number[];
  cuts?: Cut[];
}

// Belief: node, record, role, leader, flags, lock.
export type Belief = [number, number, string, number, number, string];

export interface Doc {
  title: string;
  shows: string;
  replay: string;
  debug?: string;
  why?: string;
  whole?: string;
  answers?: Record<number, number>; // of guests: by the record that ends an operation, the node that answered it
  parts?: [number, number][]; // a later segment or transmission of a guest's message, and its first
  pairs?: [number, number][]; // the first of a request, and that of a reply to it
  overTime?: boolean; // the run fails only because a step has reached its limit of time
  verdict?: string; // only of a page without a run
  drawings?: Record<string, Drawing>; // by property
  holds: string[];
  open: string[];
  stories: Story[] | null;
  nodes: string[];
  regions?: string[]; // of those; "": none
  servers: number;
  records: number;
  kinds: string[];
  fates: string[];
  types: string[];
  fields: string[];
  forms: number[];
  beliefs: Belief[];
  faults: Fault[];
  walls: Wall[];
  findings: number[];
  clocks?: [node: number, record: number, skew: number, ppm: number][]; // steps and changes of rate; the skew is in µs
  conflicts?: Record<string, number[]>; // by property: the records that invoke the operations of its violation
  note?: string; // what the player cannot show
  own?: string[]; // the fields that no View shows
  unsynced?: string[]; // lists of files
  erased?: Record<number, string[]>; // by the record of a crash
}

// Columns of the records; all are numbered from 1.
export interface Columns {
  at: Float64Array; // µs
  kind: Uint8Array;
  fate: Uint8Array;
  node: Uint16Array;
  peer: Uint16Array;
  type: Uint16Array;
  disk: Uint16Array; // which of Doc.unsynced, from 1; 0: as before
  cause: Uint32Array;
  text: Uint32Array; // which text; 0: none
  changes: Changes;
  texts: string[]; // from 1
  items: Uint8Array; // as items.go writes them
  itemTexts: string[]; // from 1
}

// Changes of view fields, in the order of their records.
export interface Changes {
  record: Uint32Array;
  field: Uint16Array;
  text: Uint32Array;
}

// read unpacks what stands in the page.
export async function read(packed: string): Promise<[Doc, Columns]> {
  const all = await inflate(packed);
  const sizes = new DataView(all.buffer);
  const parts: Uint8Array[] = [];
  const count = 9;
  for (let i = 0, from = 4 * count; i < count; i++) {
    const size = sizes.getUint32(4 * i, true);
    parts.push(all.subarray(from, from + size));
    from += size;
  }
  const [head, at, form, cause, text, changes, strings, items, itemStrings] = parts as [
    Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array,
  ];
  const utf8 = new TextDecoder();
  const doc = JSON.parse(utf8.decode(head)) as Doc;
  const split = (part: Uint8Array) => ["", ...utf8.decode(part).split("\0")];
  return [doc, { ...records(doc, at, form, cause, text, changes), texts: split(strings), items, itemTexts: split(itemStrings) }];
}

// numbers reads varints one after the other, and then zeros.
export function numbers(bytes: Uint8Array): () => number {
  let p = 0;
  return () => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const b = bytes[p++] ?? 0;
      value += (b & 127) * scale;
      if (b < 128) return value;
    }
  };
}

function records(
  doc: Doc, at: Uint8Array, form: Uint8Array, cause: Uint8Array, text: Uint8Array, changes: Uint8Array,
): Omit<Columns, "texts" | "items" | "itemTexts"> {
  const n = doc.records + 1;
  const out = {
    at: new Float64Array(n), kind: new Uint8Array(n), fate: new Uint8Array(n), node: new Uint16Array(n), peer: new Uint16Array(n),
    type: new Uint16Array(n), disk: new Uint16Array(n), cause: new Uint32Array(n), text: new Uint32Array(n),
  };
  const [times, forms, causes, texts, fields] = [numbers(at), numbers(form), numbers(cause), numbers(text), numbers(changes)];
  const total = changes.reduce((sum, b) => (b < 128 ? sum + 1 : sum), 0) / 3;
  const list: Changes = { record: new Uint32Array(total), field: new Uint16Array(total), text: new Uint32Array(total) };
  let now = 0;
  let known = 0;
  const name = (ref: number) => (ref === 0 ? 0 : ref === 1 ? ++known : known + 2 - ref);
  let done = 0;
  let next = total > 0 ? fields() : 0;
  for (let i = 1; i < n; i++) {
    out.at[i] = now += times();
    const f = 6 * forms();
    out.kind[i] = doc.forms[f] ?? 0;
    out.fate[i] = doc.forms[f + 1] ?? 0;
    out.node[i] = doc.forms[f + 2] ?? 0;
    out.peer[i] = doc.forms[f + 3] ?? 0;
    out.type[i] = doc.forms[f + 4] ?? 0;
    out.disk[i] = doc.forms[f + 5] ?? 0;
    const back = causes();
    out.cause[i] = back ? i - back : 0;
    out.text[i] = name(texts());
    while (done < total && next === i) {
      list.record[done] = i;
      list.field[done] = fields();
      list.text[done] = name(fields());
      done++;
      if (done < total) next += fields();
    }
  }
  return { ...out, changes: list };
}
