// A run as the player reads it: the state of each node at the cursor, and where the cursor can stop.
import { type Belief, type Wall } from "../data";
import { after } from "../dom";
import { paintOf } from "../paint";
import { type Operation, type Run } from "../run";
import { type View } from "../view";
import { type Caption } from "./caption";
import { type Diagram } from "./diagram";
import { Disks } from "./disk";
import { earlier, historiesOf, type History, isDeclared, isField, isKindOfNode, isLease, isProgress, type Item, Kind, termOf } from "./states";

// Clock has a node's readings, in µs since the start of the run.
export interface Clock { monotonic: number; wall: number; ppm: number }

export interface NodeState {
  node: number;
  name: string;
  role: string;
  leader: number;
  leads: boolean;
  stands: boolean;
  down: boolean;
  paused: boolean;
  lock: string;
  clock: Clock;
  items: Item[];
}

const mostClients = 8;

export class Model {
  readonly run: Run;
  readonly nodes: number[]; // that are drawn
  readonly histories: History[];
  readonly events: number[] = []; // the last record of each
  readonly changes: number[]; // likewise, of those that are more than routine
  readonly news: number[]; // likewise, of those and of all that change a value in a box
  readonly varying: Set<string>; // the fields that change on any node
  readonly disks: Disks;
  private readonly groups: Set<number>[]; // by node: the servers that ever share a leader with it; none if the membership changes
  caption: Caption = { text: "", from: 0, to: 0 }; // at the cursor
  diagram: Diagram | undefined; // if the cursor is at a step
  bystanders: number[] = []; // the clients that a crowded diagram leaves out
  private readonly declares: boolean[]; // by node
  readonly beliefs: Belief[][]; // by node
  private readonly believed: number[][]; // their records

  // flight is the µs that a message usually takes.
  constructor(readonly view: View, private readonly flight: number) {
    this.run = view.run;
    this.nodes = drawnNodes(view);
    this.histories = historiesOf(this.run);
    this.beliefs = this.histories.map(() => []);
    for (const belief of this.run.doc.beliefs) this.beliefs[belief[0]]?.push(belief);
    this.believed = this.beliefs.map((list) => list.map((b) => b[1]));
    this.findEvents();
    this.disks = new Disks(this.run, this.having((x) => x.kind === Kind.Transaction).length > 0);
    this.varying = new Set(this.histories.flatMap(varyingFields));
    this.groups = [...this.varying].some((name) => /(^|\.)members$/.test(name)) ? [] : replicaGroups(this.run);
    this.declares = this.histories.map(({ changes }) => changes.some((x) => isDeclared(x) && !isKindOfNode(x)));
    const ends = (records: number[]) => [...new Set(records.map((record) => this.run.endOfEvent(record)))].sort((a, b) => a - b);
    this.changes = ends(this.notable());
    this.news = ends([...this.changes, ...this.histories.flatMap(({ changes }, node) => changes.filter((x) => this.isShown(node, x)).map((x) => x.record))]);
  }

  itemsAt(node: number, record: number): Item[] { return this.histories[node]?.at(record) ?? []; }

  // isOwn reports whether an item is a field that no View shows.
  isOwn(x: Item): boolean { return x.kind === Kind.Field && Boolean(this.run.doc.own?.includes(x.name)); }

  // isShown reports whether an item is a value for a node's box. What a node declares replaces most of its View.
  isShown(node: number, x: Item): boolean {
    if (x.kind !== Kind.Field) return x.kind === Kind.Value && !isProgress(x) && !isKindOfNode(x);
    return !this.declares[node] || this.isOwn(x) || isField(x, "term") || isField(x, "vote");
  }

  // isNew reports whether the step, or else the event of the caption, has changed an item.
  isNew(node: number, x: Item | undefined): boolean {
    if (!x) return false;
    const { from, to } = this.diagram?.events.includes(x.record) ? { from: x.record, to: x.record } : this.caption;
    return x.record >= from && x.record <= to && earlier(this.itemsAt(node, from - 1), x)?.text !== x.text;
  }

  belief(node: number, record: number) {
    const [, , role = "", leader = 0, flags = 0, lock = ""] = this.beliefs[node]?.[after(this.believed[node] ?? [], record) - 1] ?? [];
    return { role, leader, flags, lock };
  }

  // state is that of a node at the cursor.
  state(node: number): NodeState {
    const { record, cursor } = this.view;
    const { role, leader, flags, lock } = this.belief(node, record);
    const down = (flags & 4) > 0;
    return { node, name: this.run.name(node), role, leader, lock, down,
      leads: (flags & 1) > 0 && !down, stands: (flags & 2) > 0 && !down, paused: (flags & 8) > 0,
      clock: this.clock(node, record, cursor), items: this.itemsAt(node, record) };
  }

  // hue is the class of a node's colour: that of its leader or, in a painted run, the one that a text names.
  hue(node: number, text: string): string {
    return this.run.painted ? paintOf(text) || "unpainted" : "hue" + this.run.hue(this.belief(node, this.view.record).leader);
  }

  // lacksMajority reports whether a leader reaches at most half of its group. Servers that are down or in a later term do not count.
  lacksMajority({ node, leads }: { node: number; leads: boolean }, record = this.view.record): boolean {
    const group = [...(this.groups[node] ?? [])];
    if (!leads || group.length < 3) return false;
    const { run } = this;
    const { sides = [], cuts = [] } = this.wall(record) ?? {};
    const sideOf = (n: number) => sides.find((side) => side.includes(n));
    const term = (n: number) => Number(termOf(this.itemsAt(n, record))?.text);
    const isCut = (n: number) => cuts.some(({ from, to }) => [from, to].every((name) => name === run.name(n) || name === run.name(node)));
    const isWalled = (n: number) => sideOf(n) && sideOf(node) && sideOf(n) !== sideOf(node);
    const missing = group.filter((n) => this.belief(n, record).flags & 4 || isCut(n) || isWalled(n) || term(n) > term(node));
    return 2 * missing.length >= group.length;
  }

  // answersWithoutMajority are the operations that a leader has completed in a partition, without a majority from their start to their end.
  answersWithoutMajority(node: number): Operation[] {
    const lacks = (record: number) => this.lacksMajority({ node, leads: (this.belief(node, record).flags & 1) > 0 }, record);
    const isCutOff = ({ begun, ended }: Operation) => this.wall(begun) && this.wall(begun) === this.wall(ended) && lacks(begun) && lacks(ended);
    return this.run.operations.filter((op) => op.by === node && !/ -> (unknown|failed)\b/.test(op.heard) && isCutOff(op));
  }

  // left is the µs until the deadline of a timer or lease, on its node's clock.
  left({ node, clock }: NodeState, x: Item): number {
    const then = this.clock(node, x.record, this.run.time(x.record));
    return x.n - (x.kind === Kind.WallLease ? clock.wall - then.wall : clock.monotonic - then.monotonic);
  }

  // wait names the state of a node that cannot decide a transaction by itself. A few round trips are normal.
  wait(state: NodeState, x: Item | undefined): "" | "waiting" | "blocked" {
    if (state.down || x?.kind !== Kind.Transaction || !x.n) return "";
    return this.view.cursor - this.run.time(x.record) > 20 * this.flight ? "blocked" : "waiting";
  }

  // present are the nodes at a record. A client appears in the instant in which it starts.
  present(record = this.view.record): number[] {
    const { run } = this;
    const started = (node: number) => run.time(this.believed[node]?.[0] ?? 0) <= run.time(record);
    return this.nodes.filter((node) => run.isServer(node) || (started(node) && !this.bystanders.includes(node)));
  }

  // wall is the partition at a record.
  wall(record = this.view.record): Wall | undefined {
    return this.run.doc.walls.find((w) => w.from <= record && (w.to === 0 || record < w.to));
  }

  // having lists the nodes that ever have such an item.
  having(test: (x: Item) => boolean): number[] { return this.nodes.filter((node) => this.histories[node]?.changes.some(test)); }

  // violated reports whether the cursor has reached the violation of the summary.
  violated(): boolean {
    const { story, record, cursor } = this.view;
    return Boolean(story?.steps.some((step) => step.impossible && step.record <= record && step.at_ns < (cursor + 1) * 1000));
  }

  private clock(node: number, record: number, at: number): Clock {
    let last = { at: 0, monotonic: 0, wall: 0, ppm: 0 };
    const since = (time: number) => (time - last.at) * (1 + last.ppm / 1e6);
    for (const [whose, changed, skew, ppm] of this.run.doc.clocks ?? []) {
      if (whose !== node || changed > record) continue;
      const time = this.run.time(changed);
      last = { at: time, monotonic: last.monotonic + since(time), wall: time + skew, ppm };
    }
    return { monotonic: last.monotonic + since(at), wall: last.wall + since(at), ppm: last.ppm };
  }

  // findEvents leaves out those that change nothing in the picture.
  private findEvents(): void {
    const { run } = this;
    const unseen = new Set(["write", "sync", "synced", "draw", "reached", "skip", "phase"].map((name) => run.kind(name)));
    for (let i = 1; i <= run.doc.records; i++) {
      if (unseen.has(run.col.kind[i] as number)) continue;
      i = run.endOfEvent(i);
      this.events.push(i);
    }
  }

  private notable(): number[] {
    const { doc, operations } = this.run;
    return [
      ...doc.beliefs.map((b) => b[1]), ...doc.findings, ...doc.faults.flatMap((f) => [f.from, f.to]),
      ...operations.flatMap((op) => [op.begun, op.ended]), ...this.histories.flatMap(notableChanges),
    ].filter((record) => record > 0);
  }
}

// drawnNodes are all servers and a few clients, first those of the summary.
function drawnNodes({ run, story }: View): number[] {
  const all = run.doc.nodes.map((_, i) => i + 1);
  const records = [...(story?.steps ?? []).map((step) => step.record), ...Object.values(run.doc.conflicts ?? {}).flat()];
  const told = records.flatMap((r) => [run.col.node[r] ?? 0, run.col.peer[r] ?? 0]);
  const clients = [...new Set([...told, ...all])].filter((node) => !run.isServer(node)).slice(0, mostClients);
  return all.filter((node) => run.isServer(node) || clients.includes(node));
}

function replicaGroups(run: Run): Set<number>[] {
  const groups: Set<number>[] = [];
  for (const [node, , , leader] of run.doc.beliefs) {
    if (!leader || !run.isServer(node) || groups[node]?.has(leader)) continue;
    const group = new Set([...(groups[node] ?? [node]), ...(groups[leader] ?? [leader])]);
    for (const member of group) groups[member] = group;
  }
  return groups;
}

function varyingFields({ changes }: History): string[] {
  const fields = changes.filter((x) => x.kind === Kind.Field);
  const last = new Map(fields.map((x) => [x.name, x.text]));
  return fields.filter((x) => x.text !== last.get(x.name)).map((x) => x.name);
}

// notableChanges are the records at which a node votes, has its writes on disk, or declares something new. The renewal of a lease is routine.
function notableChanges({ changes }: History): number[] {
  const tokens = new Map<string, string | undefined>();
  const isNew = (x: Item) => {
    const key = `${x.index} ${x.name}`;
    const before = tokens.get(key);
    tokens.set(key, x.removed ? undefined : x.text);
    return tokens.get(key) !== before;
  };
  const synced = (x: Item) => x.kind === Kind.Unsynced && !x.text;
  return changes.filter((x) => synced(x) || (isLease(x) ? isNew(x) : (isDeclared(x) && !isProgress(x)) || isField(x, "vote"))).map((x) => x.record);
}
