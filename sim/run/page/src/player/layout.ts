// Where the nodes are. Servers form one line and clients another, with the network between them. Both are sorted by
// the sides of a partition. The lines are rows, or columns where rows would not fit.
import { type Wall } from "../data";
import { type Model } from "./model";

export type Point = [x: number, y: number];
export interface Box { x: number; y: number; width: number; height: number }

// Pair has a value for servers, and one for clients.
export type Pair<T> = [servers: T, clients: T];

const narrowest: Pair<number> = [112, 72]; // px
const widest = 210;
const gap = 6;
const wallGap = 24;
const networkDepth = 140;

// groupsOf has the servers and clients of each side. Nodes that reach several sides are on none.
function groupsOf({ run }: Model, nodes: number[], wall: Wall | undefined): Pair<number[]>[] {
  const sides = (wall?.sides ?? []).map((side) => nodes.filter((n) => side.includes(n))).filter((side) => side.length > 0);
  const neither = nodes.filter((n) => !sides.some((side) => side.includes(n)));
  const split = (side: number[]): Pair<number[]> => [side.filter((n) => run.isServer(n)), side.filter((n) => !run.isServer(n))];
  if (sides.length < 2 || neither.some((n) => run.isServer(n))) return [split(nodes)];
  if (neither.length === 0) return sides.map(split);
  return sides.map((side): Pair<number[]> => [split(side)[0], []]).filter(([servers]) => servers.length > 0);
}

function lengthOf([servers, clients]: Pair<number[]>, sizes: Pair<number>): number {
  return Math.max(servers.length * (sizes[0] + gap), clients.length * (sizes[1] + gap));
}

// longest is the length that the lines need under every partition of the run.
function longest(model: Model, sizes: Pair<number>): number {
  const lengths = [undefined, ...model.run.doc.walls].flatMap((wall) => [wall?.from ?? 0, wall?.to || model.run.doc.records].map((record) =>
    groupsOf(model, model.present(record), wall).reduce((sum, g) => sum + lengthOf(g, sizes) + wallGap, -wallGap)));
  return Math.max(...lengths);
}

// rowWidth is the least width for rows.
export function rowWidth(model: Model): number { return 0.85 * longest(model, narrowest); }

// Layout measures "along" the lines in px, and "across" the network from 0 at the servers to 1 at the clients.
export class Layout {
  readonly boxes = new Map<number, Box>();
  readonly along = new Map<number, number>(); // the middle of each node
  readonly sides = new Map<number, number>(); // by node, if walls confine it
  readonly walls: number[] = []; // along
  readonly length: number;
  readonly height: number;
  readonly network: Box;
  readonly rows: boolean;
  private readonly depths: Pair<number>; // of the nodes

  constructor(model: Model, readonly wall: Wall | undefined, readonly width: number, private readonly heights: Pair<number>) {
    this.rows = width >= rowWidth(model);
    this.length = this.rows ? width : longest(model, heights);
    this.depths = this.rows ? heights : [Math.min(widest, width * 0.37), Math.min(widest, width * 0.27)];
    const [servers, clients] = this.depths;
    this.height = this.rows ? servers + networkDepth + clients : this.length;
    this.network = this.rows ? { x: 0, y: servers, width, height: networkDepth } : { x: servers, y: 0, width: width - servers - clients, height: this.height };
    this.place(groupsOf(model, model.present(), wall));
    this.spread(model.present().filter((node) => !this.boxes.has(node)), 1, 0, this.length);
  }

  point(along: number, across: number): Point {
    const { x, y, width, height } = this.network;
    return this.rows ? [along, y + across * height] : [x + across * width, along];
  }

  private place(groups: Pair<number[]>[]): void {
    const needs = groups.map((group) => lengthOf(group, this.rows ? narrowest : this.heights));
    const stretch = (this.length - wallGap * (groups.length - 1)) / needs.reduce((a, b) => a + b, 0);
    let at = 0;
    groups.forEach((group, i) => {
      const length = (needs[i] as number) * stretch;
      if (i > 0) this.walls.push(at - wallGap / 2);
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
      const [x, y] = this.rows ? [middle - width / 2, line * (this.height - depth)] : [line * (this.width - depth), middle - height / 2];
      this.along.set(node, middle);
      this.boxes.set(node, { x, y, width, height });
    });
  }
}
