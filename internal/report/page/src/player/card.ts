// The drawing of a node's box. tiles.ts says what is in it.
import { clamp, s } from "../dom";
import { type Box } from "./layout";
import { cut, emsOf, sizes, textAt, wrap } from "./type";

// Type has the limits for the size of text in a box, and the size of labels.
export interface Type { smallest: number; largest: number; tag: number }

// Line is one of a box. The lines of the lowest rank go first if there is no room for all.
export interface Line { text: string; look: string; size: number; rank: Rank; left?: number } // left: the share of a bar
export const enum Rank { Detail, Context, Subject, Needed }

// Face is what a box says. sizes are those of all lines that it has at some time in the run.
export interface Face { node: number; name: string; title: string; look: string; lines: Line[]; sizes: number[] }

// Fitted is a line in rows that fit the box.
interface Fitted { line: Line; rows: string[]; size: number; height: number }

const headHeight = 25;
const leading = 3;
const inset = 6;
const mostRows = { needed: 6, other: 2 };

// heightOf is that of a box with lines of these sizes.
export function heightOf(lines: number[]): number { return lines.reduce((sum, size) => sum + size + leading, headHeight + leading); }

export class Card {
  readonly node: number;

  constructor(readonly face: Face, private readonly type: Type) { this.node = face.node; }

  // needs is the height for the lines that a step is about.
  needs(width: number): number {
    return this.fitted(width).filter(({ line }) => line.rank === Rank.Needed).reduce((sum, { height }) => sum + height, heightOf([]));
  }

  // draw has its origin in the corner of the box.
  draw({ width, height }: Box): SVGElement[] {
    const { name, title } = this.face;
    const size = this.titleSize(width);
    const head = s("g", { class: "head" }, s("rect", { x: 1, y: 1, width: width - 2, height: headHeight - 1, rx: 5 }),
      textAt(cut(name, (width - 2 * inset) / sizes.normal) + " ", inset, 19, sizes.normal), size > 0 && textAt(title, width - inset, 18, size, "right"));
    let top = headHeight + 1;
    const lines = this.kept(width, height).map((x) => {
      top += x.height;
      return drawLine(x, top - x.height, width);
    });
    return [s("rect", { class: "frame", width, height, rx: 6 }), head, ...lines];
  }

  // titleSize is 0 if the title does not fit beside the name.
  private titleSize(width: number): number {
    const { name, title } = this.face;
    const size = Math.min(sizes.small, Math.floor((width - 2 * inset - 4 - emsOf(name) * sizes.normal) / emsOf(title || " ")));
    return size >= this.type.smallest ? size : 0;
  }

  private fitted(width: number): Fitted[] {
    const { title, lines } = this.face;
    const { smallest, largest } = this.type;
    const room = width - 2 * inset;
    const titles = title && !this.titleSize(width) ? [{ text: title, look: "", size: smallest, rank: Rank.Needed }] : [];
    return [...titles, ...lines].map((line) => {
      const most = clamp(line.size, smallest, largest);
      const size = clamp(Math.floor(room / emsOf(line.text)), smallest, most);
      const limit = line.rank === Rank.Needed ? mostRows.needed : mostRows.other;
      const rows = wrap(line.text.slice(0, 300), room / size);
      if (rows.length > limit) rows.push(cut(rows.splice(limit - 1).join(""), room / size));
      return { line, rows, size, height: Math.max(most + leading, rows.length * (size + leading)) };
    });
  }

  private kept(width: number, height: number): Fitted[] {
    const all = this.fitted(width);
    let room = height - heightOf([]);
    const kept = [...all].sort((a, b) => b.line.rank - a.line.rank).filter((x) => {
      const fits = x.height <= room;
      if (fits) room -= x.height;
      return fits;
    });
    return all.filter((x) => kept.includes(x));
  }
}

function drawLine({ line, rows, size, height }: Fitted, top: number, width: number): SVGElement {
  const step = height / rows.length;
  const bar = line.left !== undefined && s("rect", { class: "bar", x: inset, y: top + height - 2, width: clamp(line.left, 0, 1) * (width - 2 * inset), height: 2 });
  return s("g", { class: "says " + line.look }, s("rect", { x: 2, y: top, width: width - 4, height }), bar,
    ...rows.map((row, i) => textAt(row, inset, top + (i + 0.5) * step + 0.33 * size, size)));
}
