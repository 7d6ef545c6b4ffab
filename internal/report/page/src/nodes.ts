// What lies on the track of a node: a server's roles, a client's operations, and the outages of both.

import { lasting } from "./dom";
import { type Spot } from "./labels";
import { hasError, pauseWord, type Operation, type Scene } from "./run";
import { type Tracks } from "./tracks";

const shortestOutage = 14; // px
const fewOperations = 40; // as many may be labelled outside their bars

// visible are the scenes of a node that the window shows. Those narrower than a pixel are drawn as one.
function* visible(t: Tracks, node: number): Generator<[Scene, number, number]> {
  const { from, to } = t.view;
  const all = t.view.run.scenes[node] ?? [];
  let last = -1;
  let i = 0;
  for (let hi = all.length; i < hi; ) {
    const mid = (i + hi) >> 1;
    if ((all[mid] as Scene).to < from) i = mid + 1;
    else hi = mid;
  }
  for (; i < all.length; i++) {
    const scene = all[i] as Scene;
    if (scene.from > to) return;
    const [a, b] = [Math.max(t.gutter - 2, t.x(scene.from)), Math.min(t.width + 2, t.x(scene.to))];
    if (b - last < 0.7) continue;
    last = b;
    yield [scene, a, b];
  }
}

export function drawScenes(t: Tracks, node: number): void {
  const { g, ink, labels } = t;
  const { thick, height } = t.lanes;
  const y = t.lanes.y[node] as number;
  for (const [s, a, b] of visible(t, node)) {
    if (s.down) continue;
    const server = t.view.run.serves(node);
    const holds = !server && s.lock !== "";
    if (s.paused && !holds) labels.inside("‖ " + pauseWord(s), a, b, y - thick / 2 - 7, { colour: ink.soft, weight: 600 });
    if (server) drawRole(t, node, s, a, b);
    if (holds) {
      g.fillStyle = ink.lock;
      g.fillRect(a, y + thick / 2 + 1, Math.max(1, b - a), 5);
      labels.bars.push({ left: a, right: b, top: y, bottom: y + thick / 2 + 6 });
      if (height >= 30) labels.cut(`holds ${s.lock}${s.paused ? ", " + pauseWord(s) : ""}`, a - 4, b, y - thick / 2 - 6, { colour: ink.lock, weight: 650 });
    }
    g.fillStyle = ink.card;
    if (s.paused) for (let x = a + 3; x < b; x += 8) g.fillRect(x, y - thick / 2 - 1, 4, thick + 2);
  }
}

function drawRole(t: Tracks, node: number, s: Scene, a: number, b: number): void {
  const { g, ink, labels } = t;
  const { run } = t.view;
  const y = t.lanes.y[node] as number;
  const hue = run.hue(s.leads ? node : s.leader);
  const thick = s.leads || s.stands ? t.lanes.thick : hue ? 5 : 3;
  const soft = { colour: ink.soft, weight: 600 };
  labels.bars.push({ left: a, right: b, top: y - thick / 2 - 1, bottom: y + thick / 2 + 1 });
  g.fillStyle = ink.leader[hue] as string;
  if (s.leads) {
    g.beginPath();
    g.roundRect(a, y - thick / 2, Math.max(1, b - a), thick, 4);
    g.fill();
    const style = { colour: ink.onLeader[hue] as string, behind: ink.leader[hue] as string, size: 12, weight: 650 };
    [`★ ${run.name(node)} believes it is the ${s.role}`, "★ " + run.name(node)].some((text) => labels.inside(text, a, b, y, style));
  } else if (s.stands) {
    g.strokeStyle = ink.soft;
    g.lineWidth = 1.5;
    g.strokeRect(a, y - thick / 2 + 1, Math.max(1, b - a), thick - 2);
    ["? candidate", "?"].some((text) => labels.inside(text, a, b, y, soft));
  } else {
    g.fillRect(a, y - thick / 2, b - a, thick);
    const text = hue ? "follows " + run.name(s.leader) : s.role;
    if (text && b - a > 76 && t.lanes.height >= 30) labels.cut(text, a - 3, b, y - 10, soft);
  }
}

// placeOutages takes the room for a gap and a label, however short an outage is. It returns what draws the gaps.
export function placeOutages(t: Tracks): () => void {
  const { g, ink, labels } = t;
  const { run, from, to } = t.view;
  const gaps = run.outages.filter((o) => (o.to ?? run.end) >= from && o.from <= to).map((o) => {
    const [a, y] = [Math.max(t.gutter - 9, t.x(o.from)), t.lanes.y[o.node] as number];
    const b = Math.max(a + shortestOutage, Math.min(t.width, t.x(o.to ?? run.end)));
    const spots = around(t, a, b, y);
    const texts = o.to === undefined ? [o.kind] : [`${o.kind}, down ${lasting(o.to - o.from)}`, o.kind];
    const style = { colour: ink.bad, behind: ink.card, weight: 650 };
    labels.reserve(a + shortestOutage / 2, y, shortestOutage / 2);
    const placed = texts.some((text) => labels.inside(text, a, b, y, style) || labels.near(text, spots, style));
    if (!placed) labels.inside(o.kind, a, a + 80, y, style); // on the track, whatever it crosses
    return [a, b, y] as const;
  });
  return () => {
    for (const [a, b, y] of gaps) {
      g.fillStyle = ink.card;
      g.fillRect(a, y - 3, shortestOutage, 6);
      g.fillStyle = ink.bad;
      g.fillRect(a - 1.5, y - 8, 3, 16);
      for (let x = a + 4; x < b - 2; x += 5) g.fillRect(x, y - 0.75, 1.5, 1.5);
    }
  };
}

// around are the spots below and above a stretch of a track.
function around(t: Tracks, a: number, b: number, middle: number): Spot[] {
  const off = t.lanes.thick / 2 + 8;
  return [middle + off, middle - off].flatMap((y): Spot[] => [
    { x: (a + b) / 2, y }, { x: Math.max(a, t.gutter), y, side: 1 }, { x: Math.min(b - 14, t.width), y, side: -1 },
  ]);
}

interface Bar { op: Operation; a: number; b: number; y: number }

// drawOperations returns what labels them.
export function drawOperations(t: Tracks): () => void {
  const clients = t.lanes.order.filter((node) => !t.view.run.isServer(node)).map((node) => drawClient(t, node));
  const outside = t.lanes.height >= (t.labels.lines.length > 0 ? 40 : 50) && clients.flat().length <= fewOperations;
  const style = { colour: t.ink.ink, size: 11.5 };
  const label = ({ op, a, b, y }: Bar, bars: Bar[]) => {
    if (!outside && b - a < 40) return;
    const text = (op.heard || op.asked + " → no response").replace(/^\S+ /, "").replace(" -> ", " → ")
      .replace(/(?<= → (unknown|failed) \()\w+ "http[^"]*": /, ""); // net/http's errors begin with the request
    if (t.labels.inside(text, a - 2, b, y, style)) return;
    const alike = hasError(op) ? bars.filter((other) => hasError(other.op)) : bars; // the label must not be taken for theirs
    const i = alike.findIndex((other) => other.op === op);
    const limits = { from: alike[i - 1]?.b ?? 0, to: alike[i + 1]?.a ?? Infinity };
    const spots = around(t, a, b, y).map((spot) => ({ ...spot, ...limits }));
    if (!outside || !t.labels.near(text, spots, { ...style, behind: t.ink.card })) t.labels.cut(text, a - 2, b, y, style);
  };
  return () => clients.forEach((bars) => bars.forEach((bar) => label(bar, bars)));
}

// drawClient returns the bars that are high enough for a label.
function drawClient(t: Tracks, node: number): Bar[] {
  const { g, ink } = t;
  const { run, from, to } = t.view;
  const rows = run.operations.reduce((n, op) => (op.client === node ? Math.max(n, op.row + 1) : n), 1);
  const high = Math.min(t.lanes.thick, (t.lanes.height * 0.8) / rows);
  const last: number[] = []; // by row
  const bars: Bar[] = [];
  for (const op of run.operations) {
    if (op.client !== node || op.to < from || op.from > to) continue;
    const [a, b] = [Math.max(t.gutter - 4, t.x(op.from)), Math.min(t.width + 4, t.x(op.to))];
    if (b - (last[op.row] ?? -1) < 0.7) continue;
    last[op.row] = b;
    const y = (t.lanes.y[node] as number) + (op.row - (rows - 1) / 2) * high;
    const hue = run.hue(op.by) || run.hue(run.scene(op.by, op.to)?.leader ?? 0);
    g.globalAlpha = op.ended ? 0.42 : 1;
    g.fillStyle = op.ended ? (ink.leader[hue] as string) : ink.line;
    g.fillRect(a, y - high / 2, Math.max(1, b - a - 0.5), high);
    g.globalAlpha = 1;
    g.fillStyle = ink.found;
    if (hasError(op)) g.fillRect(a, y + high / 2 - 2, Math.max(2, b - a - 0.5), 3);
    t.labels.bars.push({ left: a, right: b, top: y - high / 2, bottom: y + high / 2 });
    bars.push({ op, a, b, y });
  }
  return rows > 1 && high < 11 ? [] : bars;
}
