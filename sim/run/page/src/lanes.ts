// Which track each machine has: by the sides of the partition that the story is about, with a
// wall between; clients on the outside, servers next to each other. Nodes on neither side come
// after the first side.

import { type Wall } from "./data";
import { type Run } from "./run";
import { type View } from "./view";

export interface Lanes {
  order: number[]; // machines from top to bottom
  y: Float64Array; // the middle of each machine's track
  height: number; // of one track
  top: number; // where tracks begin
  bottom: number;
  walls: number[]; // y of each gap between groups of tracks
  sides: number[][]; // the nodes of each side, from top to bottom
  wall: Wall | undefined;
}

export function lanes(view: View, top: number, narrow: boolean): Lanes {
  const run = view.run;
  const wall = run.wall(view.story) ?? view.wall;
  const order: number[] = [];
  const breaks: number[] = [];
  const sides = (wall?.sides ?? [run.doc.nodes.map((_, i) => i + 1)]).map((side, i, all) => {
    const servers = side.filter((n) => run.isServer(n));
    const clients = side.filter((n) => !run.isServer(n));
    return i === 0 && all.length > 1 ? [...clients, ...servers] : [...servers, ...clients];
  });
  for (const group of [...sides.slice(0, 1), wall?.neither ?? [], ...sides.slice(1)]) {
    if (group.length > 0 && order.length > 0) breaks.push(order.length);
    order.push(...group);
  }
  const crowd = order.length;
  const height = Math.max(crowd > 40 ? 16 : 24, Math.min(narrow ? 34 : 42, 520 / crowd));
  const gap = 14;
  const y = new Float64Array(run.doc.nodes.length + 1);
  let at = top + (wall?.cuts ? gap : 0); // room to list them
  const walls: number[] = [];
  order.forEach((node, i) => {
    if (breaks.includes(i)) {
      walls.push(at + gap / 2);
      at += gap;
    }
    y[node] = at + height / 2;
    at += height;
  });
  return { order, y, height, top, bottom: at, walls, wall, sides };
}

// fault rows: those that overlap in time lie below each other.
export function stack(run: Run, most: number): { row: number; fault: number }[] {
  const ends: number[] = [];
  return run.doc.faults.map((f, fault) => {
    const from = run.time(f.from);
    let row = ends.findIndex((end) => end <= from);
    if (row < 0) row = ends.length < most ? ends.length : most - 1;
    ends[row] = Math.max(ends[row] ?? 0, f.to ? run.time(f.to) : run.end);
    return { row, fault };
  });
}
