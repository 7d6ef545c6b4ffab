// The run, made ready to be drawn: operations, messages, and who believed what when.

import { type Columns, type Doc, type Story, type Wall } from "./data";
import { after } from "./dom";
import { packetOf } from "./packets";
import { paintOf } from "./paint";

export interface Scene {
  from: number; // µs
  to: number;
  role: string;
  leader: number; // a machine's number, 0: nobody
  leads: boolean;
  stands: boolean;
  down: boolean;
  paused: boolean;
  frozen: boolean; // it is paused, but its operating system still answers
  lock: string;
}

// pauseWord is what a paused machine is called.
export function pauseWord(s: Scene | undefined): string {
  return s?.frozen ? "frozen" : "paused";
}

export interface Operation {
  client: number;
  begun: number; // records
  ended: number; // 0: never answered
  from: number; // µs
  to: number;
  by: number; // whose answer it was; 0: nobody's
  row: number; // within its client's track, from 0: concurrent operations get different ones
  asked: string; // c1#21 get(k1)
  heard: string; // the same with the answer
}

// hasError reports whether an operation has ended with the text of an error, as that of guest.Do.
export function hasError(op: Operation): boolean { return / -> (unknown|failed) \(/.test(op.heard); }

export interface Messages {
  record: Uint32Array; // of the send, ascending
  from: Float64Array; // µs
  to: Float64Array;
  end: Uint32Array; // the record of its arrival or loss; 0: it is under way when the run ends
  lost: Uint8Array; // its fate, if it did not arrive
  losses: Uint32Array; // which of them did not
  slow: Uint32Array; // which of them were long under way
}

// Outage is the time from a crash or a server's own halt to the next boot, if there is one.
export interface Outage { node: number; kind: string; from: number; to?: number }

export const long = 2e5; // µs

const beginEvents = new Set(["boot", "timer", "deliver", "miss", "fault", "heal"]);

export class Run {
  hash = ""; // of the trace; only a site sets it, where several runs have one title
  readonly end: number;
  readonly scenes: Scene[][];
  readonly operations: Operation[] = [];
  readonly messages: Messages;
  readonly outages: Outage[] = [];
  readonly guests: boolean; // its messages are packets
  readonly painted: boolean; // its clients write the names of colours
  private readonly starts: number[][]; // of the scenes
  private readonly colours = new Map<number, number>();
  private readonly kinds: Map<string, number>;

  constructor(readonly doc: Doc, readonly col: Columns) {
    this.end = Math.max(1, col.at[doc.records] ?? 1);
    this.kinds = new Map(doc.kinds.map((name, i) => [name, i]));
    this.guests = doc.types.some((type) => /^(tcp|udp)(:\d+|\.Syn)$/.test(type));
    this.scenes = this.readScenes();
    this.starts = this.scenes.map((list) => list.map((s) => s.from));
    this.messages = this.readMessages();
    this.readOutages();
    this.readOperations();
    this.painted = this.operations.some((op) => paintOf(op.asked));
    this.colourLeaders();
  }

  // fate says why a message did not arrive.
  fate(number: number): string {
    const name = this.doc.fates[number] ?? "";
    return { cut: "partitioned", down: "receiver down", late: "caller timed out", broken: this.guests ? "broken connection" : "stream broke", overflow: "queue full" }[name] ?? name;
  }

  kind(name: string): number { return this.kinds.get(name) ?? -1; }
  name(node: number): string { return this.doc.nodes[node - 1] ?? ""; }
  number(name: string): number { return this.doc.nodes.indexOf(name) + 1; }
  isServer(node: number): boolean { return node <= this.doc.servers; }
  serves(node: number): boolean { return this.isServer(node) || !/^(c\d+|audit)$/.test(this.name(node)); } // a service of Maelstrom too
  time(record: number): number { return this.col.at[record] ?? this.end; }
  text(record: number): string { return this.col.texts[this.col.text[record] ?? 0] ?? ""; }

  // endOfEvent is the last record that follows from the same event as this one, in the same instant.
  endOfEvent(record: number): number {
    const { at, kind } = this.col;
    while (at[record + 1] === this.time(record) && !beginEvents.has(this.doc.kinds[kind[record + 1] as number] ?? "")) record++;
    return record;
  }

  // startOfEvent is the first such record.
  startOfEvent(record: number): number {
    while (record > 1 && this.time(record - 1) === this.time(record) && !beginEvents.has(this.kindOf(record))) record--;
    return record;
  }

  // resumedBy is the first event of a node that resumes at a record: what it was about to do. It is 0 if there is none.
  resumedBy(record: number): number {
    const end = this.endOfEvent(record);
    const resume = this.kindOf(record) === "heal" ? end : record;
    const goesOn = this.time(end + 1) === this.time(record) && this.col.node[end + 1] === this.col.node[resume];
    return this.kindOf(resume) === "resume" && goesOn ? end + 1 : 0;
  }

  kindOf(record: number): string { return this.doc.kinds[this.col.kind[record] ?? 0] ?? ""; }

  // said is what a record says: an arrival says what was sent.
  said(record: number): string {
    const kind = this.col.kind[record];
    const cause = this.col.cause[record] ?? 0;
    return this.text(record) || (kind === this.kind("deliver") || kind === this.kind("miss") ? this.text(cause) : "");
  }

  // type is a message type, timer or file without the folders of its package.
  type(record: number): string {
    const full = this.doc.types[this.col.type[record] ?? 0] ?? "";
    return full.slice(full.lastIndexOf("/") + 1);
  }

  // label is a message's type and text. A text that begins with the type does not repeat it.
  label(send: number): string {
    const packet = packetOf(this, send);
    if (packet) return packet.text ? packet.title : `${this.type(send)} ${packet.title}`; // the tooltip has the ports
    const [type, said] = [this.type(send).replace(/^[^[]*\.|\[.*/g, ""), this.said(send)];
    if (said === "" || said === "{}") return type;
    return said.toLowerCase().startsWith(type.toLowerCase()) ? said : `${type} ${said}`;
  }

  // scene is what a machine believed at an instant.
  scene(node: number, at: number): Scene | undefined {
    const list = this.scenes[node] ?? [];
    return list[Math.max(0, after(this.starts[node] ?? [], at) - 1)];
  }

  // hue is the colour of a leader, by the order in which they first led; 0: no leader.
  hue(node: number): number { return this.colours.get(node) ?? 0; }

  // changes are the view fields that a step changed: role = leader.
  changes(record: number): string[] {
    const { record: records, field, text } = this.col.changes;
    const out: string[] = [];
    for (let i = after(records, record - 1); records[i] === record; i++) {
      out.push(`${this.doc.fields[field[i] ?? 0]} = ${this.col.texts[text[i] ?? 0] || "-"}`);
    }
    return out;
  }

  // wall is the partition that a story is about: the last that was in force in one of its steps.
  wall(story: Story | undefined): Wall | undefined {
    for (const step of [...(story?.steps ?? [])].reverse()) {
      const found = this.doc.walls.filter((w) => w.from <= step.record && (w.to === 0 || step.record < w.to + 1));
      if (found.length > 0) return found[found.length - 1];
    }
    return undefined;
  }

  private readScenes(): Scene[][] {
    const all: Scene[][] = Array.from({ length: this.doc.nodes.length + 1 }, () => []);
    for (const [node, record, role, leader, flags, lock] of this.doc.beliefs) {
      const list = all[node];
      const from = this.time(record);
      const before = list?.[list.length - 1];
      if (before) before.to = from;
      const paused = (flags & 8) > 0;
      const frozen = paused && (this.col.kind[record] === this.kind("pause") ? this.text(record) !== "" : before?.frozen === true);
      list?.push({ from, to: this.end, role, leader, lock, paused, frozen,
        leads: (flags & 1) > 0, stands: (flags & 2) > 0, down: (flags & 4) > 0 });
    }
    return all.map((list) => list.filter((s) => s.to > s.from || s.to === this.end));
  }

  private readOutages(): void {
    for (const [node, record, , , flags] of this.doc.beliefs) { // node by node
      const [last, kind] = [this.outages.at(-1), this.doc.kinds[this.col.kind[record] ?? 0]];
      if (last?.node === node && last.to === undefined) {
        if ((flags & 4) === 0) last.to = this.time(record);
      } else if (kind === "crash" || (kind === "halt" && this.isServer(node))) this.outages.push({ node, kind, from: this.time(record) });
    }
  }

  private readMessages(): Messages {
    const { kind, fate, node, peer, cause, at } = this.col;
    const [send, deliver, miss] = [this.kind("send"), this.kind("deliver"), this.kind("miss")];
    const ends = new Uint32Array(at.length);
    const all: number[] = [];
    for (let i = 1; i < at.length; i++) {
      if (kind[i] === send && node[i] && peer[i] && node[i] !== peer[i]) all.push(i);
      else if (kind[i] === deliver || (kind[i] === miss && !ends[cause[i] ?? 0])) ends[cause[i] ?? 0] = i;
    }
    const gone = new Set(["lost", "cut", "overflow"].map((f) => this.doc.fates.indexOf(f)));
    const late = this.doc.fates.indexOf("late");
    const loss = (i: number) => {
      const end = ends[i] as number;
      return (gone.has(fate[i] as number) ? fate[i] : end && kind[end] === miss && fate[end] !== late ? fate[end] : 0) as number;
    };
    const sends = all.filter((i) => loss(i) || !/^tcp\.(Syn|SynAck|Ack|Probe)$/.test(this.doc.types[this.col.type[i] as number] ?? ""));
    const out: Messages = {
      record: Uint32Array.from(sends), from: Float64Array.from(sends, (i) => at[i] as number), to: new Float64Array(sends.length),
      end: Uint32Array.from(sends, (i) => ends[i] || (loss(i) ? i : 0)),
      lost: new Uint8Array(sends.length), losses: new Uint32Array(0), slow: new Uint32Array(0),
    };
    const losses: number[] = [];
    const slow: number[] = [];
    sends.forEach((i, j) => {
      out.to[j] = at[ends[i] || (loss(i) ? i : at.length - 1)] as number; // a held one may be under way to the end
      out.lost[j] = loss(i);
      if (out.lost[j]) losses.push(j);
      if ((out.to[j] as number) - (at[i] as number) > long) slow.push(j);
    });
    out.losses = Uint32Array.from(losses);
    out.slow = Uint32Array.from(slow);
    return out;
  }

  private readOperations(): void {
    const { kind, node, peer, cause } = this.col;
    const [invoke, answer, deliver] = [this.kind("invoke"), this.kind("return"), this.kind("deliver")];
    const open = new Map<string, Operation>(); // by id, as a client may have several
    const last = new Map<number, Operation>(); // by client
    const id = (record: number) => this.text(record).split(" ", 1)[0] ?? "";
    for (let i = 1; i < kind.length; i++) {
      const client = node[i] as number;
      if (kind[i] === invoke) {
        const op = { client, begun: i, ended: 0, from: this.time(i), to: this.end, by: 0, row: 0, asked: this.text(i), heard: "" };
        const before = last.get(client);
        if (before && !before.ended) before.to = op.from;
        last.set(client, op);
        open.set(id(i), op);
        this.operations.push(op);
      } else if (kind[i] === answer) {
        const op = open.get(id(i));
        if (!op) continue;
        let step = cause[i] as number;
        while (kind[step] === deliver && peer[step] === client) step = cause[cause[step] as number] as number; // from one of its parts
        const by = this.doc.answers ? (this.doc.answers[i] ?? 0) : kind[step] === deliver ? peer[step] : 0;
        Object.assign(op, { ended: i, to: this.time(i), heard: this.text(i), by });
        open.delete(id(i));
      }
    }
    this.stackOperations();
  }

  private stackOperations(): void {
    const busy = new Map<number, number[]>(); // by client: until when each row is taken
    for (const op of this.operations) {
      const rows = busy.get(op.client) ?? [];
      const free = rows.findIndex((until) => until <= op.from);
      op.row = free < 0 ? rows.length : free;
      rows[op.row] = op.to;
      busy.set(op.client, rows);
    }
  }

  private colourLeaders(): void {
    const first: [number, number][] = [];
    this.scenes.forEach((list, node) => {
      const led = list.find((s) => s.leads);
      if (led) first.push([led.from, node]);
    });
    first.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    const hues = this.painted ? [2, 5] : [1, 2, 3, 4, 5]; // only orange and olive cannot be taken for a value
    first.forEach(([, node], i) => this.colours.set(node, hues[i % hues.length] as number));
  }
}
