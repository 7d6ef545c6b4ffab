// The network between the nodes: partitions, and either the messages of a step or those that are under way.
import { methodOf } from "../packets";
import { after, clamp, s } from "../dom";
import { long } from "../run";
import { type Scale } from "../scale";
import { type Diagram, heartbeat } from "./diagram";
import { type Box, contains, grown, type Layout, middleOf, type Point, type Route, wallsOf } from "./layout";
import { type Model } from "./model";
import { lengthOf, pointsOf } from "./route";
import { type Tag, Tags } from "./tags";
import { timerName } from "./tiles";
import { emsOf, textAt } from "./type";

// Pace is the scale on which the player runs. Its unit is a message's usual time in flight, in µs.
export interface Pace { scale: Scale; unit: number }

// Arrow is a message up to a share of its route. A lost one says why.
interface Arrow { send: number; route: Route; share: number; look: string; fate: number; loss?: string | undefined }

const mostMessages = 160;
const lingers = 1.5; // units for which a loss stays visible
const shortest = 34; // px of an arrow, so that it has a shaft
const longestLabel = 44; // characters
const mostRepeats = 4; // arrows that may each have the same label
const verbs: Record<string, string> = { crash: "crashes", halt: "stops", pause: "is paused", resume: "resumes", clock: "clock changes", wipe: "disk is wiped" };

export class Network {
  height: number; // with the labels that stand below the layout
  private readonly parts: SVGElement[] = [];
  private readonly taken: Box[];
  private readonly walls: Box[];
  private readonly lines: Point[][] = [];
  private readonly tags = new Map<string, Tag & { ends: [string, string][] }>(); // by their longest text

  constructor(private readonly model: Model, private readonly layout: Layout, private readonly pace: Pace, private readonly size: number) {
    this.taken = [...layout.boxes.values()].map((box) => grown(box, 3));
    this.walls = wallsOf(layout);
    this.height = layout.height;
  }

  draw(traffic: boolean): SVGElement[] {
    const { diagram } = this.model;
    this.partition();
    this.failedLinks();
    if (!diagram) {
      this.received();
      for (const j of this.messages().slice(-mostMessages)) this.label(this.underWay(j, "message"));
    } else {
      const own = new Set([...diagram.causes, ...diagram.effects]);
      const others = traffic ? this.messages().filter((j) => !own.has(this.model.run.messages.record[j] as number)) : [];
      for (const j of others.slice(-mostMessages)) this.arrow(this.underWay(j, "message faint"));
      this.marks(diagram);
      this.exchange(diagram);
    }
    this.writeTags();
    return this.parts;
  }

  private partition(): void {
    const healed = this.model.diagram?.healed;
    const [text, look] = healed ? ["partition is over", "healed"] : ["partition", "fault"];
    if (!healed) for (const zone of this.layout.zones) this.parts.push(s("rect", { ...zone, class: "zone", rx: 14 }));
    for (const wall of this.walls) {
      const { x, y, width, height } = wall;
      const [u, v] = middleOf(wall);
      this.parts.push(s("line", { class: healed ? "healed" : "wall", x1: x, y1: y, x2: x + width, y2: y + height }));
      const length = emsOf(text) * this.size + 12;
      const box = height > 0 ? { x: u - 10, y: y + height - length, width: 20, height: length } : { x: u - length / 2, y: v - 10, width: length, height: 20 };
      const name = textAt(text, 0, 5, this.size, look + " middle");
      name.setAttribute("transform", `translate(${middleOf(box)}) rotate(${height > 0 ? -90 : 0})`);
      this.taken.push(grown(wall, 3), box);
      this.parts.push(s("rect", box), name);
    }
  }

  // failedLinks draws the cuts that no wall shows.
  private failedLinks(): void {
    const { wall, sides } = this.layout;
    const { run, diagram } = this.model;
    const walled = (a: number, b: number) => sides.has(a) && sides.has(b) && sides.get(a) !== sides.get(b);
    const cuts = (wall?.cuts ?? []).map((c) => ({ from: run.number(c.from), to: run.number(c.to), sign: c.one_way ? "→" : "–" }));
    const drawn = (wall?.sides ?? []).map((side) => side.filter((node) => this.layout.boxes.has(node)));
    drawn.forEach((side, i) => {
      for (const to of drawn.slice(i + 1).flat()) cuts.push(...side.filter((from) => !walled(from, to)).map((from) => ({ from, to, sign: "–" })));
    });
    for (const { from, to, sign } of cuts.filter((cut) => this.joins(cut.from, cut.to))) {
      const line = pointsOf(this.layout.route(from, to));
      const text = `${run.name(from)}${sign}${run.name(to)} ${diagram?.healed ? "repaired" : "cut"}`;
      this.parts.push(s("path", { class: diagram?.healed ? "healed" : "failed", d: pathOf(line) }));
      this.lines.push(line);
      this.tags.set(text, { texts: [text], look: diagram?.healed ? "healed" : "fault", lines: [line], ends: [] });
    }
  }

  private joins(from = 0, to = 0): boolean { return this.layout.boxes.has(from) && this.layout.boxes.has(to); }

  // marks frames the nodes of a step, and says what happens to them.
  private marks({ step, acting, named, happenings }: Diagram): void {
    const { run, view } = this.model;
    for (const [node, box] of this.layout.boxes) {
      if (acting.has(node) || named.has(node)) this.parts.push(s("rect", { ...grown(box, 3.5), rx: 9, class: acting.has(node) ? "halo acts" : "halo" }));
    }
    for (const r of happenings) {
      const kind = run.kindOf(r);
      const timer = timerName({ name: run.type(r) });
      const boot = this.model.disks.latest(r, run.col.node[r] as number) ? "restarts" : "starts";
      if (timer !== "wake") this.tagNode(run.col.node[r] as number, kind === "timer" ? `${timer} timer fires` : (verbs[kind] ?? boot), "event"); // a client wakes to do anything
    }
    const culprit = [run.col.node[step.record] as number, ...acting, ...named].find((node) => this.layout.boxes.has(node));
    if (step.impossible && culprit) this.tagNode(culprit, `violates ${view.story?.property}`, "violation");
  }

  private tagNode(node: number, words: string, look: string): void {
    const box = this.layout.boxes.get(node);
    if (!box) return;
    const { x, y, width, height } = box;
    const corners: Point[] = [[x, y], [x + width, y], [x + width, y + height], [x, y + height], [x, y]];
    const edges = corners.slice(1).map(([u, v], i) => {
      const [p, q] = corners[i] as Point;
      return pointsOf((t) => [p + t * (u - p), q + t * (v - q)], 1, 10);
    });
    const text = `${this.model.run.name(node)}${look === "event" && words.endsWith("fires") ? "'s" : ""} ${words}`;
    const said = look === "violation" ? "✗ " + words : text;
    this.tags.set(said, { texts: [said], look, lines: edges, apart: said, ends: [] });
  }

  // exchange draws each message of a step whole. The messages that the step is named after are bold, and numbers give the order.
  private exchange({ step, causes, effects }: Diagram): void {
    const { run } = this.model;
    const drawn = (sends: number[]) => sends.filter((r) => this.joins(run.col.node[r], run.col.peer[r])).slice(0, mostMessages);
    const [before, then] = [drawn(causes), drawn(effects)];
    const receives = before.length > 0 && !["send", "invoke"].includes(run.kindOf(step.record));
    const numbered = before.length > 0 && then.length > 0;
    for (const send of before) this.label(this.whole(send, receives || then.length === 0), numbered ? "1. " : "");
    for (const send of then) this.label(this.whole(send, !receives), numbered ? "2. " : "");
  }

  private whole(send: number, bold: boolean): Arrow {
    const { run } = this.model;
    const route = this.route(send);
    const j = after(run.messages.record, send) - 1;
    const fate = run.messages.record[j] === send ? (run.messages.lost[j] as number) : 0;
    const loss = run.kindOf(send) === "unsent" ? "never sent" : fate ? this.lossOf(fate) : undefined;
    return { send, route, fate, loss, share: loss ? this.reach(route, fate) : 1, look: bold ? "message whole bold" : "message whole" };
  }

  // messages lists those that are under way or were just lost, oldest first.
  private messages(): number[] {
    const { record, cursor } = this.model.view;
    const all = this.model.run.messages;
    const { scale, unit } = this.pace;
    const lostSince = scale.time(scale.position(cursor) - lingers * unit);
    const first = after(all.from, lostSince - long - 1);
    const candidates = [...all.slow.filter((j) => j < first)];
    for (let j = first; (all.record[j] ?? Infinity) <= record; j++) candidates.push(j);
    const { node, peer } = this.model.run.col;
    const drawn = candidates.filter((j) => this.joins(node[all.record[j] as number], peer[all.record[j] as number]));
    const shown = drawn.filter((j) => !all.end[j] || (all.end[j] as number) > record || ((all.lost[j] || all.from[j] === all.to[j]) && (all.to[j] as number) >= lostSince));
    const more = `${shown.length - mostMessages} more messages`;
    if (shown.length > mostMessages) this.tags.set(more, { texts: [more], look: "", lines: [], apart: more, ends: [] });
    return shown;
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
      if (r === from || !heartbeat.test(run.label(r))) this.label(this.underWay(j, "received bold"));
    }
  }

  private route(send: number): Route { return this.layout.route(this.model.run.col.node[send] as number, this.model.run.col.peer[send] as number); }

  // underWay is a message as far as it has come at the cursor.
  private underWay(j: number, look: string): Arrow {
    const { run, view } = this.model;
    const { scale, unit } = this.pace;
    const all = run.messages;
    const send = all.record[j] as number;
    const route = this.route(send);
    const fate = all.lost[j] as number;
    const start = scale.position(all.from[j] as number);
    // Some messages are dropped or delivered as they are sent. They are drawn on their way all the same.
    const duration = all.from[j] === all.to[j] ? unit / 2 : scale.position(all.to[j] as number) - start;
    const progress = clamp((scale.position(view.cursor) - start) / duration, 0, 1);
    const end = fate ? this.reach(route, fate) : 1;
    const least = Math.min(end, shortest / lengthOf(pointsOf(route, 1, 8)));
    const lost = fate > 0 && (all.end[j] as number) <= view.record && (progress === 1 || run.doc.fates[fate] === "lost"); // a drop shows at once
    return { send, route, fate, look, share: least + progress * (end - least), loss: lost ? this.lossOf(fate) : undefined };
  }

  private lossOf(fate: number): string {
    const { run } = this.model;
    return { cut: "lost", lost: "dropped", down: "lost: node down" }[run.doc.fates[fate] ?? ""] ?? run.fate(fate);
  }

  // reach is the share of its route at which a lost message ends: before a receiver that is down, at a wall, or halfway.
  private reach(route: Route, fate: number): number {
    const name = this.model.run.doc.fates[fate];
    const length = lengthOf(pointsOf(route));
    const last = 1 - 9 / length;
    if (name === "down") return last;
    const walls = name === "cut" ? this.walls.map((wall) => grown(wall, 8)) : [];
    let share = walls.length > 0 ? 0 : 1;
    while (share < 1 && !walls.some((wall) => contains(wall, route(share)))) share += 0.005;
    return clamp(share < 1 ? share : 0.5, shortest / length, last);
  }

  // arrow draws one, and returns its line.
  private arrow({ send, route, share, look, fate, loss }: Arrow): Point[] {
    const { run } = this.model;
    const [from, to] = [run.col.node[send] as number, run.col.peer[send] as number];
    const line = pointsOf(route, share);
    const [x, y] = line.at(-1) as Point;
    const shaft = line.filter(([u, v], i) => i === 0 || loss || Math.hypot(x - u, y - v) > 7);
    const [u, v] = shaft.at(-1) as Point;
    const angle = Math.atan2(y - v, x - u);
    if (!loss) shaft.push([x - 7 * Math.cos(angle), y - 7 * Math.sin(angle)]);
    const label = run.label(send);
    const hue = loss ? "lost" : refusal(run.said(send)) ? "refusal" : this.model.hue(from, label);
    this.parts.push(s("g", { class: `${look} ${hue}`, "data-record": send },
      s("title", {}, `${run.name(from)} → ${run.name(to)} ${label}` + (fate ? ` (${run.fate(fate)})` : "")),
      s("path", { class: "trail", d: pathOf(shaft) }),
      s("path", { class: "marker", d: loss ? "M-6,-6L6,6M6,-6L-6,6" : "M0,0L-14,-7L-11,0L-14,7Z", transform: `translate(${x},${y}) rotate(${loss ? 0 : (angle * 180) / Math.PI})` })));
    const [left, top] = loss ? [x, y] : [x - 7 * Math.cos(angle), y - 7 * Math.sin(angle)];
    if (!look.includes("faint")) this.taken.push({ x: left - 8, y: top - 8, width: 16, height: 16 });
    return line;
  }

  // label draws an arrow, and asks for its label. Arrows that say the same share one.
  private label(arrow: Arrow, number = ""): void {
    const { run } = this.model;
    const { send, loss, look } = arrow;
    const line = this.arrow(arrow);
    const whole = look.includes("whole");
    const refused = refusal(run.said(send));
    const all = refused ?? wordsOf(run.label(send), whole);
    const brief = all.at(-1) as string;
    const texts = (loss ? [`${brief} ${loss}`, ...(whole ? [] : [loss])] : all).map((text) => number + text);
    const key = texts[0] as string;
    const tag = this.tags.get(key) ?? { texts, look: (loss || refused ? "fault " : "") + look.replace(/message|received/, ""), lines: [], ends: [] };
    this.tags.set(key, tag);
    this.lines.push(line);
    if (whole || tag.lines.length < mostRepeats) tag.lines.push(line);
    if (whole) tag.ends.push([run.name(run.col.node[send] as number), run.name(run.col.peer[send] as number)]);
  }

  // writeTags writes those of a step's messages first, and all of them. Where there is room, it repeats one beside each of its arrows.
  private writeTags(): void {
    const { width, height } = this.layout;
    const writer = new Tags({ x: 0, y: 0, width, height }, this.taken, this.lines, this.size);
    const order = (tag: Tag & { ends: unknown[] }) => (tag.ends.length > 0 ? Number(!tag.look.includes("bold")) : tag.apart ? 2 : 3);
    const repeats = [...this.tags.values()].sort((a, b) => order(a) - order(b)).flatMap((tag) => {
      const { ends, lines } = tag;
      const texts = ends.length > mostRepeats ? tag.texts.map((text) => `${text} (${ends.length}×)`) : tag.texts;
      const [senders, receivers] = [0, 1].map((i) => [...new Set(ends.map((pair) => pair[i]))].join(", "));
      const line = writer.write(ends.length > 0 ? { ...tag, texts: tag.look.includes("bold") ? texts.slice(0, 1) : texts, apart: `${texts[0]} (${senders} → ${receivers})` } : tag);
      return line && ends.length > 1 && ends.length <= mostRepeats ? lines.filter((other) => other !== line).map((other) => ({ ...tag, lines: [other] })) : [];
    });
    for (const tag of repeats) writer.write(tag);
    this.parts.push(...writer.parts);
    this.height = writer.bottom;
  }
}

// wordsOf has the labels of a message, from its whole text down to its type. In a step it keeps the first clause of a long text.
function wordsOf(label: string, whole: boolean): string[] {
  const type = methodOf(label) ?? label.split(/[ (]/, 1)[0] ?? "";
  const clause = label.replace(/, .*/, "");
  const text = label.length <= (whole ? longestLabel : 36) ? label : whole && clause.length <= longestLabel ? clause : type;
  return [...new Set([text, type.slice(0, longestLabel)])];
}

// refusal has the labels of a reply that says no. Its type alone would read like a success.
function refusal(said: string): string[] | undefined {
  if (said === "refused, no leader known") return ["Refused: no leader", "Refused"];
  if (/^refused\b/.test(said)) return said.length <= 36 ? [said.replace(/^refused(,?)/, (_, comma) => (comma ? "Refused:" : "Refused")), "Refused"] : ["Refused"];
  return /^no vote\b/.test(said) ? ["Vote refused"] : undefined;
}

function pathOf(line: Point[]): string { return "M" + line.map((p) => p.map((n) => Math.round(n * 2) / 2)).join("L"); }
