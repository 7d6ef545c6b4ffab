// A partition on the tracks. If every node is on a side, walls lie between the sides. Otherwise
// messages would be drawn through them, so each side is shaded and labelled instead.

import { clamp } from "./dom";
import { type Tracks } from "./tracks";

// extent is where the partition begins and ends, within the window.
function extent(t: Tracks): [number, number] {
  const { wall } = t.lanes;
  const { run } = t.view;
  const x = (at: number) => clamp(t.x(at), t.gutter, t.width);
  return wall ? [x(run.time(wall.from)), x(wall.to ? run.time(wall.to) : run.end)] : [0, 0];
}

// rows are the top and the bottom of a side's tracks.
function rows(t: Tracks, side: number[]): [number, number] {
  const { y, height } = t.lanes;
  return [(y[side[0] ?? 0] as number) - height / 2, (y[side[side.length - 1] ?? 0] as number) + height / 2];
}

// shadePartition draws what lies behind the tracks.
export function shadePartition(t: Tracks): void {
  const { wall, sides, top, bottom } = t.lanes;
  if (!wall) return;
  const [a, b] = extent(t);
  t.g.fillStyle = t.ink.band;
  for (const [from, to] of wall.neither ? sides.map((side) => rows(t, side)) : [[top, bottom] as const]) t.g.fillRect(a, from, b - a, to - from);
}

// drawPartition draws what lies in front of them.
export function drawPartition(t: Tracks): void {
  const { wall, walls, sides, top } = t.lanes;
  if (!wall) return;
  const [a, b] = extent(t);
  if (a === b) return;
  const names = (nodes: number[]) => nodes.map((n) => t.view.run.name(n)).join(" ");
  t.g.fillStyle = t.ink.wall;
  const label = (text: string, y: number) => {
    const style = { colour: t.ink.wall, weight: 650 };
    const spots = Array.from({ length: Math.ceil((b - a) / 20) }, (_, i) => ({ x: a + 20 * i, y, side: 1 as const }));
    if (!t.labels.near(text, [...spots, { x: b, y, side: -1 }, { x: a - 14, y, side: -1 }], style) && wall.cuts) t.labels.cut(text, a, b, y, style);
  };
  if (wall.cuts) label("failed links: " + wall.cuts.map((c) => c.from + (c.one_way ? "→" : "–") + c.to).join(", "), top + 7);
  if (!wall.neither) {
    for (const y of walls) for (let x = a; x < b; x += 5) t.g.fillRect(x, y - 2, 2.5, 5);
    return;
  }
  sides.forEach((side, i) => {
    const others = sides.filter((other) => other !== side).flat();
    const [from, to] = rows(t, side);
    label(`${names(side)} cannot reach ${names(others)}`, i === 0 ? to + 7 : from - 7);
  });
}
