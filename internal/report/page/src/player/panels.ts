// The panels beside the cluster. A run has those for which its nodes show something.
import { after, h, lasting, reading } from "../dom";
import { type Operation } from "../run";
import { type Model, type NodeState } from "./model";
import { isLease, type Item, Kind } from "./states";
import { countdown, mark, timerName, timersOf } from "./tiles";

export interface Panel {
  name: string; // its class
  title: string;
  key: string; // how to read it
  draw(states: NodeState[], width: number): HTMLElement[] | undefined; // undefined: as before
}

const listedOperations = 4;
const fitsABox = 30; // characters
const transactionWidth = 170; // px

// grid is a table with a row for each node.
export function grid(model: Model, heads: string[], states: NodeState[], row: (state: NodeState) => HTMLElement[]): HTMLElement {
  return h("table", {}, h("tr", {}, h("td"), ...heads.map((text) => h("th", {}, text))),
    ...states.map((s) => h("tr", { class: s.down && "down", "data-of": s.name }, h("th", {}, s.name + (s.down ? "✕" : model.lacksMajority(s) ? "☆" : s.leads ? "★" : "")), ...row(s))));
}

// transactionPanels shows the latest transactions, but first those that have been blocked for longest.
export function transactionPanels(model: Model): Panel[] {
  const nodes = model.having((x) => x.kind === Kind.Transaction);
  const begun = new Map<string, number>();
  for (const { changes } of model.histories) {
    for (const x of changes) if (x.kind === Kind.Transaction) begun.set(x.name, Math.min(x.record, begun.get(x.name) ?? Infinity));
  }
  const byAge = (a: string, b: string) => (begun.get(a) ?? 0) - (begun.get(b) ?? 0);
  const cell = (state: NodeState, id: string) => {
    const x = transaction(state.items, id);
    const doubt = notDurable(model, state, id);
    if (doubt) return doubt;
    const [vote, decision] = x?.text.split("\t") ?? [];
    const wait = model.wait(state, x);
    const waits = x && wait === "blocked" ? lasting(model.view.cursor - model.run.time(x.record)) : "";
    const outcome = wait || decision;
    return h("td", { class: waits ? "blocked" : x && "known" + mark(model, state.node, x) }, vote, vote && outcome && " → ", h("b", {}, outcome), waits && h("small", {}, " " + waits));
  };
  const draw = (states: NodeState[], width: number) => {
    const all = states.flatMap((s) => s.items).filter((x) => x.kind === Kind.Transaction);
    const blocked = all.filter((x) => x.n).map((x) => x.name).sort(byAge);
    const latest = all.sort((a, b) => b.record - a.record).map((x) => x.name);
    const ids = [...new Set([...blocked, ...latest])].slice(0, Math.max(1, Math.floor((width - 40) / transactionWidth))).sort(byAge);
    return [grid(model, ids.length > 0 ? ids : ["none yet"], states.filter((s) => nodes.includes(s.node)), (s) => ids.map((id) => cell(s, id)))];
  };
  return nodes.length > 0 ? [{ name: "transactions", title: "Transactions", key: "vote → decision", draw }] : [];
}

function transaction(items: Item[], id: string): Item | undefined { return items.find((x) => x.kind === Kind.Transaction && x.name === id); }

// notDurable is the cell of a vote or decision that is not on disk, or that a crash has erased before it was.
function notDurable(model: Model, { node, items, down }: NodeState, id: string): HTMLElement | undefined {
  const { disks, view } = model;
  const words = (x: Item) => x.text.split("\t").filter(Boolean).join(" → ");
  const x = transaction(items, id);
  if (x && disks.unsynced(x, items, view.record)) return h("td", { class: "unsynced" }, words(x) + (down ? "?" : ""), h("small", {}, down ? "not synced before the crash" : "not on disk yet"));
  const crash = disks.latest(view.record, node);
  if (x || !crash?.erased.length) return undefined;
  const before = model.itemsAt(node, crash.record);
  const lost = transaction(before, id);
  if (!lost || !disks.unsynced(lost, before, crash.record) || transaction(model.itemsAt(node, crash.boot), id)) return undefined;
  return h("td", { class: "erased" }, h("s", {}, words(lost)), h("small", {}, "never reached the disk"));
}

export function leasePanels(model: Model): Panel[] {
  const draw = (states: NodeState[]) => {
    const all = states.filter((s) => !s.down).flatMap((state) => state.items.filter(isLease).map((x) => ({ state, x })));
    return all.sort((a, b) => a.x.name.localeCompare(b.x.name)).map(({ state, x }) => {
      const words = `${state.name} believes: ${model.run.name(x.index)} holds ${x.name}` + (x.text && ", token " + x.text);
      return countdown(words, model.left(state, x), x.n, "expired");
    });
  };
  const clock = model.having((x) => x.kind === Kind.WallLease).length > 0 ? "own" : "monotonic";
  return model.having(isLease).length > 0 ? [{ name: "leases", title: "Leases", key: `time left by each node's ${clock} clock`, draw }] : [];
}

// operationPanels shows the latest operations. From a violation on, those that its finding names stay, and are marked.
export function operationPanels(model: Model): Panel[] {
  const { view, run } = model;
  const invoked = run.operations.map((op) => op.begun);
  const byInvocation = new Map(run.operations.map((op) => [op.begun, op]));
  const named = () => (run.doc.conflicts?.[view.story?.property ?? ""] ?? []).flatMap((begun) => (begun <= view.record && byInvocation.get(begun)) || []);
  const row = (op: Operation, conflicts: boolean) => {
    const done = op.ended > 0 && op.ended <= view.record;
    const text = (done ? op.heard.replace(" -> ", " → ") : op.asked + " … no response yet").replace(/^\S+ /, "");
    return h("p", { class: conflicts && "conflict", title: text },
      h("b", {}, (conflicts ? "✗ " : "") + run.name(op.client)), " ", h("span", {}, text), " ", done && op.by > 0 && h("small", {}, "via " + run.name(op.by)));
  };
  const draw = () => {
    const count = after(invoked, view.record);
    const all = model.violated() ? named() : [];
    const conflicts = all.slice(0, 2 * listedOperations); // the culprit is the first
    const more = all.length > conflicts.length ? `, with ${all.length - conflicts.length} more` : "";
    const latest = run.operations.slice(Math.max(0, count - listedOperations), count).reverse();
    const shown = [...new Set([...conflicts, ...latest])].slice(0, Math.max(listedOperations, conflicts.length + 1));
    const rows = shown.sort((a, b) => a.begun - b.begun).map((op) => row(op, all.includes(op)));
    return conflicts.length > 0 ? [...rows, h("b", { class: "wrong" }, `✗ violates ${view.story?.property}${more}`)] : rows;
  };
  return invoked.length > 0 ? [{ name: "operations", title: "Client operations", key: "the latest ones", draw }] : [];
}

// largestPanels compares the servers in the largest of their own fields that changes. It is often a log, and fits no box.
export function largestPanels(model: Model): Panel[] {
  const fields = model.histories.flatMap(({ changes }, node) => changes.filter((x) => model.run.isServer(node) && model.isOwn(x) && model.varying.has(x.name)));
  const size = (x: Item) => x.text.length * (/log|entries/i.test(x.name) ? 10 : 1);
  const name = fields.filter((x) => x.text.length > fitsABox).sort((a, b) => size(b) - size(a))[0]?.name;
  const row = (s: NodeState) => s.items.filter((x) => x.kind === Kind.Field && x.name === name)
    .map((x) => h("p", { class: mark(model, s.node, x), title: x.text }, h("b", {}, s.name), " ", x.text));
  return name ? [{ name: "largest", title: name, key: "on each server", draw: (states) => states.flatMap(row) }] : [];
}

// detailPanel shows all that the selected nodes have.
export function detailPanel(model: Model): Panel {
  const details = (state: NodeState) => {
    const pairs = [
      ...state.items.filter((x) => x.kind === Kind.Field || x.kind === Kind.Value).map((x) => [x.name, x.text || "-"]),
      ...timersOf(state).map((x) => ["timer " + timerName(x), lasting(Math.max(0, Math.round(model.left(state, x))))]),
      ["wall clock", reading(state.clock.wall) + " s"],
    ];
    return h("dl", { "data-of": state.name }, h("b", {}, state.name + (state.down ? ", before it went down" : "")),
      ...pairs.map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", {}, value))));
  };
  return { name: "fields", title: "All fields", key: "of the node that you select", draw: (states) => states.filter((s) => model.view.selected.has(s.node)).map(details) };
}
