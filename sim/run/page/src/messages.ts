// Messages on the tracks: hairlines from far away, with their words near by. One that did not
// arrive ends at the wall, or half way, with a cross.

import { after } from "./dom";
import { type Run } from "./run";
import { type Tracks } from "./tracks";

const manyLines = 7000; // more are drawn as crosses only
const fewLines = 140; // as many get their words

// drawMessages draws the lines below the machines' tracks, and returns what draws the rest
// above them.
export function drawMessages(t: Tracks): () => void {
  const { run } = t.view;
  const { from, losses } = run.messages;
  const [a, b] = [after(from, t.view.from - 2e5), after(from, t.view.to)];
  const bold = t.chosen();
  if (b - a > manyLines) {
    const [p, q] = [after(losses, a - 1), after(losses, b - 1)];
    const every = Math.max(1, Math.ceil((q - p) / 1500));
    return () => {
      crosses(t, losses.subarray(p, q).filter((_, i) => i % every === 0));
      strong(t, bold);
    };
  }
  const { g, ink } = t;
  g.lineWidth = 1;
  g.strokeStyle = ink.faint;
  g.globalAlpha = b - a > 1500 ? 0.22 : b - a > 400 ? 0.4 : 0.7;
  g.beginPath();
  const line = (j: number) => {
    const p = ends(t, j);
    if (p && !run.messages.lost[j]) {
      g.moveTo(p[0], p[1]);
      g.lineTo(p[2], p[3]);
    }
  };
  for (let j = a; j < b; j++) line(j);
  for (const j of run.messages.slow) if (j < a && (run.messages.to[j] as number) > t.view.from) line(j);
  g.stroke();
  const lost = losses.subarray(after(losses, a - 1), after(losses, b - 1));
  if (b - a < 3000) {
    g.strokeStyle = ink.soft;
    g.beginPath();
    for (const j of lost) {
      const p = ends(t, j);
      if (!p) continue;
      g.moveTo(p[0], p[1]);
      g.lineTo(p[0], stop(t, p[1], p[3]));
    }
    g.stroke();
  }
  g.globalAlpha = 1;
  return () => {
    crosses(t, lost);
    strong(t, bold);
    if (b - a < fewLines && t.width > 600) words(t, a, b);
  };
}

// ends is where a message's line begins and ends.
function ends(t: Tracks, j: number): [number, number, number, number] | undefined {
  const { messages, col } = t.view.run;
  const send = messages.record[j] as number;
  const [y0, y1] = [t.lanes.y[col.node[send] as number], t.lanes.y[col.peer[send] as number]];
  if (!y0 || !y1) return undefined;
  return [t.x(messages.from[j] as number), y0, t.x(messages.to[j] as number), y1];
}

// stop is where a lost message ends: at the wall, or half way.
function stop(t: Tracks, from: number, to: number): number {
  const wall = t.lanes.walls.find((y) => (y - from) * (y - to) < 0);
  return wall === undefined ? (from + to) / 2 : wall + (from < to ? -5 : 5);
}

// crosses marks where messages were lost, all in one stroke, as each costs time.
function crosses(t: Tracks, lost: Uint32Array): void {
  const { g, ink } = t;
  g.strokeStyle = ink.ink;
  g.lineWidth = 1;
  g.globalAlpha = 0.75;
  g.beginPath();
  for (const j of lost) {
    const p = ends(t, j);
    if (!p) continue;
    const [x, y] = [p[0], stop(t, p[1], p[3])];
    g.moveTo(x - 2.5, y - 2.5);
    g.lineTo(x + 2.5, y + 2.5);
    g.moveTo(x + 2.5, y - 2.5);
    g.lineTo(x - 2.5, y + 2.5);
  }
  g.stroke();
  g.globalAlpha = 1;
}

// strong draws the messages of the selected step.
function strong(t: Tracks, chosen: Set<number>): void {
  const { g, ink } = t;
  const { record } = t.view.run.messages;
  g.strokeStyle = t.view.story?.steps[t.view.step]?.impossible ? ink.bad : ink.ink;
  g.lineWidth = 2.2;
  for (const send of chosen) {
    const p = ends(t, after(record, send) - 1);
    if (!p) continue;
    g.beginPath();
    g.moveTo(p[0], p[1]);
    g.lineTo(p[2], p[3]);
    g.stroke();
  }
}

// words writes what each message says, where there is room.
function words(t: Tracks, a: number, b: number): void {
  const { g, ink } = t;
  const { run } = t.view;
  const put: [number, number, number][] = [];
  t.font(11);
  g.textAlign = "center";
  for (let j = a; j < b; j++) {
    const p = ends(t, j);
    if (!p) continue;
    const send = run.messages.record[j] as number;
    if (run.doc.answers && /^(tcp|udp)\./.test(run.doc.types[run.col.type[send] ?? 0] ?? "")) continue; // a guest's packet without data
    const part = 0.5 + (((j * 7) % 5) - 2) * 0.07;
    const lost = run.messages.lost[j] as number;
    const [x, y] = [p[0] + (lost ? 0 : (p[2] - p[0]) * part), p[1] + (p[3] - p[1]) * part];
    let text = run.label(send);
    if (lost) text = `✗ ${run.fate(lost)}: ${text}`;
    if (text.length > 44) text = text.slice(0, 43) + "…";
    const half = g.measureText(text).width / 2 + 4;
    const taken = t.lanes.order.some((n) => Math.abs((t.lanes.y[n] as number) - y) < 13) ||
      put.some(([px, py, ph]) => Math.abs(py - y) < 15 && Math.abs(px - x) < ph + half);
    if (taken || x - half < t.gutter || x + half > t.width) continue;
    put.push([x, y, half]);
    g.fillStyle = ink.card;
    g.globalAlpha = 0.92;
    g.fillRect(x - half, y - 8, 2 * half, 16);
    g.globalAlpha = 1;
    g.fillStyle = lost ? ink.ink : ink.soft;
    g.fillText(text, x, y + 0.5);
  }
}

// path lists the sends that led from a question to its answer, or the one behind a step.
export function path(run: Run, record: number): number[] {
  const { kind, cause } = run.col;
  const [deliver, invoke, answer] = [run.kind("deliver"), run.kind("invoke"), run.kind("return")];
  const out: number[] = [];
  let step = kind[record] === answer ? (cause[record] as number) : record;
  const begun = kind[record] === answer ? (run.operations.find((op) => op.ended === record)?.begun ?? 0) : record - 1;
  for (let hops = 0; hops < 12 && kind[step] === deliver; hops++) {
    const send = cause[step] as number;
    if (send < begun && kind[record] === answer) break;
    out.push(send);
    if (kind[record] !== answer || kind[send] === invoke) break;
    step = cause[send] as number;
  }
  return out;
}
