// The tracks: time to the right, one for each machine.

import { type Colours, colours } from "./colours";
import { after, clamp } from "./dom";
import { type Lanes, lanes, stack } from "./lanes";
import { drawMessages, path } from "./messages";
import { drawPartition, shadePartition } from "./partition";
import { type Scene } from "./run";
import { type View } from "./view";

const faultHeight = 18;
const axis = 22;

export class Tracks {
  readonly canvas = document.createElement("canvas");
  lanes: Lanes;
  gutter = 104;
  width = 0;
  height = 0;
  ink: Colours;
  g: CanvasRenderingContext2D;
  private readonly faults: { row: number; fault: number }[];
  private pending = 0;

  constructor(readonly view: View) {
    this.canvas.setAttribute("role", "img");
    this.canvas.className = "tracks";
    this.g = this.canvas.getContext("2d", { alpha: false }) as CanvasRenderingContext2D;
    this.ink = colours();
    this.faults = stack(view.run, 5);
    this.lanes = lanes(view, 0, false);
  }

  // fit makes the canvas as wide as there is room, and as high as its tracks need.
  fit(width: number): void {
    if (width <= 0) return;
    const narrow = width < 700;
    this.width = width;
    this.gutter = narrow ? 40 : 104;
    this.ink = colours();
    const rows = this.faults.reduce((n, f) => Math.max(n, f.row + 1), 0);
    this.lanes = lanes(this.view, axis + rows * faultHeight + 14, narrow);
    this.height = this.lanes.bottom + 12;
    const density = devicePixelRatio || 1;
    this.canvas.width = Math.round(width * density);
    this.canvas.height = Math.round(this.height * density);
    this.canvas.style.height = this.height + "px";
    this.g.setTransform(density, 0, 0, density, 0, 0);
    this.draw();
  }

  // later draws once before the next frame, however often it is asked.
  later(): void {
    this.pending ||= requestAnimationFrame(() => {
      this.pending = 0;
      this.draw();
    });
  }

  x(at: number): number {
    const { from, to } = this.view;
    return this.gutter + ((at - from) / (to - from)) * (this.width - this.gutter - 10);
  }

  time(x: number): number {
    const { from, to } = this.view;
    return from + ((x - this.gutter) / (this.width - this.gutter - 10)) * (to - from);
  }

  font(size: number, weight = 400): void { this.g.font = `${weight} ${size}px system-ui, "Segoe UI", Roboto, "Noto Sans", sans-serif`; }

  draw(): void {
    const { g, ink, width, height, gutter } = this;
    if (width === 0) return;
    g.fillStyle = ink.card;
    g.fillRect(0, 0, width, height);
    g.textBaseline = "middle";
    this.drawAxis();
    g.save();
    g.beginPath();
    g.rect(gutter, 0, width - gutter, height);
    g.clip();
    this.drawFaults();
    const crossing = drawMessages(this);
    for (const node of this.lanes.order) {
      if (this.view.run.isServer(node)) this.drawServer(node);
      else this.drawClient(node);
    }
    drawPartition(this);
    crossing();
    this.drawHits();
    this.drawMarks();
    this.drawPins();
    g.restore();
  }

  private drawAxis(): void {
    const { g, ink, width, gutter } = this;
    const { from, to } = this.view;
    const span = to - from;
    shadePartition(this);
    const rough = span / Math.max(2, (width - gutter) / 110);
    const unit = 10 ** Math.floor(Math.log10(rough));
    const tick = unit * ([1, 2, 5, 10].find((m) => m * unit >= rough) ?? 10);
    const digits = Math.max(0, -Math.floor(Math.log10(tick / 1e6) + 1e-9));
    this.font(11.5);
    g.textAlign = "center";
    for (let t = Math.max(0, Math.ceil(from / tick) * tick); t <= to; t += tick) {
      const x = this.x(t);
      if (x < gutter) continue;
      g.fillStyle = ink.line;
      g.fillRect(x, axis - 5, 1, this.lanes.bottom);
      g.fillStyle = ink.soft;
      if (x > gutter + 14 && x < width - 18) g.fillText((t / 1e6).toFixed(digits) + " s", x, 10);
    }
  }

  private drawFaults(): void {
    const { g, ink } = this;
    const run = this.view.run;
    let seen = 0;
    for (const { row, fault } of this.faults) {
      const f = run.doc.faults[fault];
      if (!f) continue;
      const [a, b] = [this.x(run.time(f.from)), this.x(f.to ? run.time(f.to) : run.end)];
      if (b < this.gutter || a > this.width) continue;
      seen++;
      const y = axis + row * faultHeight;
      g.fillStyle = ink.wall;
      g.beginPath();
      g.roundRect(a, y, Math.max(3, b - a), faultHeight - 4, 3);
      g.fill();
      g.fillStyle = ink.bg;
      this.label(f.words, Math.max(a, this.gutter), Math.min(b, this.width), y + 7.5, 600, 11);
    }
    if (seen > 0 || this.faults.length === 0) return;
    g.fillStyle = ink.soft;
    this.label("no faults in this time range", this.gutter, this.width, axis + 7.5, 400, 11.5);
  }

  // label writes a text where there is room for it, or as much of it as says something.
  label(text: string, from: number, to: number, y: number, weight = 400, size = 12): void {
    const { g } = this;
    const room = to - from - 12;
    if (room < 14) return;
    this.font(size, weight);
    g.textAlign = "left";
    let shown = text;
    if (g.measureText(text).width > room) {
      const fits = Math.floor((room / g.measureText(text).width) * text.length) - 1;
      if (fits < 3) return;
      shown = text.slice(0, fits) + "…";
    }
    g.fillText(shown, from + 6, y);
  }

  // visible are the scenes of a machine that the window shows. Those narrower than a pixel
  // are drawn as one.
  private *visible(node: number): Generator<[Scene, number, number]> {
    const { from, to } = this.view;
    const all = this.view.run.scenes[node] ?? [];
    let last = -1;
    let i = 0;
    for (let hi = all.length; i < hi; ) {
      const mid = (i + hi) >> 1;
      if ((all[mid] as Scene).to < from) i = mid + 1;
      else hi = mid;
    }
    for (; i < all.length; i++) {
      const scene = all[i] as Scene;
      if (scene.from > to) return;
      const [a, b] = [Math.max(this.gutter - 2, this.x(scene.from)), Math.min(this.width + 2, this.x(scene.to))];
      if (b - last < 0.7) continue;
      last = b;
      yield [scene, a, b];
    }
  }

  private drawServer(node: number): void {
    const { g, ink } = this;
    const run = this.view.run;
    const y = this.lanes.y[node] as number;
    const thick = Math.min(20, this.lanes.height * 0.55);
    for (const [s, a, b] of this.visible(node)) {
      const hue = run.hue(s.leads ? node : s.leader);
      const colour = ink.leader[hue] as string;
      g.fillStyle = colour;
      if (s.down) {
        for (let x = a; x < b; x += 6) g.fillRect(x, y - 1, 2, 2);
        g.fillStyle = ink.soft;
        this.label("down", a, b, y - 8, 400, 11);
      } else if (s.leads) {
        g.beginPath();
        g.roundRect(a, y - thick / 2, Math.max(1, b - a), thick, 4);
        g.fill();
        g.fillStyle = ink.onLeader[hue] as string;
        const words = `★ ${run.name(node)} believes it is the ${s.role}`;
        this.label(b - a < 170 ? "★ " + run.name(node) : words, a, b, y + 0.5, 650);
      } else if (s.stands) {
        g.strokeStyle = ink.soft;
        g.lineWidth = 1.5;
        g.strokeRect(a, y - thick / 2 + 1, Math.max(1, b - a), thick - 2);
        g.fillStyle = ink.soft;
        this.label(b - a > 110 ? "? candidate" : "?", a, b, y + 0.5, 600, 11);
      } else if (hue === 0) {
        for (let x = a; x < b; x += 9) g.fillRect(x, y - 1.5, Math.min(6, b - x), 3);
        g.fillStyle = ink.soft;
        if (s.role && b - a > 76 && this.lanes.height >= 30) this.label(s.role, a - 3, b, y - 10, 600, 11);
      } else {
        g.fillRect(a, y - 2.5, b - a, 5);
        g.fillStyle = ink.soft;
        if (b - a > 76 && this.lanes.height >= 30) this.label("follows " + run.name(s.leader), a - 3, b, y - 10, 600, 11);
      }
      if (s.paused) this.stripes(a, b, y, thick);
    }
  }

  // stripes lie over a machine whose process is paused.
  private stripes(a: number, b: number, y: number, thick: number, named = true): void {
    const { g, ink } = this;
    g.fillStyle = ink.card;
    for (let x = a + 3; x < b; x += 8) g.fillRect(x, y - thick / 2 - 1, 4, thick + 2);
    g.fillStyle = ink.soft;
    if (named) this.label("‖ paused", a, b, y - thick / 2 - 7, 600, 11);
  }

  private drawClient(node: number): void {
    const { g, ink } = this;
    const run = this.view.run;
    const y = this.lanes.y[node] as number;
    const thick = Math.min(18, this.lanes.height * 0.5);
    const rows = run.operations.reduce((n, op) => (op.client === node ? Math.max(n, op.row + 1) : n), 1);
    const high = Math.min(thick, (this.lanes.height * 0.8) / rows);
    const last: number[] = []; // by row
    for (const op of run.operations) {
      if (op.client !== node || op.to < this.view.from || op.from > this.view.to) continue;
      const [a, b] = [Math.max(this.gutter - 4, this.x(op.from)), Math.min(this.width + 4, this.x(op.to))];
      if (b - (last[op.row] ?? -1) < 0.7) continue;
      last[op.row] = b;
      const middle = y + (op.row - (rows - 1) / 2) * high;
      const hue = run.hue(op.by) || run.hue(run.scene(op.by, op.to)?.leader ?? 0);
      g.globalAlpha = op.ended ? 0.42 : 1;
      g.fillStyle = op.ended ? (ink.leader[hue] as string) : ink.line;
      g.fillRect(a, middle - high / 2, Math.max(1, b - a - 0.5), high);
      g.globalAlpha = 1;
      if (b - a < 40 || (rows > 1 && high < 11)) continue;
      g.fillStyle = ink.ink;
      const text = (op.heard || op.asked + " → no response").replace(/^\S+ /, "").replace(" -> ", " → ");
      this.label(text, a - 2, b, middle + 0.5, 400, 11.5);
    }
    for (const [s, a, b] of this.visible(node)) {
      if (s.lock) {
        g.fillStyle = ink.lock;
        g.fillRect(a, y + thick / 2 + 1, Math.max(1, b - a), 5);
        const words = `holds ${s.lock}${s.paused ? ", paused" : ""}`;
        if (this.lanes.height >= 30) this.label(words, a - 4, b, y - thick / 2 - 5, 650, 11);
      }
      if (s.paused) this.stripes(a, b, y, thick, s.lock === "");
    }
  }

  // drawHits marks what the search has found.
  private drawHits(): void {
    const { g, ink } = this;
    const run = this.view.run;
    let last = -9;
    this.view.hits.forEach((record, i) => {
      const x = this.x(run.time(record));
      const chosen = i === this.view.hit;
      if (x < this.gutter || x > this.width || (x - last < 2 && !chosen)) return;
      last = x;
      const y = this.lanes.y[run.col.node[record] as number] || this.lanes.top;
      g.strokeStyle = ink.found;
      g.lineWidth = chosen ? 4 : 2;
      g.beginPath();
      g.arc(x, y, chosen ? 12 : 7, 0, 7);
      g.stroke();
    });
  }

  private drawMarks(): void {
    const { g, ink, height, width } = this;
    this.font(11.5, 650);
    g.textAlign = "left";
    for (const { at, text } of this.view.marks) {
      const x = this.x(at);
      if (x < this.gutter || x > width) continue;
      const wide = g.measureText(text).width + 10;
      const left = Math.min(x - 1, width - wide);
      g.fillStyle = ink.lock;
      g.fillRect(x - 1, axis, 2, height);
      g.fillRect(left, height - 17, wide, 17);
      g.fillStyle = ink.card;
      g.fillText(text, left + 5, height - 8);
    }
  }

  private drawPins(): void {
    const { g, ink } = this;
    const used: [number, number][] = [];
    (this.view.story?.steps ?? []).forEach((step, i) => {
      const at = this.x(step.at_ns / 1000);
      if (at < this.gutter - 12 || at > this.width + 12) return;
      const y = this.pinned(step.record, step.map.arrow?.to ?? step.text.split(/[ :,]/)[0] ?? "");
      let x = clamp(at, this.gutter + 11, this.width - 12);
      while (used.some(([a, b]) => Math.abs(a - x) < 20 && Math.abs(b - y) < 20)) x += 21;
      used.push([x, y]);
      if (i === this.view.step) {
        g.fillStyle = step.impossible ? ink.bad : ink.ink;
        for (let q = axis; q < this.lanes.bottom; q += 7) g.fillRect(at - 0.5, q, 1.5, 4);
      }
      g.fillStyle = ink.card;
      g.beginPath();
      g.arc(x, y, 13, 0, 7);
      g.fill();
      g.fillStyle = step.impossible ? ink.bad : ink.ink;
      g.beginPath();
      if (step.impossible) g.roundRect(x - 10, y - 10, 20, 20, 5);
      else g.arc(x, y, 10.5, 0, 7);
      g.fill();
      g.fillStyle = ink.card;
      this.font(12.5, 700);
      g.textAlign = "center";
      g.fillText(String(i + 1), x, y + 0.5);
    });
  }

  // pinned is where the pin of a step goes: on the edge of a machine's track, or of a wall.
  private pinned(record: number, name: string): number {
    const { y, height, top, wall, walls } = this.lanes;
    if (wall?.from === record && walls[0] !== undefined) return walls[0];
    const node = this.view.run.number(name) || (this.view.run.col.node[record] as number);
    return node ? (y[node] as number) - height * 0.42 : top - 4;
  }

  // chosen are the messages that led to the selected step, or the one that is pointed out.
  chosen(): Set<number> {
    if (this.view.message) return new Set([this.view.message]);
    const step = this.view.story?.steps[this.view.step];
    return new Set(step ? path(this.view.run, step.record) : []);
  }

  // near is the message whose line passes nearest to a point, if one does.
  near(x: number, y: number): number {
    const { from, to, record, lost } = this.view.run.messages;
    const { node, peer } = this.view.run.col;
    let best = -1;
    let distance = 7;
    const [a, b] = [after(from, this.view.from - 2e5), after(from, this.view.to)];
    if (b - a > 20_000) return -1;
    for (let j = a; j < b; j++) {
      const send = record[j] as number;
      const [y0, y1] = [this.lanes.y[node[send] as number] as number, this.lanes.y[peer[send] as number] as number];
      if ((y - y0) * (y - y1) > 0 || y0 === y1) continue;
      const [x0, x1] = [this.x(from[j] as number), this.x((lost[j] ? from[j] : to[j]) as number)];
      const d = Math.abs(x0 + ((y - y0) / (y1 - y0)) * (x1 - x0) - x);
      if (d < distance) [best, distance] = [j, d];
    }
    return best;
  }
}
