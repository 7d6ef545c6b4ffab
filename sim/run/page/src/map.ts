// The small map of the cluster on a step: servers above, clients below, a wall between sides.
// Nodes on neither side are in a row below the end of the wall.

import { type Cluster, type Cut, type Machine, type Step } from "./data";
import { s } from "./dom";
import { pauseWord, type Run } from "./run";

const gap = 46;
const wallGap = 26;
const serverY = 30;
const clientY = 92;

// Cast is what a map needs to know of its run.
export type Cast = Pick<Run, "number" | "isServer" | "hue" | "scene" | "time">;

type Point = [number, number];

// A server's circle is stretched to hold its name, or the first letters of a long one.
const label = (name: string) => (name.length > 12 ? name.slice(0, 11) + "…" : name);
const stretch = (name: string) => (name.length > 3 ? 4 * label(name).length - 8 : 0);

interface Layout {
  places: Map<string, Point>;
  walls: number[]; // x of each
  wallEnd: number; // y
  width: number;
  height: number;
}

function layOut(cluster: Cluster, run: Cast): Layout {
  const places = new Map<string, Point>();
  const walls: number[] = [];
  const isServer = (name: string) => run.isServer(run.number(name));
  const spread = (row: string[], x: number, width: number, y: number) => row.forEach((name, i) => places.set(name, [x + (width * (i + 0.5)) / row.length, y]));
  const neither = cluster.neither ?? [];
  const sides = cluster.sides.filter((side) => side.length > 0).map((side) => [side.filter(isServer), side.filter((name) => !isServer(name))] as const);
  const step = gap + 2 * Math.max(0, ...cluster.nodes.map((m) => m.name).filter(isServer).map(stretch));
  const widths = sides.map(([servers, clients]) => Math.max(servers.length * step, clients.length * gap));
  const inner = widths.reduce((sum, w) => sum + w + wallGap, -wallGap);
  const width = Math.max(inner, neither.length * step, 172);
  let x = 4 + (width - inner) / 2;
  sides.forEach(([servers, clients], i) => {
    if (i > 0) walls.push(x - wallGap / 2);
    spread(servers, x, widths[i] as number, serverY);
    spread(clients, x, widths[i] as number, clientY);
    x += (widths[i] as number) + wallGap;
  });
  const below = neither.length > 0 && sides.some(([, clients]) => clients.length > 0) ? clientY - serverY : 0;
  spread(neither, 4, width, clientY + below);
  return { places, walls, wallEnd: neither.length > 0 ? 52 + below : 114, width: width + 8, height: 116 + below };
}

export function drawMap({ map: cluster, text, record, impossible = false }: Step, run: Cast): SVGElement {
  const { places, walls, wallEnd, width, height } = layOut(cluster, run);
  const svg = s("svg", { viewBox: `0 0 ${width} ${height}`, "aria-hidden": "true", class: "map" });
  for (const at of walls) svg.append(s("line", { x1: at, x2: at, y1: 2, y2: wallEnd, class: "wall" }));
  for (const cut of cluster.cuts ?? []) {
    const [from, to] = [places.get(cut.from), places.get(cut.to)];
    if (from && to) svg.append(drawCut(cut, from, to));
  }
  const arrow = cluster.arrow;
  for (const machine of cluster.nodes) {
    const at = places.get(machine.name);
    if (!at) continue;
    const involved = arrow !== undefined && (arrow.from === machine.name || arrow.to === machine.name);
    const node = run.number(machine.name);
    const paused = pauseWord(run.scene(node, run.time(record)));
    svg.append(run.isServer(node) ? server(machine, at, run, paused) : client(machine, at, involved, paused));
  }
  const [from, to] = [places.get(arrow?.from ?? ""), places.get(arrow?.to ?? "")];
  const [, actor = "", verb = ""] = /^(?:A (?:goroutine|thread) of )?(\S+) (logs|restarts|stalls)\b/.exec(text) ?? [];
  const place = places.get(actor);
  if (place && !arrow) svg.append(drawCallout(verb, place));
  if (arrow && from && to) {
    const around = !arrow.lost && from[1] > wallEnd !== to[1] > wallEnd && walls.some((x) => (x - from[0]) * (x - to[0]) < 0);
    svg.append(around ? drawDetour(from, to, wallEnd + 12, impossible) : drawArrow(from, to, Boolean(arrow.lost), impossible));
  }
  for (const machine of cluster.nodes) {
    const at = places.get(machine.name);
    if (at && machine.skew) svg.append(drawSkew(machine, at, run.isServer(run.number(machine.name)), from?.[1] === at[1] && to?.[1] === at[1]));
  }
  return svg;
}

// drawSkew is a clock face on a node, and the error of its clock on a side that has no other label.
function drawSkew(m: Machine, [x, y]: Point, isServer: boolean, arrowAbove: boolean): SVGElement {
  const [cx, cy] = isServer ? [x - 15 - stretch(m.name), y - 11] : [x - 16, y - 8];
  const dy = isServer ? (m.state === "paused" || (arrowAbove && !m.lock) ? 28 : -21) : m.lock ? -16 : 22;
  return s("g", { class: "skew" },
    s("circle", { cx, cy, r: 6 }),
    s("path", { d: `M${cx},${cy - 4}v4h3` }),
    s("text", { x, y: y + dy }, m.skew ?? ""));
}

// drawCallout points at the node of a step that changes nothing else on the map.
function drawCallout(verb: string, [x, y]: Point): SVGElement {
  const down = y === serverY ? 1 : -1;
  const middle = y + 33 * down;
  return s("g", { class: "callout" },
    s("path", { d: `M${x},${y + 18 * down}l-5,${7 * down}h10Z` }),
    s("rect", { x: x - 4 * verb.length - 4, y: middle - 9, width: 8 * verb.length + 8, height: 18, rx: 5 }),
    s("text", { x, y: middle + 4 }, verb));
}

// drawCut is a dashed link with a cross on it, and an arrowhead if only that direction is cut.
function drawCut(cut: Cut, from: Point, to: Point): SVGElement {
  const level = from[1] === to[1];
  const down = Math.sign(to[1] - from[1]);
  const [y0, y1] = level ? [from[1] + 16, to[1] + 16] : [from[1] + 16 * down, to[1] - 16 * down];
  const sag = level ? Math.min(from[1] === serverY ? 28 : 6, 6 + Math.abs(to[0] - from[0]) / 8) : 0;
  const [x, y] = [(from[0] + to[0]) / 2, (y0 + y1) / 2 + sag];
  const angle = (Math.atan2(y1 - y - sag, to[0] - x) * 180) / Math.PI;
  return s("g", { class: "cut" },
    s("path", { d: `M${from[0]},${y0}Q${x},${y + sag} ${to[0]},${y1}`, class: "link" }),
    s("path", { d: `M${x - 4},${y - 4}l8,8m0,-8l-8,8` }),
    cut.one_way ? s("path", { d: "M-8,-4L0,0L-8,4", transform: `translate(${to[0]},${y1}) rotate(${angle})` }) : null);
}

// drawDetour is an arrow that passes below the end of a wall.
function drawDetour(from: Point, to: Point, below: number, impossible: boolean): SVGElement {
  const down = Math.sign(to[1] - from[1]);
  const end = to[1] - 17 * down;
  const passesClients = from[1] === serverY && below > clientY;
  const start = passesClients ? `M${from[0] + 17},${from[1]}h6` : `M${from[0]},${from[1] + 17 * down}`;
  return s("g", { class: "arrow" + (impossible ? " bad" : "") },
    s("path", { d: `${start}V${below}H${to[0]}V${end}`, class: "shaft" }),
    s("path", { d: `M${to[0]},${end}l-5,${-8 * down}h10Z`, class: "head" }));
}

function server(m: Machine, [x, y]: [number, number], run: Cast, paused: string): SVGElement {
  const leader = m.leads ? m.name : (m.follows ?? "");
  const hue = leader === "" ? 0 : run.hue(run.number(leader));
  const kind = m.state ?? (m.leads ? "leads" : m.stands ? "stands" : "follows");
  const wider = stretch(m.name);
  return s("g", { class: `node ${kind} l${hue}` },
    wider > 0 ? s("ellipse", { cx: x, cy: y, rx: 16 + wider, ry: 16 }) : s("circle", { cx: x, cy: y, r: 16 }),
    s("text", { x, y: y + 4.5 }, label(m.name)),
    m.leads ? s("path", { d: star(x + wider + 14, y - 14, 8), class: "star" }) : null,
    m.stands ? s("text", { x: x + wider + 15, y: y - 9, class: "mark" }, "?") : null,
    m.state === "down" ? s("path", { d: `M${x - 13},${y + 13}L${x + 13},${y - 13}`, class: "dead" }) : null,
    m.state === "paused" ? s("text", { x, y: y - 20, class: "state" }, paused) : null,
    m.lock ? s("text", { x, y: y + 30, class: "lock" }, "holds " + m.lock.slice(0, 8)) : null);
}

function client(m: Machine, [x, y]: [number, number], involved: boolean, paused: string): SVGElement {
  const width = m.name.length > 4 ? gap - 2 : 30;
  const state = m.state ?? (m.lock ? "holds" : involved ? "asks" : "idle");
  return s("g", { class: `client ${state}` },
    s("rect", { x: x - width / 2, y: y - 10, width, height: 20, rx: 5 }),
    s("text", { x, y: y + 4 }, m.name),
    m.lock ? s("text", { x, y: y + 22, class: "lock" }, "holds " + m.lock.slice(0, 8)) : null,
    m.state === "paused" ? s("text", { x, y: y - 14, class: "state" }, paused) : null,
    m.state === "down" ? s("path", { d: `M${x - 13},${y + 9}L${x + 13},${y - 9}`, class: "dead" }) : null);
}

function drawArrow(from: [number, number], to: [number, number], lost: boolean, impossible: boolean): SVGElement {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const length = Math.hypot(dx, dy) || 1;
  const [ux, uy] = [dx / length, dy / length];
  const at = (d: number) => [from[0] + ux * d, from[1] + uy * d] as const;
  const level = Math.abs(dy) < 1; // between two of one row: above those in between
  const [x0, y0] = level ? [from[0], from[1] - 17] : at(18);
  const reach = !lost ? 1 : level ? 0.9 : 0.55;
  const [x1, y1] = level ? [from[0] + dx * reach, from[1] - 17] : at(18 + (length - 32) * reach);
  const bend = level ? `Q${(x0 + x1) / 2},${y0 - 14} ${x1},${y1}` : `L${x1},${y1}`;
  const [hx, hy] = level ? [Math.sign(dx) * 0.8, 0.6] : [ux, uy];
  const head = lost
    ? `M${x1 - 5},${y1 - 5}l10,10m0,-10l-10,10`
    : `M${x1},${y1}L${x1 - hx * 9 - hy * 5},${y1 - hy * 9 + hx * 5}L${x1 - hx * 9 + hy * 5},${y1 - hy * 9 - hx * 5}Z`;
  return s("g", { class: "arrow" + (impossible ? " bad" : "") + (lost ? " lost" : "") },
    s("path", { d: `M${x0},${y0}${bend}`, class: "shaft" }), s("path", { d: head, class: "head" }));
}

// star is a path of five points.
function star(x: number, y: number, r: number): string {
  const points = Array.from({ length: 10 }, (_, i) => {
    const [a, d] = [(Math.PI * i) / 5 - Math.PI / 2, i % 2 ? r * 0.45 : r];
    return `${(x + d * Math.cos(a)).toFixed(1)},${(y + d * Math.sin(a)).toFixed(1)}`;
  });
  return "M" + points.join("L") + "Z";
}
