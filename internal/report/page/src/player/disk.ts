// What is written but not yet on disk, and what crashes have erased.
import { h, reading } from "../dom";
import { type Model, type NodeState } from "./model";
import { type Panel } from "./panels";
import { earlier, type Item, Kind, valueOf } from "./states";
import { type Run } from "../run";

export interface Crash { node: number; record: number; boot: number; erased: string[] }

export class Disks {
  private readonly crashes: Crash[] = [];
  private readonly synced = new Map<number, number>(); // by a step that writes: the record at which that is on disk

  // Writes are followed only for transactions.
  constructor(run: Run, transactions: boolean) {
    const { node, type, cause, disk } = run.col;
    const pending: number[][] = []; // writes, by node
    for (let r = 1; r <= run.doc.records; r++) {
      const [kind, id] = [run.kindOf(r), node[r] as number];
      const writes = pending[id] ?? [];
      pending[id] = writes;
      if (transactions && kind === "write" && run.kindOf(cause[r] as number) !== "boot") { // what a boot sets comes from the disk
        writes.push(r);
        this.synced.set(cause[r] as number, Infinity);
      } else if (kind === "synced") {
        const clean = run.doc.unsynced?.[(disk[r] as number) - 1] === "";
        const covered = (w: number) => clean || (type[w] === type[r] && w < (cause[r] as number));
        const rest = writes.filter((w) => !covered(w));
        for (const w of writes) this.synced.set(cause[w] as number, r);
        for (const w of rest) this.synced.set(cause[w] as number, Infinity);
        pending[id] = rest;
      } else if (kind === "crash" || run.doc.erased?.[r]) {
        this.crashes.push({ node: id, record: r, boot: Infinity, erased: run.doc.erased?.[r] ?? [] });
        pending[id] = [];
      } else if (kind === "wipe") {
        this.crashes.push({ node: id, record: r, boot: Infinity, erased: ["the whole disk"] });
      } else if (kind === "boot") {
        const crash = this.latest(r, id);
        if (crash) crash.boot = Math.min(crash.boot, r);
      }
    }
  }

  // latest is the last crash of a node up to a record.
  latest(record: number, node: number): Crash | undefined { return this.crashes.filter((c) => c.node === node && c.record <= record).at(-1); }

  // unsynced reports whether the step that set one of a node's items has written something that is not synced at a record.
  // What a node with a replicated log has applied does not depend on its own disk.
  unsynced(x: Item, items: Item[], record: number): boolean {
    return (this.synced.get(x.record) ?? 0) > record && !items.some((y) => y.kind === Kind.Log);
  }
}

// diskLine is the line of a node's box: its text and its class.
export function diskLine({ disks, view, run, histories }: Model, { node, items, down }: NodeState): [string, string] {
  const files = items.find((x) => x.kind === Kind.Unsynced);
  const crash = disks.latest(view.record, node);
  const next = histories[node]?.next(view.record + 1, (x) => x.kind === Kind.Unsynced)?.record;
  const syncing = next && run.kindOf(next) === "synced" && run.time(run.col.cause[next] as number) <= view.cursor;
  const clean = syncing && run.doc.unsynced?.[(run.col.disk[next] as number) - 1] === "";
  if (files?.text && !down) return [(clean ? "syncing " : "not on disk: ") + files.text, "disk unsynced"];
  if (crash?.erased.length && (files?.record ?? view.record) <= crash.boot) return ["crash erased data", "disk erased"];
  return [files && !down ? "disk: synced" : "", "disk"];
}

// forgotten lists the fields that a restart has not brought back. A guest shows its first state some time after its boot.
export function forgotten(model: Model, { node, record, boot }: Crash): string {
  const first = model.histories[node]?.next(boot, (x) => x.kind === Kind.Field)?.record ?? boot;
  if (first > model.view.record) return "";
  const before = model.itemsAt(node, record);
  return model.itemsAt(node, model.run.endOfEvent(first)).filter((x) => model.isShown(node, x)).flatMap((x) => {
    const was = earlier(before, x);
    return was && was.text !== x.text ? `${x.name} ${valueOf(was)} → ${valueOf(x)}` : [];
  }).join(", ");
}

// crashPanels shows the latest crashes, with what they have erased from the disk and from memory.
export function crashPanels(model: Model): Panel[] {
  const { run, view, disks } = model;
  const latest = (record: number) => model.nodes.flatMap((node) => disks.latest(record, node) ?? []).sort((a, b) => b.record - a.record).slice(0, 3);
  const row = (crash: Crash) => {
    const fields = forgotten(model, crash);
    const erased = crash.erased.join("; ");
    return h("p", { title: [erased, fields].filter(Boolean).join("\n") }, h("b", {}, run.name(crash.node)), ` at ${reading(run.time(crash.record))} s. `,
      erased && h("span", { class: "wrong" }, `Erased ${erased}. `), fields && `After the restart: ${fields}.`);
  };
  return latest(Infinity).length > 0 ? [{ name: "crashes", title: "Crashes", key: "and what they erased", draw: () => latest(view.record).map(row) }] : [];
}
