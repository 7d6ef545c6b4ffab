// What the box of a node says: its role, term and vote, its leases, its fields, its disk, its clock, and its timers.
import { after, clamp, h, lasting, reading } from "../dom";
import { paintOf } from "../paint";
import { type Operation, pauseWord } from "../run";
import { type Face, type Line, Rank } from "./card";
import { diskLine } from "./disk";
import { type Model, type NodeState } from "./model";
import { earlier, field, isField, isKindOfNode, isLease, type Item, Kind, termOf, valueOf } from "./states";
import { sizes } from "./type";

// Slot is the place for a line, which is drawn if it has something to say.
interface Slot { size: number; rank: Rank; say(state: NodeState): Said | false }

// Said is a line without its size. A step may be about it, or make it irrelevant.
interface Said { text: string; look: string; left?: number; rank?: Rank; idle?: boolean }

const lineLength = 13; // characters that fit a narrow box
const mostValues = 3;
const longestEntry = 14; // characters of a log entry that a box spells out
const timeOfDay = /\b00:00:0?(\d+\.\d{3})\d*/g; // of the first minute; it is shortened to match the clocks

export class Tile {
  private readonly slots: Slot[];

  constructor(private readonly model: Model, readonly node: number) {
    const region = model.run.doc.regions?.[node - 1];
    this.slots = slotsOf(model, node);
    if (region) this.slots.unshift({ size: sizes.small, rank: Rank.Needed, say: () => line("in " + region) });
  }

  // face is the box at the cursor.
  face(restarted: boolean): Face {
    const { model, node } = this;
    const { view, run, diagram, caption } = model;
    const state = model.state(node);
    const outvoted = model.lacksMajority(state);
    const status = state.down ? "down" : state.paused ? "paused" : outvoted ? "leads minority" : state.leads ? "leads" : state.stands ? "stands" : "";
    const stored = state.items.filter((x) => model.isShown(node, x)).map((x) => x.text).join(" ");
    const star = outvoted ? "☆ " : state.leads ? "★ " : "";
    const words = state.down ? "✕ down" : state.paused ? "‖ " + pauseWord(run.scene(node, view.cursor)) : star + state.role;
    const title = (restarted && !state.down ? "↻ " : "") + (words || (state.items.find(isKindOfNode)?.text ?? (run.serves(node) ? "" : "client")));
    const acts = !diagram && run.col.node.subarray(caption.from, caption.to + 1).includes(node);
    const look = `tile ${status} ${state.down ? "hue0" : model.hue(node, stored)} ${acts ? "acts" : ""}`;
    return { node, name: state.name, title, look, lines: this.lines(state), sizes: this.slots.map((slot) => slot.size) };
  }

  // lines has in a diagram only what is in question. It needs all that the step changes, and the subject of the run on the step's nodes.
  private lines(state: NodeState): Line[] {
    const { diagram } = this.model;
    const marked = diagram && (diagram.acting.has(this.node) || diagram.named.has(this.node));
    const lines = this.slots.flatMap((slot): Line | [] => {
      const said = slot.say(state);
      if (!said) return [];
      const changed = /\bchanged\b/.test(said.look);
      const rank = said.rank ?? slot.rank;
      if (diagram && !changed && (said.idle || rank === Rank.Detail)) return [];
      return { ...said, size: slot.size, rank: diagram && (changed || (marked && rank === Rank.Subject)) ? Rank.Needed : rank };
    });
    const first = diagram?.events.find((r) => this.model.run.col.node[r] === this.node);
    const was = first ? this.model.belief(this.node, first - 1) : undefined;
    const deposed = was && (was.flags & 5) === 1 && !state.leads;
    return deposed ? [{ text: "was " + was.role, look: "changed", size: sizes.small, rank: Rank.Needed }, ...lines] : lines;
  }
}

function line(text: string | false | undefined, look = ""): Said | false { return text ? { text, look } : false; }

// slotsOf are the lines that a node needs at some time in the run.
function slotsOf(model: Model, node: number): Slot[] {
  const { run } = model;
  const changes = model.histories[node]?.changes ?? [];
  const beliefs = model.beliefs[node] ?? [];
  const operations = run.operations.filter((op) => op.client === node);
  const slots: Slot[] = [];
  const add = (size: number, rank: Rank, say: Slot["say"]) => slots.push({ size, rank, say });
  const serves = run.isServer(node) || operations.length === 0;
  const hasRole = beliefs.some((b) => b[2]);
  const shown = changes.filter((x) => model.isShown(node, x) && (serves || x.kind === Kind.Value) && !(hasRole && isField(x, "role")));
  const subject = subjectOf(model);
  const sizeOf = (what: Subject) => (what === subject ? sizes.large : sizes.small);
  const votes = changes.some((x) => isField(x, "vote"));
  const elections = subject === "term" ? Rank.Subject : subject === "value" ? Rank.Context : Rank.Detail;

  if (hasRole && changes.some(isKindOfNode)) add(sizes.small, Rank.Subject, (s) => line(s.items.find(isKindOfNode)?.text, "soft"));
  if (beliefs.some((b) => b[5])) add(sizes.normal, Rank.Subject, (s) => holds(model, s));
  if (changes.some(isLease)) slots.push(...leases(model, node));
  if (changes.some((x) => x.kind === Kind.Transaction)) slots.push(...transaction(model, sizeOf("transaction")));
  if (changes.some((x) => isField(x, "term"))) add(sizeOf("term"), subject === "value" ? Rank.Subject : elections, (s) => term(model, s, votes || subject !== "transaction"));
  if (votes) add(sizes.small, Math.min(elections, Rank.Context), (s) => minority(model, s) || vote(model, s));
  else if (beliefs.some((b) => b[3]) && run.doc.beliefs.some((b) => b[3] && b[3] !== b[0])) add(sizes.small, Rank.Context, (s) => minority(model, s) || follows(model, s));
  const unconfirmed = model.answersWithoutMajority(node);
  if (unconfirmed.length > 0) add(sizes.small, Rank.Subject, (s) => stillAnswers(model, s, unconfirmed));
  if (operations.length > 0) slots.push(...operation(model, operations, subject));
  if (run.doc.clocks) add(sizes.small, Rank.Subject, (s) => clock(model, s));
  slots.push(...values(model, shown.filter((x) => !model.isOwn(x)), sizeOf("value")), ...values(model, shown.filter((x) => model.isOwn(x)), sizes.small));
  if (changes.some((x) => x.kind === Kind.Entry) && ["term", "value"].includes(subject)) add(sizes.small, Rank.Subject, (s) => entry(model, s));
  if (changes.some((x) => x.kind === Kind.Unsynced && x.text)) add(sizes.tiny, Rank.Context, (s) => disk(model, s));
  if (serves) slots.push(...timers(model, changes));
  return slots;
}

// Subject is the state that a run is about. It gets the largest text.
type Subject = "lock" | "transaction" | "term" | "value";

function subjectOf(model: Model): Subject {
  if (model.run.doc.beliefs.some((b) => b[5])) return "lock";
  if (model.having((x) => x.kind === Kind.Transaction).length > 0) return "transaction";
  const showsColours = model.run.painted && model.having((x) => x.kind === Kind.Value && paintOf(x.text) !== "").length > 0;
  return showsColours || model.having((x) => isField(x, "term")).length === 0 ? "value" : "term";
}

// holds is a client's belief that it has a lock.
function holds(model: Model, { lock, items, node }: NodeState): Said | false {
  const token = items.find((x) => isLease(x) && x.name === lock)?.text;
  return line(lock && `holds ${lock}${token ? ", token " + token : ""}`, "holds" + mark(model, node, items.find((x) => isField(x, "section"))));
}

// leases are the lines of the one that a node has learned of last: whose it is, unless it is the node's own, and how long it lasts.
function leases(model: Model, node: number): Slot[] {
  const latest = ({ items, down }: NodeState) => (down ? undefined : items.filter(isLease).sort((a, b) => b.record - a.record)[0]);
  const whose = (state: NodeState) => {
    const x = latest(state);
    return line(x && `${x.name}: ${model.run.name(x.index)}${x.text && ", token " + x.text}`, "lease" + mark(model, node, x));
  };
  const lasts = (state: NodeState): Said | false => {
    const x = latest(state);
    if (!x) return false;
    const left = model.left(state, x);
    return left > 0 ? { text: `lease ${timeLeft(left)} left`, look: "lease", left: left / x.n } : line("lease expired", "lease expired");
  };
  const grants = model.histories[node]?.changes.some((x) => isLease(x) && x.index !== node);
  return (grants ? [whose, lasts] : [lasts]).map((say) => ({ size: sizes.small, rank: Rank.Subject, say }));
}

// operation has the lines of a client's latest request, and of what has come back. Of a lock, only those of the step matter.
function operation(model: Model, operations: Operation[], subject: Subject): Slot[] {
  const { view, run } = model;
  const begun = operations.map((op) => op.begun);
  const ofStep = (record: number) => Boolean(model.diagram?.events.includes(run.col.cause[record] as number));
  const latest = () => {
    const recent = operations.slice(0, after(begun, view.record)).slice(-2);
    return recent.find((op) => op.ended <= view.record && ofStep(op.ended)) ?? recent.at(-1);
  };
  const say = (result: boolean) => ({ down }: NodeState): Said | false => {
    const op = latest();
    if (!op || down) return false;
    const answered = op.ended > 0 && op.ended <= view.record;
    const latestRecord = answered ? op.ended : op.begun;
    const isNew = subject === "lock" ? model.diagram?.step.record === latestRecord : ofStep(latestRecord);
    const text = !result ? op.asked.replace(/^\S+ /, "") : answered ? "→ " + (op.heard.split(" -> ")[1] ?? "done") : "no result yet";
    const look = result && !answered ? "asks soft" : `asks ${run.painted ? paintOf(text) : ""} ${isNew && result === answered ? "changed" : ""}`;
    return { text, look, idle: subject === "lock" && !isNew, rank: isNew || subject !== "lock" ? Rank.Subject : Rank.Context };
  };
  return [false, true].map((result) => ({ size: sizes.small, rank: Rank.Subject, say: say(result) }));
}

function minority(model: Model, state: NodeState): Said | false {
  return model.lacksMajority(state) && { text: "no majority", look: "outvoted", rank: Rank.Subject };
}

// stillAnswers marks a leader that has answered without a majority in this partition, unlike one that only believes it leads.
function stillAnswers(model: Model, state: NodeState, answers: Operation[]): Said | false {
  const since = model.wall()?.from ?? Infinity;
  const has = answers.some((op) => op.begun >= since && op.ended <= model.view.record);
  return line(has && model.lacksMajority(state) && "still answers", "outvoted unsafe");
}

// disk matters to a step only if something is not on it, in a run with a crash.
function disk(model: Model, state: NodeState): Said | false {
  const [text, look] = diskLine(model, state);
  return text !== "" && { text, look, idle: look === "disk" || model.run.outages.length === 0, rank: look === "disk" ? Rank.Detail : Rank.Context };
}

// term is only a detail where it counts the restarts of a coordinator.
function term(model: Model, { items, node }: NodeState, matters: boolean): Said | false {
  const x = termOf(items);
  return line(x?.text && "term " + x.text, "term" + (matters ? mark(model, node, x) : ""));
}

function vote(model: Model, { items, name, node }: NodeState): Said | false {
  const x = items.find((y) => isField(y, "vote"));
  if (!x) return false; // a guest has not shown its state yet
  const whom = field(items, "vote");
  return line(whom === name ? "vote: itself" : "vote: " + (whom || "none"), "vote" + mark(model, node, x));
}

// mark is the class of an item that has just changed.
export function mark(model: Model, node: number, x: Item | undefined): string { return model.isNew(node, x) ? " changed" : ""; }

// follows keeps its line even if it is empty, so that the values of all nodes are level.
function follows({ run }: Model, { leader, leads, down }: NodeState): Said | false {
  return leader && !leads && !down ? line("follows " + run.name(leader)) : { text: " ", look: "", idle: true };
}

// entry is the last one of a replicated log.
function entry(model: Model, { items, node }: NodeState): Said | false {
  const log = items.find((x) => x.kind === Kind.Log);
  const last = items.find((x) => x.kind === Kind.Entry && x.name === log?.name && x.index === log.m);
  if (!log || !last) return false;
  const empty = last.text === "no-op";
  const name = last.text && !empty && last.text.length <= longestEntry ? last.text : `entry ${last.index}`;
  const asked = /\bentry\b/.test(model.caption.text);
  const changed = (!empty || asked) && model.diagram?.events.some((r) => r === log.record || r === last.record) && model.diagram.acting.has(node);
  const look = `log ${model.run.painted ? paintOf(name) : ""} ${changed ? "changed" : ""}`;
  return { text: name + (last.index <= log.n ? " committed" : " pending"), look, idle: empty && !asked };
}

// transaction has the vote and the outcome of the one that has just changed, or that waits longest, or else of the latest.
function transaction(model: Model, size: number): Slot[] {
  const chosen = (state: NodeState) => {
    const all = state.items.filter((x) => x.kind === Kind.Transaction).sort((a, b) => b.record - a.record);
    const waits = (word: string) => all.find((x) => model.wait(state, x) === word);
    return (model.diagram && all.find((x) => model.isNew(state.node, x))) ?? waits("blocked") ?? waits("waiting") ?? all[0];
  };
  const voted = (state: NodeState) => {
    const x = chosen(state);
    const [vote] = x?.text.split("\t") ?? [];
    if (!x) return line(model.disks.latest(model.view.record, state.node) && "no transaction on record", "soft");
    return line(vote && (/^\d/.test(vote) ? vote + " votes" : "voted " + vote));
  };
  const outcome = (state: NodeState) => {
    const x = chosen(state);
    if (!x) return false;
    const [, decision] = x.text.split("\t");
    const wait = model.wait(state, x);
    if (wait === "blocked") return line("blocked " + lasting(model.view.cursor - model.run.time(x.record)), "outcome blocked");
    const unsaved = state.down && model.disks.unsynced(x, state.items, model.view.record);
    return line(wait ? "waiting in doubt" : decision && decision + (unsaved ? ", not saved" : ""), "outcome" + mark(model, state.node, x));
  };
  return [{ size: sizes.small, rank: Rank.Subject, say: voted }, { size, rank: Rank.Subject, say: outcome }];
}

// clock matters to a step only if it is wrong.
function clock(model: Model, { clock: { wall, ppm } }: NodeState): Said {
  const skew = Math.round(wall - model.view.cursor);
  const rate = `${+(Math.abs(ppm) / 1e4).toPrecision(2)}% ${ppm > 0 ? "fast" : "slow"}`;
  const error = ppm ? rate : skew ? (skew > 0 ? "+" : "−") + lasting(Math.abs(skew)) : "";
  if (!error) return { text: "◷ " + reading(wall), look: "clock", rank: Rank.Detail };
  return { text: model.diagram ? "clock " + error : `◷ ${reading(wall)} · ${error}`, look: "clock skewed" };
}

// values are the lines of the declared values, and of the fields that change.
// Of too many, it shows those that the step changes or the violation names, and then those that fit and have changed last.
function values(model: Model, changes: Item[], largest: number): Slot[] {
  const told = changes.filter((x) => x.kind === Kind.Value || (model.varying.has(x.name) && !isField(x, "term") && !isField(x, "vote")));
  const names = new Set(told.map((x) => x.name));
  const isLong = (x: Item, lines = 1) => x.name.length + x.text.length > lines * lineLength;
  const long = new Set(told.filter((x) => isLong(x)).map((x) => x.name)).size;
  const nth = (i: number): Slot["say"] => ({ items, node, down }) => {
    const all = items.filter((x) => model.isShown(node, x) && names.has(x.name));
    const words = model.view.story?.headline.split(/[^\w.]+/) ?? [];
    const weight = (x: Item) => (model.diagram && model.isNew(node, x) ? 2 : words.includes(x.name) ? 1 : isLong(x, 3) ? -1 : 0);
    const rank = (x: Item) => x.record + model.run.doc.records * weight(x);
    const x = all.sort((a, b) => rank(b) - rank(a)).slice(0, mostValues).sort(byName)[i];
    if (!x) return false;
    const paint = model.run.painted && !down ? paintOf(x.text) : "";
    const text = x.name + (down ? " was " : "=") + valueOf(x).replace(timeOfDay, "$1").replace(/(\.\d{3})\d+(?=m?s$)/, "$1");
    const old = model.diagram && paint && model.isNew(node, x) ? earlier(model.itemsAt(node, x.record - 1), x) : undefined;
    return { text: old?.text ? `${text}, was ${valueOf(old)}` : text, look: `value ${paint}` + mark(model, node, x), rank: names.size === 1 || weight(x) > 0 ? Rank.Subject : Rank.Context };
  };
  const size = long > 0 ? sizes.small : names.size > 1 ? Math.min(largest, sizes.normal) : largest;
  const room = Array<Slot>(Math.min(long, mostValues)).fill({ size: sizes.tiny - 3, rank: Rank.Detail, say: () => false }); // a long value takes two rows
  return [...[...names].slice(0, mostValues).map((_, i) => ({ size, rank: Rank.Context, say: nth(i) })), ...room];
}

function byName(a: Item, b: Item): number { return a.name < b.name ? -1 : 1; }

// timers are the lines of the two that fire next. They matter to a step whose caption is about timers, but not those of heartbeats.
function timers(model: Model, changes: Item[]): Slot[] {
  const armed = new Set<string>();
  let most = 0;
  changes.forEach((x, i) => {
    if (x.kind === Kind.Boot) armed.clear();
    if (x.kind === Kind.Timer) armed[x.removed ? "delete" : "add"](x.index + x.name);
    if (changes[i + 1]?.record !== x.record) most = Math.max(most, armed.size);
  });
  const nth = (i: number): Slot["say"] => (state) => {
    if (state.down) return i === 0 && state.role !== "" && { text: "was " + state.role, look: "", rank: Rank.Context };
    const next = timersOf(state).sort((a, b) => model.left(state, a) - model.left(state, b)).slice(0, 2);
    const x = next.sort(byName)[i];
    if (!x) return false;
    const left = model.left(state, x);
    const asked = /\btime(r|out)/i.test(model.caption.text) && !/beat/i.test(x.name);
    const restarts = asked && model.diagram?.events.includes(x.record) && model.run.kindOf(x.record) === "deliver";
    return { text: `${timerName(x)} ${left > 0 ? timeLeft(left) : "due"}`, look: restarts ? "timer changed" : "timer", left: left / Math.max(1, x.n), rank: asked ? Rank.Subject : Rank.Detail };
  };
  return Array.from({ length: Math.min(2, most) }, (_, i) => ({ size: sizes.tiny, rank: Rank.Detail, say: nth(i) }));
}

export function timersOf({ items, down }: NodeState): Item[] { return down ? [] : items.filter((x) => x.kind === Kind.Timer); }

// timerName has no package, and no ending that only says that it is a timer.
export function timerName(x: { name: string }): string { return x.name.replace(/^[^[]*\.|\[.*/g, "").replace(/(.)(Due|Timer|Timeout)$/, "$1"); }

function timeLeft(left: number): string { return left < 1e6 ? Math.ceil(left / 1000) + "ms" : (left / 1e6).toFixed(1) + "s"; }

// countdown is a bar of a panel that empties, with a label and the time that is left.
export function countdown(label: string, left: number, whole: number, over: string): HTMLElement {
  const bar = h("span", { class: "countdown" }, h("span", {}, label), " ", h("b", {}, left > 0 ? timeLeft(left) : over));
  bar.style.setProperty("--left", clamp(left / Math.max(1, whole), 0, 1) * 100 + "%");
  return bar;
}
