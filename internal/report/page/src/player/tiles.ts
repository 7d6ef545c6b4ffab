// The box of a node: its role, term and vote, its fields, its disk, its clock, and its timers.
import { clamp, h, lasting, reading } from "../dom";
import { paintOf } from "../paint";
import { type Operation, pauseWord } from "../run";
import { diskLine } from "./disk";
import { type Model, type NodeState } from "./model";
import { patch } from "./patch";
import { field, isField, type Item, Kind, termOf, valueOf } from "./states";
import { emsOf, shrink, sizes, smallest } from "./type";

// Line is one of a box. It is drawn, into a width in px, if it has something to say.
interface Line { size: number; draw(state: NodeState, room: number): HTMLElement | false }

const headHeight = 28; // px, as in player.css
const frame = 4; // both borders
const inset = 12; // both paddings
const leading = 4; // of a line
const lineLength = 13; // characters that fit a narrow box
const mostValues = 3;
const timeOfDay = /\b00:00:0?(\d+\.\d{3})\d*/g; // of the first minute; it is shortened to match the clocks

export class Tile {
  readonly element: HTMLButtonElement;
  readonly height: number;
  width = 0;
  private readonly lines: Line[];

  constructor(private readonly model: Model, readonly node: number) {
    const { view, run } = model;
    const select = () => {
      const was = view.selected.delete(node);
      view.selected.clear();
      if (!was) view.selected.add(node);
      view.tell("select");
    };
    this.element = h("button", { type: "button", "data-node": run.name(node), onclick: select });
    this.lines = linesOf(model, node);
    this.height = frame + headHeight + this.lines.reduce((sum, { size }) => sum + size + leading, 3 * leading);
  }

  draw(state: NodeState, restarted: boolean): void {
    const { view, run } = this.model;
    const outvoted = this.model.lacksMajority(state);
    const status = state.down ? "down" : state.paused ? "paused" : outvoted ? "leads minority" : state.leads ? "leads" : state.stands ? "stands" : "";
    const stored = state.items.filter((x) => this.model.isShown(this.node, x)).map((x) => x.text).join(" ");
    const star = outvoted ? "☆ " : state.leads ? "★ " : "";
    const words = state.down ? "✕ down" : state.paused ? "‖ " + pauseWord(run.scene(this.node, view.cursor)) : star + state.role;
    this.element.className = `tile ${status} ${state.down ? "hue0" : this.model.hue(this.node, stored)}`;
    const { from, to } = this.model.caption;
    this.element.classList.toggle("acts", run.col.node.subarray(from, to + 1).includes(this.node));
    this.element.setAttribute("aria-pressed", String(view.selected.has(this.node)));
    const room = this.width - frame - inset;
    const role = h("span", {}, restarted && !state.down && "↻ ", words || (run.serves(this.node) ? "" : "client"));
    const head = h("span", { class: "head" }, h("b", {}, state.name), " ", shrink(role, room - 4 - emsOf(state.name) * sizes.normal, sizes.small));
    patch(this.element, [head, ...this.lines.flatMap((x) => fitted(x, state, room))]);
  }
}

// fitted draws a line so that its text fits. A long value wraps instead.
function fitted({ size, draw }: Line, state: NodeState, room: number): HTMLElement[] {
  const element = draw(state, room);
  if (!element) return [];
  if (element.matches(".long")) return [element];
  element.style.lineHeight = size + leading + "px";
  element.style.minHeight = element.style.lineHeight;
  return [shrink(element, room, size)];
}

function line(text: string | false | undefined, look = ""): HTMLElement | false {
  return Boolean(text) && h("span", { class: look }, text);
}

// linesOf are the lines that a node needs at some time in the run.
function linesOf(model: Model, node: number): Line[] {
  const changes = model.histories[node]?.changes ?? [];
  const beliefs = model.beliefs[node] ?? [];
  const operations = model.run.operations.filter((op) => op.client === node);
  const lines: Line[] = [];
  const add = (size: number, draw: Line["draw"]) => lines.push({ size, draw });
  const serves = model.run.isServer(node) || operations.length === 0;
  const hasRole = beliefs.some((b) => b[2]);
  const shown = changes.filter((x) => model.isShown(node, x) && (serves || x.kind === Kind.Value) && !(hasRole && isField(x, "role")));
  const subject = subjectOf(model);
  const sizeOf = (what: Subject) => (what === subject ? sizes.large : sizes.small);

  if (beliefs.some((b) => b[5])) add(sizeOf("lock"), (s) => line(s.lock && "holds " + s.lock, "holds"));
  if (changes.some((x) => x.kind === Kind.Transaction)) add(sizeOf("transaction"), (s) => transaction(model, s));
  if (changes.some((x) => isField(x, "term"))) add(sizeOf("term"), (s) => term(model, s));
  if (changes.some((x) => isField(x, "vote"))) add(sizes.small, (s) => minority(model, s) || vote(model, s));
  else if (beliefs.some((b) => b[3]) && model.run.doc.beliefs.some((b) => b[3] && b[3] !== b[0])) add(sizes.small, (s) => minority(model, s) || follows(model, s));
  const unconfirmed = model.answersWithoutMajority(node);
  if (unconfirmed.length > 0) add(sizes.small, (s) => stillAnswers(model, s, unconfirmed));
  if (operations.length > 0) {
    add(sizes.small, (s, room) => {
      const { record, cursor } = model.view;
      const open = operations.find((op) => op.begun <= record && (op.ended ? record < op.ended : cursor <= op.to));
      const text = open?.asked.replace(/^\S+ /, "") ?? "";
      return line(!s.down && (emsOf(text) * smallest > room ? text.replace(/\(.*/, "(…)") : text), "asks");
    });
  }
  if (model.run.doc.clocks) add(sizes.small, (s, room) => clock(model, s, room));
  lines.push(...values(model, shown.filter((x) => !model.isOwn(x)), sizeOf("value")), ...values(model, shown.filter((x) => model.isOwn(x)), sizes.small));
  if (changes.some((x) => x.kind === Kind.Unsynced && x.text)) add(sizes.tiny, (s, room) => disk(model, s, room));
  if (serves) lines.push(...timers(model, changes));
  return lines;
}

// Subject is the state that a run is about. It gets the largest text.
type Subject = "lock" | "transaction" | "term" | "value";

function subjectOf(model: Model): Subject {
  if (model.run.doc.beliefs.some((b) => b[5])) return "lock";
  if (model.having((x) => x.kind === Kind.Transaction).length > 0) return "transaction";
  const showsColours = model.run.painted && model.having((x) => x.kind === Kind.Value && paintOf(x.text) !== "").length > 0;
  return showsColours || model.having((x) => isField(x, "term")).length === 0 ? "value" : "term";
}

function minority(model: Model, state: NodeState): HTMLElement | false { return line(model.lacksMajority(state) && "no majority", "outvoted"); }

// stillAnswers marks a leader that has answered without a majority in this partition, unlike one that only believes it leads.
function stillAnswers(model: Model, state: NodeState, answers: Operation[]): HTMLElement | false {
  const since = model.wall()?.from ?? Infinity;
  const has = answers.some((op) => op.begun >= since && op.ended <= model.view.record);
  return line(has && model.lacksMajority(state) && "still answers", "outvoted unsafe");
}

// disk leaves out the names of files if they do not fit.
function disk(model: Model, state: NodeState, room: number): HTMLElement | false {
  const [text, look] = diskLine(model, state);
  return line(emsOf(text) * smallest > room ? text.replace(/:? ".*/, "") : text, look);
}

function term(model: Model, { items, node }: NodeState): HTMLElement | false {
  const x = termOf(items);
  return line(x?.text && "term " + x.text, "term" + mark(model, node, x));
}

function vote(model: Model, { items, name, node }: NodeState): HTMLElement | false {
  const x = items.find((y) => isField(y, "vote"));
  if (!x) return false; // a guest has not shown its state yet
  const whom = field(items, "vote");
  return line(whom === name ? "vote: itself" : "vote: " + (whom || "none"), "vote" + mark(model, node, x));
}

// mark is the class of an item that has just changed.
export function mark(model: Model, node: number, x: Item | undefined): string { return model.isNew(node, x) ? " changed" : ""; }

// follows keeps its line even if it is empty, so that the values of all nodes are level.
function follows({ run }: Model, { leader, leads, down }: NodeState): HTMLElement | false {
  return line(leader && !leads && !down ? "follows " + run.name(leader) : " ");
}

// transaction is the state of the one that waits longest, or else of the latest.
function transaction(model: Model, state: NodeState): HTMLElement | false {
  const all = state.items.filter((x) => x.kind === Kind.Transaction).sort((a, b) => b.record - a.record);
  const worst = ["blocked", "waiting"].find((word) => all.some((x) => model.wait(state, x) === word));
  const [vote, decision] = all[0]?.text.split("\t") ?? [];
  const doubt = state.down && all[0] && model.disks.unsynced(all[0], state.items, model.view.record) ? "?" : "";
  return line(worst || (decision || vote || " ") + doubt, worst === "blocked" ? "outcome blocked" : "outcome");
}

// clock leaves out the reading if that and the error do not fit.
function clock(model: Model, { clock: { wall, ppm } }: NodeState, room: number): HTMLElement | false {
  const skew = Math.round(wall - model.view.cursor);
  const rate = `${+(Math.abs(ppm) / 1e4).toPrecision(2)}% ${ppm > 0 ? "fast" : "slow"}`;
  const error = ppm ? rate : skew ? (skew > 0 ? "+" : "−") + lasting(Math.abs(skew)) : "";
  if (!error) return line("◷ " + reading(wall), "clock");
  const whole = `◷ ${reading(wall)} · ${error}`;
  return line(emsOf(whole) * smallest > room ? "◷ " + error : whole, "clock skewed");
}

// values are the lines of the declared values, and of the fields that change.
// Of too many, it shows those that the violation names, and then those that fit and have changed last.
function values(model: Model, changes: Item[], largest: number): Line[] {
  const told = changes.filter((x) => x.kind === Kind.Value || (model.varying.has(x.name) && !isField(x, "term") && !isField(x, "vote")));
  const names = new Set(told.map((x) => x.name));
  const isLong = (x: Item, lines = 1) => x.name.length + x.text.length > lines * lineLength;
  const long = new Set(told.filter((x) => isLong(x)).map((x) => x.name)).size;
  const nth = (i: number): Line["draw"] => ({ items, node, down }) => {
    const all = items.filter((x) => model.isShown(node, x) && names.has(x.name));
    const words = model.view.story?.headline.split(/[^\w.]+/) ?? [];
    const rank = (x: Item) => x.record + model.run.doc.records * (words.includes(x.name) ? 1 : isLong(x, 3) ? -1 : 0);
    const x = all.sort((a, b) => rank(b) - rank(a)).slice(0, mostValues).sort(byName)[i];
    if (!x) return false;
    const paint = model.run.painted && !down ? paintOf(x.text) : "";
    return h("span", { class: (isLong(x) ? "value long" : "value") + mark(model, node, x) }, x.name + (down ? " was " : "="), h("b", { class: paint }, valueOf(x).replace(timeOfDay, "$1").replace(/(\.\d{3})\d+(?=m?s$)/, "$1")));
  };
  const size = long > 0 ? sizes.small : names.size > 1 ? Math.min(largest, sizes.normal) : largest;
  const room = Array<Line>(Math.min(long, mostValues)).fill({ size: sizes.tiny - leading, draw: () => false }); // a long value takes two lines
  return [...[...names].slice(0, mostValues).map((_, i) => ({ size, draw: nth(i) })), ...room];
}

function byName(a: Item, b: Item): number { return a.name < b.name ? -1 : 1; }

// timers are the lines of the two that fire next.
function timers(model: Model, changes: Item[]): Line[] {
  const armed = new Set<string>();
  let most = 0;
  changes.forEach((x, i) => {
    if (x.kind === Kind.Boot) armed.clear();
    if (x.kind === Kind.Timer) armed[x.removed ? "delete" : "add"](x.index + x.name);
    if (changes[i + 1]?.record !== x.record) most = Math.max(most, armed.size);
  });
  const nth = (i: number): Line["draw"] => (state) => {
    if (state.down) return line(i === 0 && state.role && "was " + state.role);
    const next = timersOf(state).sort((a, b) => model.left(state, a) - model.left(state, b)).slice(0, 2);
    const x = next.sort(byName)[i];
    return x !== undefined && countdown(timerName(x), model.left(state, x), x.n, "due");
  };
  return Array.from({ length: Math.min(2, most) }, (_, i) => ({ size: sizes.tiny, draw: nth(i) }));
}

export function timersOf({ items, down }: NodeState): Item[] { return down ? [] : items.filter((x) => x.kind === Kind.Timer); }

// timerName has no package, and no ending that only says that it is a timer.
export function timerName(x: Item): string { return x.name.replace(/^[^[]*\.|\[.*/g, "").replace(/(.)(Due|Timer|Timeout)$/, "$1"); }

// countdown is a bar that empties, with a label and the time that is left.
export function countdown(label: string, left: number, whole: number, over: string): HTMLElement {
  const time = left <= 0 ? over : left < 1e6 ? Math.ceil(left / 1000) + "ms" : (left / 1e6).toFixed(1) + "s";
  const bar = h("span", { class: "countdown" }, h("span", {}, label), " ", h("b", {}, time));
  bar.style.setProperty("--left", clamp(left / Math.max(1, whole), 0, 1) * 100 + "%");
  return bar;
}
