// Servers form one line and clients another, with the network between them. Both are sorted by
// the sides of a partition. The lines are rows, or columns where rows would not fit.
import { type Wall } from "../data";
import { type Box, everyGrouping, groupsOf, type Layout, type Pair, type Point, type Route } from "./layout";
import { type Model } from "./model";

const narrowest: Pair<number> = [112, 72]; // px
const widest = 210;
const gap = 14;
const wallGap = 36;
const margin = 8; // around the rows
const arcDepth = 0.68; // across

function lengthOf([servers, clients]: Pair<number[]>, sizes: Pair<number>): number {
  return Math.max(servers.length * (sizes[0] + gap), clients.length * (sizes[1] + gap));
}

// longest is the length that the lines need under every partition of the run.
function longest(model: Model, sizes: Pair<number>): number {
  return Math.max(...everyGrouping(model).map((groups) => groups.reduce((sum, g) => sum + lengthOf(g, sizes) + wallGap, -wallGap)));
}

// rowWidth is the least width for rows.
function rowWidth(model: Model): number { return 0.92 * longest(model, narrowest); }

// Lines measures "along" the lines in px, and "across" the network from 0 at the servers to 1 at the clients.
export class Lines implements Layout {
  readonly boxes = new Map<number, Box>();
  readonly sides = new Map<number, number>();
  readonly zones: Box[] = [];
  readonly height: number;
  private readonly along = new Map<number, number>(); // the middle of each node
  private readonly length: number;
  private readonly network: Box;
  private readonly rows: boolean;
  private readonly depths: Pair<number>; // of the nodes

  constructor(private readonly model: Model, readonly wall: Wall | undefined, readonly width: number, private readonly heights: Pair<number>, room?: number) {
    this.rows = width >= rowWidth(model);
    this.length = this.rows ? width : longest(model, heights);
    this.depths = this.rows ? heights : [Math.min(widest, width * 0.33), Math.min(widest, width * 0.27)];
    const [servers, clients] = [this.depths[0] + margin, this.depths[1] + margin];
    const leastDepth = model.run.doc.servers > 1 ? 150 : 100; // messages between servers need room for their arcs
    const networkDepth = Math.max(leastDepth, (room ?? 0) - servers - clients);
    this.height = this.rows ? servers + networkDepth + clients : this.length;
    this.network = this.rows ? { x: 0, y: servers, width, height: networkDepth } : { x: servers, y: 0, width: width - servers - clients, height: this.height };
    this.place(groupsOf(model, model.present(), wall));
    this.spread(model.present().filter((node) => !this.boxes.has(node)), 1, 0, this.length);
  }

  // route is a cubic curve.
  route(from: number, to: number): Route {
    const [p, q] = [from, to].map((node) => (this.model.run.isServer(node) ? 0 : 1)) as Point;
    const [u, v] = [this.along.get(from) ?? 0, this.along.get(to) ?? 0];
    const span = (v - u) / this.length;
    const lane = (p === q ? Math.sign(span) : q - p) * 6;
    const fan = span * (this.rows ? 80 : 30);
    const [a, b] = p === q ? [u + fan + lane, v - fan + lane] : [u + lane, v + lane];
    const depth = (arcDepth * (0.3 + 0.72 * Math.abs(span) + (span > 0 ? 0 : 0.15))) / 0.75;
    const server = p === 0 ? a : b;
    const passesWalls = !this.sides.has(from) || !this.sides.has(to);
    const controls = p === q ? [a, Math.abs(p - depth), b, Math.abs(p - depth)] : passesWalls ? [server, 0.95, server, 0.95] : [a, 0.5, b, 0.5];
    const [c1 = 0, d1 = 0, c2 = 0, d2 = 0] = controls;
    return (t) => this.point(cubic(t, a, c1, c2, b), cubic(t, p, d1, d2, q));
  }

  private point(along: number, across: number): Point {
    const { x, y, width, height } = this.network;
    return this.rows ? [along, y + across * height] : [x + across * width, along];
  }

  private place(groups: Pair<number[]>[]): void {
    const needs = groups.map((group) => (this.rows ? Math.max(narrowest[0] + gap, lengthOf(group, narrowest)) : lengthOf(group, this.heights)));
    const stretch = (this.length - wallGap * (groups.length - 1)) / needs.reduce((a, b) => a + b, 0);
    const whole = groups.flat(2).length === this.model.present().length; // or else clients pass the ends of the walls
    const [right, bottom] = whole ? [this.width, this.height] : this.point(0, arcDepth);
    let at = 0;
    groups.forEach((group, i) => {
      const length = (needs[i] as number) * stretch;
      if (groups.length > 1) this.zones.push(this.rows ? { x: at, y: 0, width: length, height: bottom } : { x: 0, y: at, width: right, height: length });
      this.spread(group[0], 0, at, length);
      this.spread(group[1], 1, at, length);
      for (const node of group.flat()) this.sides.set(node, i);
      at += length + wallGap;
    });
  }

  private spread(nodes: number[], line: 0 | 1, from: number, length: number): void {
    const room = length / nodes.length;
    const depth = this.depths[line];
    const height = this.heights[line];
    const width = this.rows ? Math.min(widest, room - gap) : depth;
    nodes.forEach((node, i) => {
      const middle = from + room * (i + 0.5);
      const across = margin + line * ((this.rows ? this.height : this.width) - depth - 2 * margin);
      const [x, y] = this.rows ? [middle - width / 2, across] : [across, middle - height / 2];
      this.along.set(node, middle);
      this.boxes.set(node, { x, y, width, height });
    });
  }
}

function cubic(t: number, a: number, b: number, c: number, d: number): number {
  const u = 1 - t;
  return u * u * u * a + 3 * u * u * t * b + 3 * u * t * t * c + t * t * t * d;
}
