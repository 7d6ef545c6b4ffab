// The one sentence that says what has just changed.
import { after, reading } from "../dom";
import { changesOf } from "../steps";
import { forgotten } from "./disk";
import { type Model } from "./model";
import { earlier, isField, isLease, type Item, Kind, termOf, valueOf } from "./states";

// Caption is about the records from one to another.
export interface Caption { text: string; from: number; to: number; wrong?: boolean }

// captionOf is the latest step of the summary, unless something has changed since then.
export function captionOf(model: Model): Caption {
  const { view, run, news } = model;
  const reached = view.reached();
  const step = view.story?.steps[reached];
  const told = step && (view.story?.property || view.isAt(step)) ? step : undefined;
  const since = !told ? 0 : view.isAt(told) ? Infinity : view.endOf(told);
  for (let i = after(news, view.record) - 1; (news[i] ?? 0) > since; i--) {
    const to = news[i] as number;
    const from = run.startOfEvent(to);
    const text = describe(model, from, to);
    if (text) return { text: `${reading(run.time(to))} s: ${text}`, from, to };
  }
  if (!told) return { text: "", from: 0, to: 0 };
  const lead = told.impossible ? "✗ " : told.label ? `Step ${told.label}, ` : "";
  const effects = changesOf(told) ?? told.effects;
  const note = !effects && !told.label && !told.impossible && told.note ? ` (${told.note})` : "";
  const text = [`${lead}${reading(told.at_ns / 1000)} s`, told.text, effects].filter(Boolean).join(": ") + note;
  return { text, from: run.startOfEvent(told.record), to: run.endOfEvent(told.record), wrong: Boolean(told.impossible) };
}

// describe is "" for an event that changes nothing worth a sentence.
function describe(model: Model, from: number, to: number): string {
  const { run } = model;
  const sentences: string[] = [];
  for (let r = from; r <= to; r++) sentences.push(happening(model, r));
  const node = run.col.node[from] as number;
  const deeds = node && run.kindOf(from) !== "boot" ? deedsOf(model, node, from, to) : [];
  if (deeds.length > 0) sentences.unshift(`${run.name(node)} ${new Intl.ListFormat("en").format(deeds)}`);
  return sentences.filter(Boolean).join("; ");
}

// happening describes a fault, a start or an operation.
function happening(model: Model, r: number): string {
  const { run, disks } = model;
  const node = run.col.node[r] as number;
  const name = run.name(node);
  const crash = disks.latest(r, node);
  const operation = run.text(r).replace(/^\S+ /, "");
  const fault = run.doc.faults.find((f) => f.kind !== "crash" && (f.from === r || f.to === r));
  switch (run.kindOf(r)) {
    case "fault": return fault?.words ?? "";
    case "heal": return !fault ? "" : fault.kind.startsWith("partition") ? "The partition heals" : `This fault ends: ${fault.words}`;
    case "crash": return `${name} crashes` + (crash?.erased.length ? ", which erases " + crash.erased.join("; ") : "");
    case "halt": return run.isServer(node) ? `${name} stops` : "";
    case "boot": return crash?.boot === r ? [`${name} restarts`, forgotten(model, crash)].filter(Boolean).join(": ") : run.isServer(node) ? `${name} starts` : "";
    case "synced": return run.time(r) === model.view.cursor && run.col.disk[r] ? `${name} has finished a write to its disk` : "";
    case "invoke": return `${name} requests ${operation}`;
    case "return": return `${name} finishes ${operation.replace(" -> ", " → ")}`;
  }
  return "";
}

// deedsOf are the changes of a node, each as a verb and its object.
function deedsOf(model: Model, node: number, from: number, to: number): string[] {
  const [before, items] = [model.itemsAt(node, from - 1), model.itemsAt(node, to)];
  const [old, now] = [model.belief(node, from - 1), model.belief(node, to)];
  const changed = items.filter((x) => x.record >= from);
  const entries = changed.filter((x) => x.kind === Kind.Entry).map((x) => x.index);
  return [
    now.role && now.role !== old.role && "becomes " + now.role,
    now.leader && now.leader !== old.leader && now.leader !== node && "follows " + model.run.name(now.leader),
    now.lock !== old.lock && (now.lock ? "holds " + now.lock : "no longer holds " + old.lock),
    entries.length > 0 && (entries.length > 1 ? `stores log entries ${Math.min(...entries)} to ${Math.max(...entries)}` : "stores log entry " + entries[0]),
    ...changed.map((x) => !(now.role && isField(x, "role")) && deed(model, node, x, earlier(before, x), items)),
  ].flatMap((text) => text || []);
}

function deed(model: Model, node: number, x: Item, was: Item | undefined, items: Item[]): string | false {
  const { run, disks, view } = model;
  if (x.kind === Kind.Log) return x.n > (was?.n ?? 0) && "commits up to entry " + x.n;
  if (x.text === was?.text) return false;
  if (x === termOf(items)) return "enters term " + x.text;
  if (isField(x, "vote") && run.number(x.text)) return "votes for " + (x.text === run.name(node) ? "itself" : x.text);
  if (isLease(x)) return x.index !== node && `leases ${x.name} to ${run.name(x.index)}`;
  if (x.kind !== Kind.Transaction) return model.isShown(node, x) && `sets ${x.name} to ${valueOf(x)}`;
  const [vote = "", decision] = x.text.split("\t");
  const words = decision ? (vote === "yes" ? "records the outcome " : "decides to ") + decision : /^\d/.test(vote) ? `has ${vote} votes` : vote && "votes " + vote;
  return words && words + (disks.unsynced(x, items, view.record) ? ", but that is not on its disk yet" : "");
}
