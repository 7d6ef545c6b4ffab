// The fields, timers and declarations of each node, after any record.
import { numbers } from "../data";
import { after } from "../dom";
import { type Run } from "../run";

// Kind has the numbers of internal/kernel/display, which says what the parts of an Item mean.
export const enum Kind { Field, Timer, Log, Entry, Lease, WallLease, Value, Transaction, Unsynced, Boot }

export interface Item {
  record: number; // that has set it
  kind: Kind;
  name: string;
  index: number;
  n: number; // of a deadline: the µs that were left at the record
  m: number;
  text: string;
  removed: boolean;
}

type State = Map<string, Item>;

const snapshotEvery = 256; // changes

// History has the changes of one node.
export class History {
  private readonly records: number[];
  private readonly snapshots: State[] = [];
  private latest = { count: 0, items: [] as Item[] };

  constructor(readonly changes: Item[]) {
    this.records = changes.map((x) => x.record);
    const state: State = new Map();
    for (let i = 0; i <= changes.length; i += snapshotEvery) {
      this.snapshots.push(new Map(state));
      apply(state, changes.slice(i, i + snapshotEvery));
    }
  }

  // next is the first such change from a record on.
  next(record: number, test: (x: Item) => boolean): Item | undefined {
    let i = after(this.records, record - 1);
    while (i < this.changes.length && !test(this.changes[i] as Item)) i++;
    return this.changes[i];
  }

  // at lists the items after a record. A node that is down has those from before.
  at(record: number): Item[] {
    const count = after(this.records, record);
    if (count !== this.latest.count) {
      const i = Math.floor(count / snapshotEvery);
      const state = new Map(this.snapshots[i]);
      apply(state, this.changes.slice(i * snapshotEvery, count));
      this.latest = { count, items: [...state.values()] };
    }
    return this.latest.items;
  }
}

function apply(state: State, changes: Item[]): void {
  for (const x of changes) {
    const key = `${x.kind} ${x.index} ${x.name}`;
    if (x.kind === Kind.Boot) state.clear();
    else if (x.removed) state.delete(key);
    else state.set(key, x);
  }
}

// historiesOf is indexed by node.
export function historiesOf(run: Run): History[] {
  const { kind, node, changes, texts } = run.col;
  const lists: Item[][] = [[], ...run.doc.nodes.map(() => [])];
  const add = (x: Item) => lists[node[x.record] as number]?.push(x);
  const boot = run.kind("boot");
  kind.forEach((k, record) => k === boot && add(item(record, Kind.Boot, "", "")));
  changes.record.forEach((record, i) => {
    add(item(record, Kind.Field, run.doc.fields[changes.field[i] as number] ?? "", texts[changes.text[i] as number] ?? ""));
  });
  run.col.disk.forEach((files, record) => files && add(item(record, Kind.Unsynced, "", run.doc.unsynced?.[files - 1] ?? "")));
  unpack(run).forEach(add);
  return lists.map((list) => new History(list.sort((a, b) => a.record - b.record)));
}

function item(record: number, kind: Kind, name: string, text: string): Item {
  return { record, kind, name, index: 0, n: 0, m: 0, text, removed: false };
}

// unpack reads what items.go writes.
function unpack({ col }: Run): Item[] {
  const next = numbers(col.items);
  const signed = () => {
    const zigzag = next();
    return zigzag % 2 ? -(zigzag + 1) / 2 : zigzag / 2;
  };
  const series = new Map<string, Item>();
  const all: Item[] = [];
  let record = 0;
  let known = 0; // texts
  for (;;) {
    record += next();
    const code = next();
    if (code === 0) return all;
    const name = next();
    known = Math.max(known, name);
    const key = `${col.node[record]} ${code >> 1} ${name}`;
    const x = { ...(series.get(key) ?? item(0, code >> 1, col.itemTexts[name] ?? "", "")), record, removed: code % 2 === 1 };
    x.index += signed();
    if (!x.removed) {
      x.n += signed();
      x.m += signed();
      const ref = next();
      if (ref === 1) known++;
      x.text = col.itemTexts[ref === 0 ? 0 : ref === 1 ? known : known + 2 - ref] ?? "";
    }
    series.set(key, x);
    all.push(x);
  }
}

// isField reports whether an item is the field of that name, in any part.
export function isField(x: Item, name: string): boolean {
  return x.kind === Kind.Field && (x.name === name || x.name.endsWith("." + name));
}

// field is the value of the first one; "" if it has none.
export function field(items: Item[], name: string): string {
  const text = items.find((x) => isField(x, name))?.text ?? "";
  return text === "-" ? "" : text;
}

// termOf is the field term. Of several parts with one, it is that of the part that votes.
export function termOf(items: Item[]): Item | undefined {
  const name = items.find((x) => isField(x, "vote"))?.name.replace(/vote$/, "term");
  return items.find((x) => x.kind === Kind.Field && x.name === name) ?? items.find((x) => isField(x, "term"));
}

// isDeclared reports whether an item comes from a Display method.
export function isDeclared(x: Item): boolean { return x.kind > Kind.Timer && x.kind < Kind.Unsynced; }

// isKindOfNode reports whether an item says what its node is, such as a file server.
export function isKindOfNode(x: Item): boolean { return x.kind === Kind.Value && x.name === "node"; }

// isProgress reports whether an item has a leader's next or match index for each follower.
export function isProgress(x: Item): boolean { return x.kind === Kind.Value && /\.(next|match)$/.test(x.name); }

// earlier finds the same item in another state.
export function earlier(items: Item[], x: Item): Item | undefined {
  return items.find((y) => y.kind === x.kind && y.name === x.name && y.index === x.index);
}

// valueOf is the text of a field for a box or a sentence. A map that is a set has only its keys.
export function valueOf({ text }: Item): string {
  if (text === "" || text === "-") return "none";
  return text.replace(/^map\[(\w+:true[ \]])+$/, (set) => set.replaceAll(":true", "")).replace(/^map\[(.*)]$/, "{$1}");
}

export function isLease(x: Item): boolean { return x.kind === Kind.Lease || x.kind === Kind.WallLease; }
