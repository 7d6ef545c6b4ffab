// The labels of messages, links and nodes. Each goes where it covers nothing else, and is nearest to what it names.
import { clamp, s } from "../dom";
import { type Box, contains, grown, meet, type Point } from "./layout";
import { emsOf, textAt, wrap } from "./type";

export interface Tag {
  texts: string[]; // they get shorter
  look: string;
  lines: Point[][]; // it stands beside one of these
  apart?: string; // it must be written, and has this text if there is no room beside a line
}

// Shape is a text in rows.
interface Shape { rows: string[]; width: number; height: number; cost: number }

const reach = 14; // px between a tag and its line, at most
const mostCovered = 0.3; // of a line
const shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9, 1];
const searchStep = 10; // px

export class Tags {
  readonly parts: SVGElement[] = [];
  bottom: number; // tags that fit nowhere go below the area
  private readonly written: Box[] = [];

  // No tag covers what is taken, nor much of a line.
  constructor(private readonly area: Box, private readonly taken: Box[], private readonly lines: Point[][], private readonly size: number) {
    this.bottom = area.height;
  }

  // write writes a tag if there is room, and returns the line that it stands beside.
  write(tag: Tag): Point[] | undefined {
    const shapes = tag.texts.flatMap((text, i) => this.shapesOf(text, 40 * i));
    const spots = shapes.flatMap((shape) => tag.lines.flatMap((line) => this.beside(line, shape).map((spot) => ({ ...spot, shape, line }))));
    let best: (typeof spots)[number] | undefined;
    for (const spot of spots.filter(({ box }) => this.isFree(box)).sort((a, b) => a.cost - b.cost)) {
      if (best && spot.cost >= best.cost) break;
      spot.cost += this.confusion(spot.box, spot.line, tag);
      if (spot.cost < (best?.cost ?? Infinity)) best = spot;
    }
    if (best) this.put(best.shape, best.box, tag.look);
    else if (tag.apart) this.writeApart(tag.apart, tag);
    return best?.line;
  }

  // shapesOf has a text in one row, and in narrower and narrower columns.
  private shapesOf(text: string, cost: number): Shape[] {
    const longestWord = Math.max(...text.split(" ").map(emsOf));
    const widths = [1, 0.62, 0.42, 0.3].map((share) => Math.min((this.area.width - 12) / this.size, Math.max(longestWord, emsOf(text) * share)));
    return [...new Set(widths)].map((ems) => {
      const rows = wrap(text, ems + 0.01);
      const width = Math.max(...rows.map((row) => emsOf(row.trim()))) * this.size + 10;
      return { rows, width, height: rows.length * (this.size + 3) + 3, cost: cost + 6 * rows.length };
    });
  }

  // beside are the places on both sides of a line, and on it. The middle is best.
  private beside(line: Point[], { width, height, cost }: Shape): { box: Box; cost: number }[] {
    return shares.flatMap((share, rank) => {
      const i = Math.max(1, Math.round(share * (line.length - 1)));
      const [[u, v], [x, y]] = line.slice(i - 1) as [Point, Point];
      const length = Math.hypot(x - u, y - v) || 1;
      const [right, down] = [(v - y) / length, (x - u) / length];
      const far = (Math.abs(right) * width + Math.abs(down) * height) / 2 + 4;
      return [far, -far, far + 8, -far - 8, 0].map((aside) => ({
        box: { x: clamp(x + aside * right - width / 2, 1, this.area.width - width - 1), y: y + aside * down - height / 2, width, height },
        cost: cost + rank + (Math.abs(aside) > far ? 4 : 0),
      }));
    });
  }

  private isFree(box: Box): boolean {
    const within = box.x >= 0 && box.y >= 0 && box.x + box.width <= this.area.width && box.y + box.height <= this.area.height;
    return within && !this.taken.some((other) => meet(other, box)) && !this.written.some((other) => meet(grown(other, 2), box));
  }

  // confusion is the cost of hiding lines, and of standing nearer to a line that the tag does not name.
  private confusion(box: Box, own: Point[], tag: Tag): number {
    const near = distance(box, own);
    if (near > reach) return Infinity;
    let cost = 0;
    for (const line of this.lines) {
      const gap = distance(box, line);
      if (gap === 0 && this.hides(box, line)) return Infinity;
      if (tag.lines.includes(line)) cost += gap === 0 ? 6 : 0;
      else if (gap <= near + 2) cost += tag.apart ? (gap === 0 ? 30 : 20) : Infinity;
      else if (gap <= near + reach) cost += near > 0 ? 14 : 4;
    }
    return cost;
  }

  private hides(box: Box, line: Point[]): boolean {
    return line.filter((p) => contains(box, p) || this.written.some((other) => contains(other, p))).length > mostCovered * line.length;
  }

  // writeApart takes the free place that is nearest to a tag's first line.
  private writeApart(text: string, { look, lines: [line = []] }: Tag): void {
    const shapes = this.shapesOf(text, 0);
    const spots: { shape: Shape; box: Box; cost: number }[] = [];
    for (const shape of shapes) {
      for (let y = 0; y < this.area.height; y += searchStep) {
        for (let x = 1; x < this.area.width; x += searchStep) {
          const box = { x, y, width: shape.width, height: shape.height };
          if (this.isFree(box)) spots.push({ shape, box, cost: shape.cost + distance(box, line) });
        }
      }
    }
    const best = spots.sort((a, b) => a.cost - b.cost).find(({ box }) => this.lines.every((other) => distance(box, other) > 0));
    const shape = best?.shape ?? (shapes[0] as Shape);
    const box = best?.box ?? { x: 1, y: this.bottom + 3, width: shape.width, height: shape.height };
    this.bottom = Math.max(this.bottom, box.y + box.height + 1);
    this.put(shape, box, look);
  }

  private put({ rows }: Shape, box: Box, look: string): void {
    this.written.push(box);
    const texts = rows.map((row, i) => textAt(row, box.x + 5, box.y + (i + 1) * (this.size + 3) - 2, this.size));
    this.parts.push(s("g", { class: "tag " + look }, s("rect", { ...box, rx: 5 }), ...texts));
  }
}

// distance is from a box to the nearest of some points.
function distance(b: Box, points: Point[]): number {
  let least = Infinity;
  for (const [x, y] of points) least = Math.min(least, (x - clamp(x, b.x, b.x + b.width)) ** 2 + (y - clamp(y, b.y, b.y + b.height)) ** 2);
  return Math.sqrt(least);
}
