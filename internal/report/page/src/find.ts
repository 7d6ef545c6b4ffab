// Search and filters: by what was said, by machine, by type of message, and by identifier. What filters hide
// is counted.

import { counted, h } from "./dom";
import { packetOf } from "./packets";
import { type Run } from "./run";
import { type View } from "./view";

export function finder(view: View): HTMLElement {
  const run = view.run;
  const input = h("input", { type: "search", placeholder: "search the trace …", "aria-label": "search the trace" });
  const option = (value: string | number, text: string) => h("option", { value }, text);
  const machine = h("select", { "aria-label": "filter by node" }, option(0, "all nodes"), ...run.doc.nodes.map((name, i) => option(i + 1, name)));
  const types = [...new Set(run.messages.record.map((r) => run.col.type[r] as number))].sort((a, b) => a - b);
  const { verbs, keys } = asked(run);
  const type = h("select", { "aria-label": "filter by message or operation" }, option("", "all types"),
    h("optgroup", { label: "operations" }, ...verbs.map((verb) => option("op " + verb, verb))),
    h("optgroup", { label: "messages" }, ...types.map((t) => option(t, (run.doc.types[t] ?? "").replace(/^.*\//, "")))));
  const key = h("input", { type: "search", list: "keys", placeholder: "identifier", "aria-label": "filter by identifier" });
  const suggestions = h("datalist", { id: "keys" }, ...keys.map((k) => option(k, k)));
  const count = h("span", { class: "count", role: "status" });
  let timer = 0; // of a search that waits for the typing to end
  const search = () => {
    clearTimeout(timer);
    timer = 0;
    view.find = input.value.trim();
    view.machine = Number(machine.value);
    view.type = type.value;
    const before = view.key;
    view.key = key.value.trim();
    if (view.key !== before || !view.about) view.about = view.key ? about(run, view.key) : undefined;
    const hidden = look(view);
    if (view.key && view.key !== before) lookAtHits(view);
    view.hit = -1;
    count.textContent = searching(view) ? counted(view.hits.length, "record") + (hidden ? `, ${hidden.toLocaleString("en")} hidden by filters` : "") : "";
    view.tell("find");
  };
  for (const field of [input, key]) {
    field.addEventListener("input", () => {
      clearTimeout(timer);
      timer = setTimeout(search, 120);
    });
    field.addEventListener("keydown", (e) => {
      if (e.key !== "Enter") return;
      e.preventDefault();
      if (timer) search();
      next(view, e.shiftKey ? -1 : 1);
    });
  }
  for (const select of [machine, type]) select.addEventListener("change", search);
  if (searching(view)) { // from the link
    input.value = view.find;
    machine.value = String(view.machine);
    type.value = view.type;
    key.value = view.key;
    queueMicrotask(search);
  }
  const arrow = (sign: string, by: number, label: string) =>
    h("button", { type: "button", "aria-label": label, title: label, onclick: () => next(view, by) }, sign);
  return h("div", { class: "find", role: "search" }, input, arrow("‹", -1, "previous match"), arrow("›", 1, "next match"), machine, type, key, suggestions, count);
}

// searching reports whether anything is looked for, or filtered.
export function searching(view: View): boolean { return Boolean(view.find || view.machine || view.type || view.key); }

// call takes a text like "c1#21 get(k1) -> nil" apart: get and k1.
function call(text: string): [verb: string, key: string] | undefined {
  const found = /^c\d+(?:'\d+)?#\d+ ([A-Za-z_]+)\(([^,)]*)/.exec(text);
  return found ? [found[1] as string, found[2] as string] : undefined;
}

// asked lists what operations there are, and the keys that they are about, if those are few.
function asked(run: Run): { verbs: string[]; keys: string[] } {
  const verbs = new Set<string>();
  const keys = new Set<string>();
  for (const op of run.operations) {
    const parts = call(op.asked);
    if (!parts) continue;
    verbs.add(parts[0]);
    if (/^[A-Za-z][\w.-]{0,30}$/.test(parts[1])) keys.add(parts[1]);
  }
  const few = 200;
  return { verbs: [...verbs].sort(), keys: keys.size > few ? [] : [...keys].sort((a, b) => a.localeCompare(b, "en", { numeric: true })) };
}

// lookAtHits fits the window to all matches.
function lookAtHits(view: View): void {
  const [first, last] = [view.hits[0], view.hits.at(-1)];
  if (first && last) view.look(view.run.time(first), Math.max(view.run.time(last), view.run.time(first) + 1000), 0.07);
}

// next shows the next match from the middle of the window on, or the one after the last.
function next(view: View, by: number): void {
  const { hits, run } = view;
  if (hits.length === 0) return;
  if (view.hit < 0) {
    const first = hits.findIndex((r) => run.time(r) >= view.from);
    view.hit = by > 0 ? Math.max(0, first) : (first > 0 ? first : hits.length) - 1;
  } else view.hit = (view.hit + by + hits.length) % hits.length;
  view.reveal(run.time(hits[view.hit] as number));
  view.tell("find");
}

// look finds the records that have all words, and returns how many of them filters hide.
function look(view: View): number {
  const { run } = view;
  const { kind, node, peer, type, text, cause } = run.col;
  const deliver = run.kind("deliver");
  const words = view.find.toLowerCase().split(/\s+/).filter((w) => w !== "");
  view.hits = [];
  if (!searching(view)) return 0;
  const has = (names: string[]) => names.map((name) => words.reduce((bits, w, i) => (name.toLowerCase().includes(w) ? bits | (1 << i) : bits), 0));
  const [texts, types, nodes] = [has(run.col.texts), has(run.doc.types), has(["", ...run.doc.nodes])];
  const all = (1 << words.length) - 1;
  const draw = run.kind("draw");
  let hidden = 0;
  for (let i = 1; i < kind.length; i++) {
    if (kind[i] === draw) continue;
    const said = (texts[text[i] as number] as number) | (texts[text[cause[i] as number] as number] as number) * Number(kind[i] === deliver);
    const bits = said | (types[type[i] as number] as number) | (nodes[node[i] as number] as number) | (nodes[peer[i] as number] as number);
    if ((bits & all) !== all) continue;
    if (passes(view, i)) view.hits.push(i);
    else hidden++;
  }
  return hidden;
}

// passes reports whether the filters let a record through.
function passes(view: View, i: number): boolean {
  const { node, peer, type } = view.run.col;
  if (view.machine && node[i] !== view.machine && peer[i] !== view.machine) return false;
  const verb = view.type.startsWith("op ") ? view.type.slice(3) : "";
  if (!verb && view.type && type[i] !== Number(view.type)) return false;
  return (!verb || call(view.run.said(i))?.[0] === verb) && (!view.about || view.about.has(i));
}

// about finds the records that mention an identifier as a whole: c1.3 is neither in c1.30 nor in c1.3.1. A request
// of a guest and its reply count as one. Crashes in between are included, or a reply to a dead process would seem to arrive.
function about(run: Run, identifier: string): Set<number> {
  const literal = identifier.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  const whole = new RegExp(`(?<![\\p{L}\\d_]|\\d[.#])${literal}(?![\\p{L}\\d_]|[.#-]\\d)`, "u");
  const { kind, cause, node } = run.col;
  const [first, arrivals] = [new Map(run.doc.parts), [run.kind("deliver"), run.kind("miss")]];
  const group = (i: number) => first.get(arrivals.includes(kind[i] as number) ? (cause[i] as number) : i) ?? i;
  const records = [...kind.keys()];
  const found = new Set(records.filter((i) => whole.test(packetOf(run, i)?.text ?? run.said(i))).map(group));
  for (const message of (run.doc.pairs ?? []).filter((pair) => pair.some((m) => found.has(m))).flat()) found.add(message);
  const own = records.filter((i) => found.has(group(i)));
  const nodes = new Set(own.map((i) => node[i]));
  const between = records.slice(own[0] ?? 0, own.at(-1) ?? 0);
  return new Set([...own, ...between.filter((i) => run.guests && kind[i] === run.kind("crash") && nodes.has(node[i]))]);
}
