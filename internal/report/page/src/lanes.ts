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
  thick: number; // of a bar on it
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
  const height = Math.max(crowd > 40 ? 16 : 24, Math.min(narrow ? 34 : 42, 520 / crowd), Math.min(68, (narrow ? 220 : 340) / crowd));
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
  return { order, y, height, thick: Math.min(19, height * 0.55), top, bottom: at, walls, wall, sides };
}

// stack gives each fault a row. Those that overlap in time lie below each other, and the others
// take the row that has been free for longest, which leaves room for their labels.
export function stack(run: Run): { row: number; fault: number }[] {
  const [fewest, most] = [3, 12];
  const ends = new Array<number>(fewest).fill(-1);
  return run.doc.faults.map((f, fault) => {
    const earliest = Math.min(...ends);
    const row = earliest <= run.time(f.from) || ends.length === most ? ends.indexOf(earliest) : ends.length;
    ends[row] = Math.max(ends[row] ?? 0, f.to ? run.time(f.to) : run.end);
    return { row, fault };
  });
}
