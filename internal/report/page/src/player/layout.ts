// Where the nodes are, and which way their messages take. ring.ts and lines.ts have the two layouts.
import { type Wall } from "../data";
import { type Model } from "./model";

export type Point = [x: number, y: number];
export interface Box { x: number; y: number; width: number; height: number }

// Pair has a value for servers, and one for clients.
export type Pair<T> = [servers: T, clients: T];

// Route gives the point at a share of the way.
export type Route = (share: number) => Point;

export interface Layout {
  readonly wall: Wall | undefined;
  readonly width: number;
  readonly height: number;
  readonly boxes: Map<number, Box>;
  readonly sides: Map<number, number>; // by node, if walls confine it
  readonly zones: Box[]; // the ground of each side
  route(from: number, to: number): Route; // each direction has its own
}

// groupsOf has the servers and clients of each side. Nodes that reach several sides are on none.
export function groupsOf({ run }: Model, nodes: number[], wall: Wall | undefined): Pair<number[]>[] {
  const sides = (wall?.sides ?? []).map((side) => nodes.filter((n) => side.includes(n))).filter((side) => side.length > 0);
  const neither = nodes.filter((n) => !sides.some((side) => side.includes(n)));
  const split = (side: number[]): Pair<number[]> => [side.filter((n) => run.isServer(n)), side.filter((n) => !run.isServer(n))];
  if (sides.length < 2 || neither.some((n) => run.isServer(n))) return [split(nodes)];
  const served = sides.filter((side) => side.some((n) => run.isServer(n)));
  if (neither.length === 0 || served.length === 1) return sides.map((side) => split(side === served[0] ? [...side, ...neither] : side));
  return served.map((side) => [split(side)[0], []]);
}

// everyGrouping has the groups under each partition of a run, and under none.
export function everyGrouping(model: Model): Pair<number[]>[][] {
  const { walls, records } = model.run.doc;
  return [undefined, ...walls].flatMap((wall) => [wall?.from ?? 0, wall?.to || records].map((record) => groupsOf(model, model.present(record), wall)));
}

export function middleOf(box: Box): Point { return [box.x + box.width / 2, box.y + box.height / 2]; }

export function grown({ x, y, width, height }: Box, by: number): Box {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}

export function contains(box: Box, [x, y]: Point): boolean {
  return x >= box.x && y >= box.y && x <= box.x + box.width && y <= box.y + box.height;
}

export function meet(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

// wallsOf has the lines halfway from each zone to the next.
export function wallsOf({ zones }: Layout): Box[] {
  return zones.slice(1).map((b, i) => {
    const a = zones[i] as Box;
    return a.y === b.y ? { ...a, x: (a.x + a.width + b.x) / 2, width: 0 } : { ...a, y: (a.y + a.height + b.y) / 2, height: 0 };
  });
}
