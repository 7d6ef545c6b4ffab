// What the picture of a step shows: its events, the messages that cause them and that they send, and the nodes of its caption.
import { type Step, type Wall } from "../data";
import { after } from "../dom";
import { type Run } from "../run";
import { type View } from "../view";

export interface Diagram {
  step: Step;
  events: number[]; // the records of timers, deliveries and starts at which nodes act in this step
  causes: number[]; // the sends that they receive, or that they have waited for in vain
  effects: number[]; // their own sends, even those that leave later
  acting: Set<number>; // nodes
  named: Set<number>;
  happenings: number[]; // the records of crashes, pauses and the like
  healed: Wall | undefined;
}

export const heartbeat = /heartbeat/i;
const handled = new Set(["timer", "deliver", "boot"]);
const happens = new Set(["timer", "boot", "crash", "halt", "pause", "resume", "clock", "wipe"]);
const mostHops = 2; // through messages that a node sends to itself, such as the notice of a sync
const lookAhead = 20_000; // records, for a send that waits

// diagramOf is that of the step at the cursor. Between steps there is none.
export function diagramOf(view: View, known: Diagram | undefined): Diagram | undefined {
  const { run, story } = view;
  const step = story?.steps[view.reached()];
  if (!step || !view.isAt(step) || view.record !== view.endOf(step)) return undefined;
  if (known?.step === step) return known;
  const named = namedIn(run, `${step.text} ${step.note ?? ""}`);
  const passes = !story.property && step === story.steps.at(-1) && step.record === run.doc.records;
  const first = passes ? 0 : eventOf(run, step.record);
  const together = first ? [first, ...alike(run, first, step, named)] : [];
  const events = [...new Set(together.flatMap((event) => [...leadingTo(run, event), ...following(run, event)]))];
  const faults = first || passes ? [] : range(run.startOfEvent(step.record), run.endOfEvent(step.record));
  const resumes = run.resumedBy(step.record) > 0;
  const happenings = (resumes ? range(step.record, first - 1) : [...together, ...faults]).filter((r) => happens.has(run.kindOf(r)) && run.col.node[r]);
  const received = events.filter((r) => run.kindOf(r) === "deliver" && !isLocal(run, r)).map((r) => run.col.cause[r] as number);
  const missed = run.kindOf(first) === "timer" ? missedBy(run, first, named) : [];
  const ownLoss = run.kindOf(step.record) === "miss" ? [run.col.cause[step.record] as number] : [];
  const sent = events.flatMap((event) => sendsOf(run, event)).filter((r) => !isLocal(run, r));
  return {
    step, events, named, happenings,
    causes: [...received, ...missed, ...ownLoss],
    effects: [...sent, ...faults.filter((r) => run.kindOf(r) === "unsent" && !isLocal(run, r))],
    acting: new Set([...events, ...happenings].map((r) => run.col.node[r] as number)),
    healed: run.doc.walls.find((wall) => faults.includes(wall.to) && !run.doc.walls.some((next) => next.from === wall.to)),
  };
}

function range(from: number, to: number): number[] { return Array.from({ length: to - from + 1 }, (_, i) => from + i); }

function isLocal({ col }: Run, record: number): boolean { return col.node[record] === col.peer[record]; }

// namedIn leaves out the names of operations, such as c1#4.
function namedIn(run: Run, text: string): Set<number> {
  return new Set(text.split(/[^\w#-]+/).map((word) => run.number(word)).filter(Boolean));
}

// eventOf is the event in which a node has made a record, or the first one after it resumes; 0: there is none.
function eventOf(run: Run, record: number): number {
  const { cause, node } = run.col;
  const resumed = run.resumedBy(record);
  if (resumed) return resumed;
  if (handled.has(run.kindOf(record))) return record;
  const event = cause[record] as number;
  return handled.has(run.kindOf(event)) && (node[event] === node[record] || !node[record]) ? event : 0;
}

// alike are the events of the same instant that belong to a step, as when five timers fire together.
// A caption that names the step's node is only about the nodes that it names.
function alike(run: Run, event: number, step: Step, named: Set<number>): number[] {
  const { at, kind, type, node } = run.col;
  const changed = (r: number) => run.changes(r).map((change) => change.split(" ", 1)[0]).join();
  const routine = run.kindOf(event) === "deliver" ? isLocal(run, event) || heartbeat.test(run.label(event)) : changed(event) === "";
  if (routine) return [];
  const anyNode = !named.has(node[event] as number) || /\bmore of this type/.test(step.note ?? "");
  const instant = range(Math.max(1, after(at, run.time(event) - 1)), after(at, run.time(event)) - 1);
  return instant.filter((r) => r !== event && kind[r] === kind[event] && type[r] === type[event])
    .filter((r) => node[r] === node[event] || (changed(r) === changed(event) && (anyNode || named.has(node[r] as number))));
}

// leadingTo are the earlier events of a node that have led to one, through its messages to itself.
function leadingTo(run: Run, event: number, hops = mostHops): number[] {
  const earlier = hops > 0 && run.kindOf(event) === "deliver" && isLocal(run, event) ? eventOf(run, run.col.cause[event] as number) : 0;
  return earlier ? [...leadingTo(run, earlier, hops - 1), earlier] : [];
}

// following are an event and the later ones to which it leads in that way.
function following(run: Run, event: number, hops = mostHops): number[] {
  const notices = hops > 0 ? sendsOf(run, event).filter((r) => isLocal(run, r)) : [];
  return [event, ...notices.flatMap((send) => causedBy(run, send, "deliver")).flatMap((next) => following(run, next, hops - 1))];
}

function sendsOf(run: Run, event: number): number[] { return causedBy(run, event, "send"); }

function causedBy(run: Run, record: number, kind: string): number[] {
  const causes = run.col.cause.subarray(0, record + lookAhead);
  const found: number[] = [];
  for (let r = causes.indexOf(record, record); r > 0; r = causes.indexOf(record, r + 1)) {
    if (run.kindOf(r) === kind) found.push(r);
  }
  return found;
}

// missedBy are the latest messages from some nodes before a timer fires, if they were lost.
function missedBy(run: Run, timer: number, senders: Set<number>): number[] {
  const { record, end, lost } = run.messages;
  const { node, peer } = run.col;
  return [...senders].flatMap((sender) => {
    for (let j = after(record, timer) - 1; j >= 0; j--) {
      const send = record[j] as number;
      if (node[send] === sender && peer[send] === node[timer] && end[j] && (end[j] as number) < timer) return lost[j] ? [send] : [];
    }
    return [];
  });
}
