// The time axis: ticks where time is proportional, and a break for each fold.

import { lasting } from "./dom";
import { type Fold } from "./scale";
import { type Tracks } from "./tracks";

export const axisHeight = 31;
const below = 17; // its labels
const foldRoom = 130; // px of width for each fold, from which all are drawn in full

export function drawAxis(t: Tracks): void {
  const { from, to, scale, span } = t.view;
  const rough = span / Math.max(2, (t.width - t.gutter) / 110);
  const unit = 10 ** Math.floor(Math.log10(rough));
  const step = unit * ([1, 2, 5, 10].find((m) => m * unit >= rough) ?? 10);
  const digits = Math.max(0, -Math.floor(Math.log10(step / 1e6) + 1e-9));
  const tick = (at: number, places = digits) => {
    const x = t.x(at);
    if (!t.labels.near((at / 1e6).toFixed(places) + " s", [{ x, y: 10 }], { colour: t.ink.soft, size: 11.5, padding: 10 })) return;
    t.g.fillStyle = t.ink.line;
    t.g.fillRect(x, below, 1, t.lanes.bottom - below);
  };
  const folds = scale.within(from, to);
  for (const fold of folds) tick(fold.to, digits + 1); // no round time
  let start = Math.max(0, from);
  for (const fold of [...folds, { from: to, to }]) {
    for (let at = Math.ceil(start / step) * step; at <= fold.from; at += step) tick(at);
    start = fold.to;
  }
  const few = folds.length * foldRoom < t.width;
  for (const fold of folds) drawFold(t, fold, few || fold.to - fold.from > (to - from) / 5);
}

// drawFold is a double zigzag in the axis. A full one goes through all tracks, and has its duration below them.
function drawFold(t: Tracks, { from, to }: Fold, full: boolean): void {
  const { g, ink, lanes } = t;
  const x = (Math.max(t.gutter, t.x(from)) + Math.min(t.width, t.x(to))) / 2;
  g.strokeStyle = ink.faint;
  g.lineWidth = 1;
  g.globalAlpha = full ? 0.45 : 1;
  for (const side of [x - 1.5, x + 1.5]) {
    g.beginPath();
    for (let y = below, by = 1.5; y < (full ? lanes.bottom + 4 : axisHeight); y += 4, by = -by) g.lineTo(side + by, y);
    g.stroke();
  }
  g.globalAlpha = 1;
  if (full) t.labels.near("+" + lasting(to - from), [{ x, y: lanes.bottom + 13 }], { colour: ink.soft });
}
