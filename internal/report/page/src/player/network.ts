// The network between the nodes: partitions, and the messages that are under way or were just lost.
import { methodOf } from "../packets";
import { after, clamp, s } from "../dom";
import { long } from "../run";
import { type Scale } from "../scale";
import { type Box, contains, grown, type Layout, meet, middleOf, type Point, type Route, wallsOf } from "./layout";
import { type Model } from "./model";
import { emsOf, sizes } from "./type";

// Pace is the scale on which the player runs. Its unit is a message's usual time in flight, in µs.
export interface Pace { scale: Scale; unit: number }

// Label names a message or a failed link. Its texts get shorter, and the first that fits is written.
interface Label { texts: string[]; at: Point; look: string; line: Point[] }

export const heartbeat = /heartbeat/i;
const mostMessages = 160;
const clearance = 14; // px between a label and the lines that it does not name
const lingers = 1.5; // units for which a loss stays visible

export class Network {
  private readonly parts: SVGElement[] = [];
  private readonly taken: Box[];
  private readonly walls: Box[];
  private readonly labels: Label[] = [];

  constructor(private readonly model: Model, private readonly layout: Layout, private readonly pace: Pace, private readonly hidesHeartbeats?: boolean) {
    this.taken = [...layout.boxes.values()].map((box) => grown(box, 5));
    this.walls = wallsOf(layout);
  }

  draw(): SVGElement[] {
    this.partition();
    this.failedLinks();
    this.received();
    const all = this.messages();
    if (all.length > mostMessages) this.labels.push({ texts: [`${all.length - mostMessages} more messages`], at: [this.layout.width / 2, this.layout.height / 2], look: "", line: [] });
    for (const j of all.slice(-mostMessages)) this.message(j);
    this.writeLabels();
    return this.parts;
  }

  private partition(): void {
    for (const zone of this.layout.zones) this.parts.push(s("rect", { ...zone, class: "zone", rx: 14 }));
    for (const wall of this.walls) {
      const { x, y, width, height } = wall;
      const [u, v] = middleOf(wall);
      this.parts.push(s("line", { class: "wall", x1: x, y1: y, x2: x + width, y2: y + height }));
      this.taken.push(grown(wall, 3));
      const length = emsOf("partition") * sizes.small + 12;
      const box = height > 0 ? { x: u - 10, y: y + height - length, width: 20, height: length } : { x: u - length / 2, y: v - 10, width: length, height: 20 };
      const [left, top] = middleOf(box);
      this.taken.push(box);
      this.parts.push(s("rect", box), s("text", { class: "fault", "text-anchor": "middle", y: 5, transform: `translate(${left},${top}) rotate(${height > 0 ? -90 : 0})` }, "partition"));
    }
  }

  // failedLinks draws the cuts that no wall shows.
  private failedLinks(): void {
    const { wall, sides } = this.layout;
    const { run } = this.model;
    const walled = (a: number, b: number) => sides.has(a) && sides.has(b) && sides.get(a) !== sides.get(b);
    const cuts = (wall?.cuts ?? []).map((c) => ({ from: run.number(c.from), to: run.number(c.to), sign: c.one_way ? "→" : "–" }));
    const drawn = (wall?.sides ?? []).map((side) => side.filter((node) => this.layout.boxes.has(node)));
    drawn.forEach((side, i) => {
      for (const to of drawn.slice(i + 1).flat()) cuts.push(...side.filter((from) => !walled(from, to)).map((from) => ({ from, to, sign: "–" })));
    });
    for (const { from, to, sign } of cuts) {
      if (!this.joins(from, to)) continue;
      const route = this.layout.route(from, to);
      this.parts.push(s("path", { class: "failed", d: trail(route, 1) }));
      this.labels.push({ texts: [`${run.name(from)}${sign}${run.name(to)} cut`], at: route(0.5), look: "fault", line: pointsOf(route, 1) });
    }
  }

  private joins(from = 0, to = 0): boolean { return this.layout.boxes.has(from) && this.layout.boxes.has(to); }

  // messages lists those to draw, oldest first.
  private messages(): number[] {
    const { record, cursor } = this.model.view;
    const all = this.model.run.messages;
    const { scale, unit } = this.pace;
    const lostSince = scale.time(scale.position(cursor) - lingers * unit);
    const first = after(all.from, lostSince - long - 1);
    const candidates = [...all.slow.filter((j) => j < first)];
    for (let j = first; (all.record[j] ?? Infinity) <= record; j++) candidates.push(j);
    const { node, peer } = this.model.run.col;
    const wanted = candidates.filter((j) => !(this.hidesHeartbeats && this.isHeartbeat(j)));
    const drawn = wanted.filter((j) => this.joins(node[all.record[j] as number], peer[all.record[j] as number]));
    return drawn.filter((j) => !all.end[j] || (all.end[j] as number) > record || ((all.lost[j] || all.from[j] === all.to[j]) && (all.to[j] as number) >= lostSince));
  }

  // received draws the message that has caused the caption's event, in that instant, and those of its type that have arrived with it.
  // Other heartbeats would only hide the one in question.
  private received(): void {
    const { run, view, caption: { from } } = this.model;
    if (run.kindOf(from) !== "deliver" || run.time(from) !== view.cursor) return;
    const records = [from];
    for (let r = view.record; r > 0 && run.time(r) === view.cursor && records.length < mostMessages; r--) {
      if (r !== from && run.kindOf(r) === "deliver" && run.type(r) === run.type(from)) records.push(r);
    }
    for (const r of records) {
      const j = run.messages.end.indexOf(r);
      if (j < 0 || run.messages.from[j] === view.cursor || !this.joins(run.col.node[r], run.col.peer[r])) continue;
      if (r === from || !this.isHeartbeat(j)) this.message(j, "received");
    }
  }

  private isHeartbeat(j: number): boolean { return heartbeat.test(this.model.run.label(this.model.run.messages.record[j] as number)); }

  private message(j: number, look = "message"): void {
    const { run, view } = this.model;
    const { scale, unit } = this.pace;
    const all = run.messages;
    const send = all.record[j] as number;
    const [from, to] = [run.col.node[send] as number, run.col.peer[send] as number];
    const route = this.layout.route(from, to);
    const fate = all.lost[j] as number;
    const start = scale.position(all.from[j] as number);
    // Some messages are dropped or delivered as they are sent. They are drawn on their way all the same.
    const duration = all.from[j] === all.to[j] ? unit / 2 : scale.position(all.to[j] as number) - start;
    const progress = clamp((scale.position(view.cursor) - start) / duration, 0.12, 1);
    const share = progress * (fate ? this.reach(route, fate) : 0.95);
    const lost = fate > 0 && (all.end[j] as number) <= view.record && (progress === 1 || run.doc.fates[fate] === "lost"); // a drop shows at once
    const [x, y] = route(share);
    const [x0, y0] = route(share - 0.01);
    const angle = lost ? 0 : (Math.atan2(y - y0, x - x0) * 180) / Math.PI;
    const label = run.label(send);
    const ends = `${run.name(from)} → ${run.name(to)}`;
    this.parts.push(s("g", { class: lost ? "message lost" : `${look} ${this.model.hue(from, label)}`, "data-record": send },
      s("title", {}, `${ends} ${label}` + (fate ? ` (${run.fate(fate)})` : "")),
      s("path", { class: "trail", d: trail(route, share) }),
      s("path", { class: "marker", d: lost ? "M-6,-6L6,6M6,-6L-6,6" : "M9,0L-8,-8L-4,0L-8,8Z", transform: `translate(${x},${y}) rotate(${angle})` })));
    this.taken.push({ x: x - 8, y: y - 8, width: 16, height: 16 });
    const type = methodOf(label) ?? label.split(/[ (]/, 1)[0] ?? "";
    const loss = { cut: "lost", lost: "dropped", down: "lost: node down" }[run.doc.fates[fate] ?? ""] ?? run.fate(fate);
    const texts = lost ? [`${type} ${loss}`, loss] : refusal(run.said(send)) ?? (label.length <= 36 ? [label, type] : [type]);
    this.labels.push({ texts, at: [x, y], look: lost ? "fault" : "", line: pointsOf(route, share) });
  }

  // reach is the share of its route at which a lost message ends: at a receiver that is down, at a wall, or halfway.
  private reach(route: Route, fate: number): number {
    const name = this.model.run.doc.fates[fate];
    if (name === "down") return 0.94;
    const walls = name === "cut" ? this.walls.map((wall) => grown(wall, 14)) : [];
    for (let share = 0; share < 1 && walls.length > 0; share += 0.005) {
      if (walls.some((wall) => contains(wall, route(share)))) return share;
    }
    return 0.5;
  }

  // writeLabels writes each text once, beside one of the things that it names, where it covers nothing else
  // and is no nearer to a line that it does not name.
  private writeLabels(): void {
    const area = { x: 0, y: 0, width: this.layout.width, height: this.layout.height };
    const free = (b: Box) => contains(area, [b.x, b.y]) && contains(area, [b.x + b.width, b.y + b.height]) && !this.taken.some((t) => meet(t, b));
    const written = new Set<string>();
    for (const { texts, at, look, line } of this.labels) {
      for (const text of texts) {
        if (written.has(text.toLowerCase())) break;
        const width = emsOf(text) * sizes.small + 8;
        const others = this.labels.filter((other) => !other.texts.includes(text));
        const isBeside = (b: Box) => {
          const own = Math.max(clearance, distance(b, [at, ...line]));
          return line.length === 0 || others.every((other) => distance(b, other.line) > own);
        };
        const anchors = [at, ...line.filter((_, i) => i % 4 === 0 && i > 0).reverse()];
        const box = anchors.flatMap((p) => spotsAround(p, width)).find((b) => free(b) && isBeside(b));
        if (!box) continue;
        this.taken.push(box);
        for (const same of [text, texts[0] as string]) written.add(same.toLowerCase());
        this.parts.push(s("rect", { ...box, rx: 4 }), s("text", { class: look, x: box.x + 4, y: box.y + 14 }, text));
        break;
      }
    }
  }
}

// refusal has the labels of a reply that says no. Its type alone would read like a success.
function refusal(said: string): string[] | undefined {
  if (said === "refused, no leader known") return ["Refused: no leader", "Refused"];
  if (/^refused\b/.test(said)) return said.length <= 36 ? [said.replace(/^refused(,?)/, (_, comma) => (comma ? "Refused:" : "Refused")), "Refused"] : ["Refused"];
  return /^no vote\b/.test(said) ? ["Vote refused", "Refused"] : undefined;
}

// spotsAround are the places for a label of a width beside a point, the nearest first.
function spotsAround([x, y]: Point, width: number): Box[] {
  return [10, 24].flatMap((far) => [-9, -4, -14, far, -18 - far].flatMap((down) => [far, -far - width, -width / 2].map((right) => ({ x: x + right, y: y + down, width, height: 18 }))));
}

// distance is from a box to the nearest of some points.
function distance(b: Box, points: Point[]): number {
  return Math.min(...points.map(([x, y]) => Math.hypot(x - clamp(x, b.x, b.x + b.width), y - clamp(y, b.y, b.y + b.height))));
}

// pointsOf are those of a route up to a share.
function pointsOf(route: Route, share: number): Point[] {
  const pieces = 16;
  return Array.from({ length: pieces + 1 }, (_, i) => route((share * i) / pieces));
}

// trail is a route up to a share, as a path.
function trail(route: Route, share: number): string {
  return "M" + pointsOf(route, share).map((p) => p.map((n) => Math.round(n * 2) / 2)).join("L");
}
