// The scale of the time axis. Time is proportional, except in folds: long stretches without an
// event, which all take the same small room.

import { after } from "./dom";
import { type Run } from "./run";

export interface Fold { from: number; to: number } // µs

// In units of a message's usual time in flight:
const shortestFold = 6;
const foldWidth = 1;

export class Scale {
  // The ends of the folds, as times and as positions. A position is in µs of unfolded time.
  private readonly times = [0];
  private readonly positions = [0];

  constructor(readonly folds: Fold[] = [], width = 0) {
    for (const { from, to } of folds) {
      const at = this.position(from);
      this.times.push(from, to);
      this.positions.push(at, at + width);
    }
  }

  position(time: number): number { return interpolate(this.times, this.positions, time); }
  time(position: number): number { return interpolate(this.positions, this.times, position); }

  within(from: number, to: number): Fold[] { return this.folds.filter((f) => f.to > from && f.from < to); }
}

// interpolate is linear between points, and has a slope of 1 beyond them.
function interpolate(xs: number[], ys: number[], x: number): number {
  const i = after(xs, x) - 1;
  if (i < 0) return x;
  const [x0, y0] = [xs[i] as number, ys[i] as number];
  return y0 + (x - x0) * (i + 1 < xs.length ? ((ys[i + 1] as number) - y0) / ((xs[i + 1] as number) - x0) : 1);
}

// folded is the scale that folds all idle time of a run.
export function folded(run: Run): Scale { return foldIdle([run], shortestFold, foldWidth).scale; }

// foldIdle folds the stretches in which none of the runs has an event. The unit, in µs, is that of shortest and width.
export function foldIdle(runs: Run[], shortest: number, width: number, moreEvents: number[] = []): { scale: Scale; unit: number } {
  const times = Float64Array.from(runs.flatMap(events).concat(moreEvents)).sort();
  const flights = runs.flatMap(({ messages }) => Array.from(messages.to, (at, j) => at - (messages.from[j] as number)));
  const gaps = times.subarray(1).map((at, i) => at - (times[i] as number));
  const unit = median(Float64Array.from(flights)) ?? median(gaps) ?? 1;
  const folds: Fold[] = [];
  gaps.forEach((gap, i) => {
    if (gap > shortest * unit) folds.push({ from: times[i] as number, to: times[i + 1] as number });
  });
  return { scale: new Scale(folds, width * unit), unit };
}

// events are the times of all that the tracks show.
function events({ doc, col, end, messages, operations, scenes }: Run): number[] {
  return [
    0, end, ...messages.from, ...messages.to, ...operations.flatMap((op) => [op.from, op.to]), ...scenes.flat().map((s) => s.from),
    ...doc.faults.flatMap((f) => [col.at[f.from] ?? 0, col.at[f.to] ?? 0]),
    ...(doc.stories ?? []).flatMap((story) => story.steps.map((s) => Math.floor(s.at_ns / 1000))),
  ];
}

// median ignores zeros.
function median(values: Float64Array): number | undefined {
  const sorted = values.filter((v) => v > 0).sort();
  return sorted[sorted.length >> 1];
}
