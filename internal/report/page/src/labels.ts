// The texts on the tracks. Each takes room that no earlier one has, and all are written last, so
// none is covered. One that finds no room is left to the tooltip.

import { type Rect } from "./arrows";

export type Line = [x0: number, y0: number, x1: number, y1: number];

export interface Style {
  colour: string;
  behind?: string; // the colour of its background
  size?: number;
  weight?: number;
  padding?: number;
}

// Spot is a place for a text: left of a point (-1), right of it (1), or centered on it; and within limits.
export interface Spot { x: number; y: number; side?: -1 | 1; from?: number; to?: number }

const half = 6; // of a text's height

export function font(size = 11, weight = 400): string { return `${weight} ${size}px system-ui, "Segoe UI", Roboto, "Noto Sans", sans-serif`; }

export class Labels {
  // A text near something keeps off these too; one in a bar does not.
  readonly bars: Rect[] = [];
  readonly lines: Line[] = [];
  private readonly taken: Rect[] = [];
  private readonly texts: [string, Rect, Style][] = [];

  constructor(private readonly g: CanvasRenderingContext2D, private readonly left: number, private readonly right: number) {}

  // reserve keeps all texts off a sign.
  reserve(x: number, y: number, radius: number): void {
    this.taken.push({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius });
  }

  // near puts a whole text at the first spot that is free, if one is. It may lie on its own line.
  near(text: string, spots: Spot[], style: Style, own?: Line): boolean {
    const width = this.measure(text, style) + 2 * (style.padding ?? 3);
    for (const { x, y, side = 0, from = 0, to = Infinity } of spots) {
      const r = box(x + ((side - 1) * width) / 2, width, y);
      if (r.left < Math.max(from, this.left) || r.right > Math.min(to, this.right)) continue;
      if (this.taken.some((o) => meet(o, r)) || this.bars.some((o) => meet(o, r)) || this.lines.some((line) => line !== own && crosses(line, r))) continue;
      this.put(text, r, style);
      return true;
    }
    return false;
  }

  // inside puts a whole text as far left in a bar as there is room, if there is.
  inside(text: string, from: number, to: number, y: number, style: Style): boolean {
    if (to - from < 20) return false;
    const width = this.measure(text, style) + 6;
    const room = this.gaps(from, to, y).find(([a, b]) => b - a >= width);
    if (room) this.put(text, box(room[0], width, y), style);
    return room !== undefined;
  }

  // cut is inside for as much of a text as fits and says something.
  cut(text: string, from: number, to: number, y: number, style: Style): void {
    if (this.inside(text, from, to, y, style) || to - from < 40) return;
    const room = Math.max(...this.gaps(from, to, y).map(([a, b]) => b - a));
    let n = Math.floor((room / this.measure(text, style)) * text.length);
    while (n >= 3 && !this.inside(text.slice(0, n) + "…", from, to, y, style)) n--;
  }

  write(): void {
    const { g } = this;
    g.textAlign = "center";
    for (const [text, r, style] of this.texts) {
      if (style.behind) {
        g.fillStyle = style.behind;
        g.fillRect(r.left, r.top - 1, r.right - r.left, 2 * half + 2);
      }
      g.font = font(style.size, style.weight);
      g.fillStyle = style.colour;
      g.fillText(text, (r.left + r.right) / 2, r.top + half + 0.5);
    }
  }

  // gaps are the free stretches of a bar, from the left.
  private gaps(from: number, to: number, y: number): [number, number][] {
    const bar = { left: Math.max(from, this.left) + 3, right: Math.min(to, this.right) - 1, top: y - half, bottom: y + half };
    const out: [number, number][] = [];
    let x = bar.left;
    for (const r of this.taken.filter((o) => meet(o, bar)).sort((a, b) => a.left - b.left)) {
      out.push([x, r.left]);
      x = Math.max(x, r.right);
    }
    return [...out, [x, bar.right]];
  }

  private put(text: string, room: Rect, style: Style): void {
    this.taken.push(room);
    this.texts.push([text, room, style]);
  }

  private measure(text: string, style: Style): number {
    this.g.font = font(style.size, style.weight);
    return this.g.measureText(text).width;
  }
}

// along is the x of a line at a height.
export function along([x0, y0, x1, y1]: Line, y: number): number { return x0 + ((y - y0) / (y1 - y0)) * (x1 - x0); }

function box(left: number, width: number, y: number): Rect { return { left, right: left + width, top: y - half, bottom: y + half }; }

function meet(a: Rect, b: Rect): boolean { return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom; }

function crosses(line: Line, r: Rect): boolean {
  const [top, bottom] = [Math.max(r.top, Math.min(line[1], line[3])), Math.min(r.bottom, Math.max(line[1], line[3]))];
  if (top >= bottom) return false;
  const [a, b] = [along(line, top), along(line, bottom)];
  return Math.min(a, b) < r.right && Math.max(a, b) > r.left;
}
