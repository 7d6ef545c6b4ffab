// Where the boxes of a cycle go, and the arrows between them. Boxes fill a grid row by row, in
// alternating directions, so each is next to its successor; only the last arrow may take a detour.

import { clamp, s } from "./dom";

type Point = [x: number, y: number];

export interface Rect { left: number; top: number; right: number; bottom: number }

// Route is the course of an arrow. Its label is centered on a horizontal stretch, or beside a vertical one.
export interface Route { points: Point[]; label: Point; beside?: boolean }

const narrowestBox = 190; // px
const gap = 112; // between columns, as in page.css
const detour = 26; // from the boxes

// columnsFor is the number of columns for n boxes: one row for a few, two rows if they fit, else as many as fit.
export function columnsFor(n: number, width: number): number {
  const fit = Math.floor((width - detour + gap) / (narrowestBox + gap));
  return clamp(fit, 1, n <= 3 && n <= fit ? n : Math.ceil(n / 2));
}

// cell is the row and the column of a box, from 0.
export function cell(i: number, columns: number): [row: number, column: number] {
  const row = Math.floor(i / columns);
  return [row, row % 2 === 0 ? i % columns : columns - 1 - (i % columns)];
}

// routes has an arrow from each box to the next, and from the last to the first.
export function routes(boxes: Rect[], columns: number): Route[] {
  const [first, last] = [boxes[0] as Rect, boxes[boxes.length - 1] as Rect];
  if (boxes.length === 2 && columns === 2) return [across(first, last, -28), across(last, first, 28)];
  const forward = boxes.slice(1).map((to, i) => ((i + 1) % columns === 0 ? upOrDown(boxes[i] as Rect, to) : across(boxes[i] as Rect, to, 0)));
  return [...forward, back(last, first, cell(boxes.length - 1, columns), columns)];
}

const centerX = (r: Rect) => (r.left + r.right) / 2;
const centerY = (r: Rect) => (r.top + r.bottom) / 2;

function across(from: Rect, to: Rect, shift: number): Route {
  const [a, b] = from.left < to.left ? [from.right, to.left] : [from.left, to.right];
  const y = centerY(from) + shift;
  return { points: [[a, y], [b, y]], label: [(a + b) / 2, y] };
}

function upOrDown(from: Rect, to: Rect): Route {
  const [a, b] = from.top < to.top ? [from.bottom, to.top] : [from.top, to.bottom];
  const x = from.left + 44;
  return { points: [[x, a], [x, b]], label: [x, (a + b) / 2], beside: true };
}

// back closes the cycle: directly from the second row, and otherwise around the outside.
function back(last: Rect, first: Rect, [row, column]: [number, number], columns: number): Route {
  if (row === 1 && columns > 1) {
    if (column === 0) return upOrDown(last, first);
    const [x, y] = [centerX(first), centerY(last)];
    return { points: [[last.left, y], [x, y], [x, first.bottom]], label: [(x + last.left) / 2, y] };
  }
  const [start, y] = [last.right - 44, last.bottom + detour];
  const x = row === 0 ? first.left + 44 : first.left - detour;
  const end: Point[] = row === 0 ? [[x, first.bottom]] : [[x, centerY(first)], [first.left, centerY(first)]];
  return { points: [[start, last.bottom], [start, y], [x, y], ...end], label: [(start + x) / 2, y] };
}

// arrow draws a route, with the head at its last point.
export function arrow({ points }: Route, kind: string): SVGElement {
  const [[x0, y0], [x, y]] = points.slice(-2) as [Point, Point];
  const [dx, dy] = [Math.sign(x - x0), Math.sign(y - y0)];
  const base: Point = [x - 11 * dx, y - 11 * dy];
  const head = [[x - dx, y - dy], [base[0] + 5 * dy, base[1] + 5 * dx], [base[0] - 5 * dy, base[1] - 5 * dx]];
  return s("g", { class: kind }, s("polyline", { points: [...points.slice(0, -1), base].join(" ") }), s("polygon", { points: head.join(" ") }));
}
