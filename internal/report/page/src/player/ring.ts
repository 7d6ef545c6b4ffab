// Servers stand in a ring, with the clients below it. A partition pulls it apart into one ring for each side.
import { type Wall } from "../data";
import { clamp } from "../dom";
import { type Box, everyGrouping, groupsOf, type Layout, type Pair, type Point, type Route } from "./layout";
import { type Model } from "./model";
import { findRoute } from "./route";

const narrowest: Pair<number> = [104, 88]; // px
const roomy = 132; // for a server, if two fit side by side
const widest = 176;
const padding = 8; // within a zone
const least = narrowest[0] + 2 * padding; // for a side
const gap = 40; // at least, between two servers, and above the clients

// Side is a group of nodes with its stretch of the width.
interface Side { servers: number[]; clients: number[]; x: number; width: number; tile: number }

// fitsARing reports whether a run has enough servers for one, and not too many, and whether the sides of each partition fit beside each other.
export function fitsARing(model: Model, width: number): boolean {
  const { servers } = model.run.doc;
  return servers >= 4 && servers <= 9 && everyGrouping(model).every(({ length }) => length * (least + wallGapOf(width)) - wallGapOf(width) <= width);
}

function wallGapOf(width: number): number { return clamp(width / 12, 28, 64); }

export class Ring implements Layout {
  readonly boxes = new Map<number, Box>();
  readonly sides = new Map<number, number>();
  readonly zones: Box[] = [];
  readonly height: number;
  private readonly depth: number; // of the servers' part
  private readonly spare: number; // px above the clients, which lengthen their arrows
  private readonly routes = new Map<string, Route>();

  // The height is that which any partition of the run needs, so that nothing below moves. A given height is filled.
  constructor(model: Model, readonly wall: Wall | undefined, readonly width: number, private readonly heights: Pair<number>, room?: number) {
    const all = everyGrouping(model).flatMap((groups) => this.divide(groups));
    const rows = Math.max(...all.map((side) => Math.ceil(side.clients.length / perRow(side.width))));
    const clients = rows > 0 ? gap - padding + rows * (heights[1] + padding) : 0;
    const needed = Math.max(...all.map((side) => seats(side, heights[0]).span + heights[0] + 2 * padding));
    const filled = Math.max(needed, room === undefined ? clamp(width * 0.53, 320, 400) : room - clients);
    this.spare = rows > 0 ? Math.min(gap, (filled - needed) / 2) : 0;
    this.depth = filled - this.spare;
    this.height = filled + clients;

    const sides = this.divide(groupsOf(model, model.present(), wall));
    sides.forEach((side, i) => this.place(side, i));
    const free = model.present().filter((node) => !this.boxes.has(node));
    this.placeClients(free, 0, width);
    if (sides.length > 1) this.zones = sides.map((side) => ({ x: side.x, y: 0, width: side.width, height: free.length > 0 ? this.depth : this.height }));
  }

  route(from: number, to: number): Route {
    const key = `${from} ${to}`;
    const route = this.routes.get(key) ?? findRoute(this, from, to);
    this.routes.set(key, route);
    return route;
  }

  // divide shares out the width.
  private divide(groups: Pair<number[]>[]): Side[] {
    const wallGap = wallGapOf(this.width);
    const room = this.width - wallGap * (groups.length - 1);
    const weights = groups.map(([servers, clients]) => (servers.length > 2 ? servers.length : clamp(clients.length, 0.5, 1.5)));
    const spare = (room - groups.length * least) / weights.reduce((a, b) => a + b, 0);
    const tile = clamp(this.width / 4.9, clamp((this.width - gap) / 2 - padding, narrowest[0], roomy), widest);
    let x = 0;
    return groups.map(([servers, clients], i) => {
      const width = least + spare * (weights[i] as number);
      const side = { servers, clients, x, width, tile: Math.min(width - 2 * padding, tile) };
      x += width + wallGap;
      return side;
    });
  }

  private place(side: Side, index: number): void {
    const [height] = this.heights;
    const span = this.depth - height - 2 * padding;
    seats(side, height).points.forEach(([x, y], i) => {
      this.boxes.set(side.servers[i] as number, { x: side.x + (side.width - side.tile) / 2 + x, y: padding + y * span, width: side.tile, height });
    });
    this.placeClients(side.clients, side.x, side.width);
    for (const node of [...side.servers, ...side.clients]) this.sides.set(node, index);
  }

  private placeClients(nodes: number[], from: number, length: number): void {
    const columns = Math.min(nodes.length, perRow(length));
    const room = (length - padding) / columns;
    const [width, height] = [Math.min(widest, room - padding), this.heights[1]];
    nodes.forEach((node, i) => {
      const x = from + padding / 2 + room * ((i % columns) + 0.5) - width / 2;
      const y = this.depth + this.spare + gap - padding + Math.floor(i / columns) * (height + padding);
      this.boxes.set(node, { x, y, width, height });
    });
  }
}

function perRow(width: number): number { return Math.max(1, Math.floor((width - padding) / (narrowest[1] + padding))); }

// seats are the places of a side's servers, clockwise: in px from its middle, and from 0 at the top to 1 at the bottom.
// span is the least distance in px from the top one to the bottom one.
function seats({ servers, width, tile }: Side, height: number): { points: Point[]; span: number } {
  const count = servers.length;
  const reach = (width - tile) / 2 - padding;
  const apart = (tile + gap) / 2;
  const spanOf = (points: Point[]) => Math.max(0, ...points.flatMap(([x, y], i) =>
    points.slice(0, i).filter(([u]) => Math.abs(x - u) < 2 * apart - 1).map(([, v]) => (height + gap) / Math.abs(y - v))));
  if (count <= 2 || reach < apart) {
    const points = servers.map((_, i): Point => [count > 2 ? reach * (i % 2 ? 1 : -1) : 0, count > 1 ? i / (count - 1) : 0.5]);
    return { points, span: spanOf(points) };
  }
  const angles = servers.map((_, i) => (2 * Math.PI * (i - (count % 2 ? 0 : 0.5))) / count);
  const radius = Math.min(reach, 64 * count) / Math.max(...angles.map(Math.sin));
  const xs = angles.map((angle) => angle && Math.sign(Math.sin(angle)) * Math.max(apart, radius * Math.abs(Math.sin(angle))));
  const depths = [(angle: number) => -Math.cos(angle), (angle: number) => Math.acos(Math.cos(angle))]; // round, or evenly spaced
  const shapes = depths.map((depth) => {
    const ys = angles.map(depth);
    const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
    const points = ys.map((y, i): Point => [xs[i] as number, (y - top) / (bottom - top)]);
    return { points, span: spanOf(points) };
  });
  return shapes.reduce((best, shape) => (shape.span < best.span - 1 ? shape : best));
}
