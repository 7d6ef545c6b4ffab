// Messages on the tracks: hairlines from far away, labelled arrows near by. One that did not
// arrive ends at the wall, or just before its receiver, with a cross.

import { after } from "./dom";
import { along, type Line, type Spot } from "./labels";
import { long, type Run } from "./run";
import { methodOf, packetOf } from "./packets";
import { type Tracks } from "./tracks";
import { type View } from "./view";

const manyLines = 7000; // more are drawn as crosses only
const arrowRoom = 9; // px of width for each message, from which they are arrows
const labelRoom = 30; // likewise, from which it is clear whose label lies beside a line

// inWindow are the messages that are under way in the window, and belong to the identifier if one is chosen.
export function inWindow({ run, from, to, about }: View): number[] {
  const { messages } = run;
  const [a, b] = [after(messages.from, from - long), after(messages.from, to)];
  const out = [...messages.slow.filter((j) => j < a)];
  for (let j = a; j < b; j++) out.push(j);
  return out.filter((j) => (messages.to[j] as number) >= from && (!about || about.has(messages.record[j] as number)));
}

// drawMessages draws the lines below the machines' tracks, and returns what draws the rest
// above them.
export function drawMessages(t: Tracks): () => void {
  const { g, ink } = t;
  const { lost } = t.view.run.messages;
  const shown = inWindow(t.view);
  const n = shown.length;
  const losses = shown.filter((j) => lost[j]);
  const arrows = new Map(n * arrowRoom < t.width ? shown.map((j) => [j, lineOf(t, j)]) : []);
  t.labels.lines.push(...arrows.values());
  for (const [, y0, x, y] of arrows.values()) t.labels.reserve(x, y - 2 * Math.sign(y - y0), 5); // its head or cross
  if (arrows.size > 0) stroke(g, [...arrows.values()], ink.soft, 1.25, n > 40 ? 0.55 : 0.9);
  else if (n <= manyLines) {
    const alpha = n > 1500 ? 0.22 : n > 400 ? 0.4 : 0.7;
    stroke(g, shown.filter((j) => !lost[j]).map((j) => lineOf(t, j)), ink.faint, 1, alpha);
    if (n < 3000) stroke(g, losses.map((j) => lineOf(t, j)), ink.soft, 1, alpha);
  }
  return () => {
    const every = Math.ceil(losses.length / 1500);
    const [r, width] = arrows.size > 0 ? [4, 1.75] : [2.5, 1];
    const ends = losses.filter((_, i) => i % every === 0).map((j) => lineOf(t, j));
    stroke(g, ends.flatMap(([, , x, y]): Line[] => [[x - r, y - r, x + r, y + r], [x + r, y - r, x - r, y + r]]), ink.ink, width, 0.75);
    for (const [j, line] of arrows) if (!lost[j]) head(g, line, ink.soft);
    strong(t);
    words(t, arrows);
  };
}

// lineOf is where a message's line begins and ends: at the edges of what lies on the two tracks.
export function lineOf(t: Tracks, j: number): Line {
  const { run } = t.view;
  const { y, walls, height, thick } = t.lanes;
  const [send, from, to] = [run.messages.record[j] as number, run.messages.from[j] as number, run.messages.to[j] as number];
  const [sender, receiver] = [run.col.node[send] as number, run.col.peer[send] as number];
  const [x, y0, y1] = [t.x(from), y[sender] as number, y[receiver] as number];
  const down = Math.sign(y1 - y0);
  const edge = (node: number, at: number) => down * (!run.serves(node) || run.scene(node, at)?.leads ? thick / 2 : 2);
  if (!run.messages.lost[j]) return [x, y0 + edge(sender, from), t.x(to), y1 - edge(receiver, to)];
  const wall = walls.filter((w) => (w - y0) * (w - y1) < 0).at(down > 0 ? -1 : 0);
  return [x, y0 + edge(sender, from), x, wall === undefined ? y1 - down * Math.min(20, height / 2) : wall - down * 5];
}

// stroke draws lines all at once, as each stroke costs time.
function stroke(g: CanvasRenderingContext2D, lines: Line[], colour: string, width: number, alpha = 1): void {
  g.strokeStyle = colour;
  g.lineWidth = width;
  g.globalAlpha = alpha;
  g.beginPath();
  for (const [x0, y0, x1, y1] of lines) {
    g.moveTo(x0, y0);
    g.lineTo(x1, y1);
  }
  g.stroke();
  g.globalAlpha = 1;
}

function head(g: CanvasRenderingContext2D, [x0, y0, x, y]: Line, colour: string): void {
  const back = Math.atan2(y0 - y, x0 - x);
  g.fillStyle = colour;
  g.beginPath();
  g.moveTo(x, y);
  for (const angle of [back - 0.4, back + 0.4]) g.lineTo(x + 9 * Math.cos(angle), y + 9 * Math.sin(angle));
  g.fill();
}

// strong draws the messages of the selected step.
function strong(t: Tracks): void {
  const { record, lost } = t.view.run.messages;
  const colour = t.view.story?.steps[t.view.step]?.impossible ? t.ink.bad : t.ink.ink;
  for (const send of t.chosen()) {
    const j = after(record, send) - 1;
    if (record[j] !== send) continue;
    stroke(t.g, [lineOf(t, j)], colour, 2.2);
    if (!lost[j]) head(t.g, lineOf(t, j), colour);
  }
}

// words labels the arrows, those of the summary first. Where a label finds no room, a shorter one may.
function words(t: Tracks, arrows: Map<number, Line>): void {
  const { run, story } = t.view;
  const { record, lost } = run.messages;
  const told = new Set(story?.steps.flatMap((step) => [step.record, ...path(run, step.record)]));
  const rank = (j: number) => Number(told.has(record[j] as number));
  for (const [j, line] of [...arrows].sort(([a], [b]) => rank(b) - rank(a))) {
    const label = run.label(record[j] as number);
    const texts = [label.length > 44 ? label.slice(0, 43) + "…" : label, ...beginnings(label, Boolean(packetOf(run, record[j] as number)?.text))];
    if (lost[j]) texts.unshift(`✗ ${run.fate(lost[j])}: ${texts[0]}`);
    const spots = spotsOn(line).filter((spot) => !spot.side || rank(j) || arrows.size * labelRoom < t.width);
    texts.some((text) => t.labels.near(text, spots, { colour: t.ink.ink, behind: t.ink.card }, line));
  }
}

// beginnings are the first word of a label, and for a readable packet before that the first two: POST /charge, but not 404 Not.
function beginnings(label: string, packet: boolean): string[] {
  if (!packet) return label.split(/[ (]/, 1);
  const method = methodOf(label);
  if (method) return [method];
  const counts = label.startsWith("[") ? [] : /^\d+ (?!OK)/.test(label) ? [1] : [2, 1];
  return counts.map((n) => label.split(" ", n).join(" ").replace(/[:;,]$/, "")).filter((text) => text.length < 44);
}

// spotsOn are those on a line, if it is long enough to stay visible, and then those beside it; each from the middle outwards.
function spotsOn(line: Line): Spot[] {
  const [middle, reach] = [(line[1] + line[3]) / 2, Math.abs(line[3] - line[1]) / 2];
  const ys = [middle];
  for (let d = 7; d < reach - 8; d += 7) ys.push(middle - d, middle + d);
  const clear = Math.abs(along(line, middle + 7) - along(line, middle)) + 1;
  return [
    ...ys.filter((y) => Math.abs(y - middle) < reach - 18).map((y) => ({ x: along(line, y), y })),
    ...ys.flatMap((y) => ([1, -1] as const).map((side) => ({ x: along(line, y) + side * clear, y, side }))),
  ];
}

// path lists the sends that led from a question to its answer, or the one behind a step.
export function path(run: Run, record: number): number[] {
  const { kind, cause } = run.col;
  const [deliver, invoke, answer] = [run.kind("deliver"), run.kind("invoke"), run.kind("return")];
  const out: number[] = [];
  let step = kind[record] === answer ? (cause[record] as number) : record;
  const begun = kind[record] === answer ? (run.operations.find((op) => op.ended === record)?.begun ?? 0) : record - 1;
  for (let hops = 0; hops < 12 && kind[step] === deliver; hops++) {
    const send = cause[step] as number;
    if (send < begun && kind[record] === answer) break;
    out.push(send);
    if (kind[record] !== answer || kind[send] === invoke) break;
    step = cause[send] as number;
  }
  return out;
}
