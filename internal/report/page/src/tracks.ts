// The tracks: time to the right, one for each machine.

import { axisHeight as axis, drawAxis } from "./axis";
import { type Colours, colours } from "./colours";
import { type Step } from "./data";
import { along, font, Labels } from "./labels";
import { type Lanes, lanes, stack } from "./lanes";
import { drawMessages, inWindow, lineOf, path } from "./messages";
import { drawOperations, drawScenes, placeOutages } from "./nodes";
import { drawPartition, shadePartition } from "./partition";
import { labelOf } from "./steps";
import { type View } from "./view";

const faultHeight = 18;

interface Pin { step: Step; index: number; x: number; y: number }

export class Tracks {
  readonly canvas = document.createElement("canvas");
  lanes: Lanes;
  gutter = 104;
  width = 0;
  height = 0;
  ink: Colours;
  g: CanvasRenderingContext2D;
  labels: Labels; // of the current drawing
  private readonly faults: { row: number; fault: number }[];
  private pending = 0;

  constructor(readonly view: View) {
    this.canvas.setAttribute("role", "img");
    this.canvas.className = "tracks";
    this.g = this.canvas.getContext("2d", { alpha: false }) as CanvasRenderingContext2D;
    this.ink = colours();
    this.faults = stack(view.run);
    this.labels = new Labels(this.g, 0, 0);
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
    this.height = this.lanes.bottom + (this.view.scale.folds.length > 0 ? 26 : 12);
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

  x(at: number): number { return this.gutter + this.view.share(at) * (this.width - this.gutter - 10); }
  time(x: number): number { return this.view.time((x - this.gutter) / (this.width - this.gutter - 10)); }

  // draw paints from back to front. Labels take their room in the order of their importance.
  draw(): void {
    const { g, ink, width, height, gutter } = this;
    if (width === 0) return;
    g.fillStyle = ink.card;
    g.fillRect(0, 0, width, height);
    g.textBaseline = "middle";
    this.labels = new Labels(g, gutter, width);
    g.save();
    g.beginPath();
    g.rect(gutter, 0, width - gutter, height);
    g.clip();
    const pins = this.placePins();
    shadePartition(this);
    drawAxis(this);
    this.drawFaults();
    const finishMessages = drawMessages(this);
    const labelOperations = drawOperations(this);
    const drawOutages = placeOutages(this);
    for (const node of this.lanes.order) drawScenes(this, node);
    drawOutages();
    drawPartition(this);
    labelOperations();
    finishMessages();
    this.drawHits();
    this.drawMarks();
    for (const pin of pins) this.drawPin(pin);
    this.labels.write();
    g.restore();
  }

  private drawFaults(): void {
    const { g, ink, labels } = this;
    const run = this.view.run;
    const bars = this.faults.flatMap(({ row, fault }) => {
      const f = run.doc.faults[fault];
      if (!f) return [];
      const [left, top] = [this.x(run.time(f.from)), axis + row * faultHeight];
      const right = Math.max(left + 3, this.x(f.to ? run.time(f.to) : run.end));
      return right < this.gutter || left > this.width ? [] : [{ words: f.words, left, right, top, bottom: top + faultHeight - 4 }];
    });
    labels.bars.push(...bars);
    g.fillStyle = ink.wall;
    for (const { words, left, right, top, bottom } of bars) {
      g.beginPath();
      g.roundRect(left, top, right - left, bottom - top, 3);
      g.fill();
      const [y, style] = [(top + bottom) / 2, { colour: ink.bg, weight: 600 }];
      const whole = labels.inside(words, left, right, y, style) ||
        labels.near(words, [{ x: right + 1, y, side: 1 }, { x: left - 1, y, side: -1 }], { colour: ink.wall, behind: ink.card, weight: 600 });
      if (!whole) labels.cut(words, left, right, y, style);
    }
    if (bars.length === 0 && this.faults.length > 0) labels.inside("no faults in this time range", this.gutter, this.width, axis + 7, { colour: ink.soft });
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
    g.font = font(11.5, 650);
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

  // placePins finds a place for the number of each step. Those that would overlap move right, or at the edge left.
  private placePins(): Pin[] {
    const pins: Pin[] = [];
    const most = 16;
    (this.view.story?.steps ?? []).forEach((step, index, all) => {
      if (all.length > most && !step.impossible && !step.fault && index !== this.view.step) return;
      const at = this.x(step.at_ns / 1000);
      if (at < this.gutter - 12 || at > this.width + 12) return;
      const pin = { step, index, x: Math.max(at, this.gutter + 11), y: this.pinned(step) };
      while (pins.some((p) => Math.abs(p.x - pin.x) < 23 && Math.abs(p.y - pin.y) < 23)) pin.x++;
      pins.push(pin);
    });
    pins.sort((a, b) => b.x - a.x).forEach((pin, i) => {
      pin.x = Math.min(pin.x, this.width - 12, ...pins.slice(0, i).filter((p) => Math.abs(p.y - pin.y) < 23).map((p) => p.x - 23));
      this.labels.reserve(pin.x, pin.y, 12);
    });
    return pins;
  }

  private drawPin({ step, index, x, y }: Pin): void {
    const { g, ink } = this;
    g.fillStyle = step.impossible ? ink.bad : ink.ink;
    if (index === this.view.step) for (let q = axis; q < this.lanes.bottom; q += 7) g.fillRect(this.x(step.at_ns / 1000) - 0.5, q, 1.5, 4);
    g.strokeStyle = ink.card;
    g.lineWidth = 3;
    g.beginPath();
    g.roundRect(x - 10.5, y - 10.5, 21, 21, step.impossible ? 5 : 10.5);
    g.stroke();
    g.fill();
    g.fillStyle = ink.card;
    g.font = font(12.5, 700);
    g.textAlign = "center";
    g.fillText(labelOf(this.view.story, index), x, y + 0.5, 19);
  }

  // pinned is the y of a step's pin: on a wall, or at the edge of a node's track, away from the step's message.
  private pinned({ record, text, map: { arrow } = {} }: Step): number {
    const { y, height, top, wall, walls } = this.lanes;
    const { run } = this.view;
    if (wall?.from === record && walls[0] !== undefined) return walls[0];
    const [own, other] = !arrow ? [text.split(/[ :,]/)[0]] : arrow.lost ? [arrow.from, arrow.to] : [arrow.to, arrow.from];
    const track = y[run.number(own ?? "") || (run.col.node[record] as number)];
    const peer = y[run.number(other ?? "") || (run.col.peer[run.col.cause[record] ?? 0] as number)];
    return track ? track + (peer && peer < track ? 1 : -1) * Math.min(21, height * 0.42) : top - 4;
  }

  // chosen are the messages that led to the selected step.
  chosen(): Set<number> {
    const step = this.view.story?.steps[this.view.step];
    return new Set(step ? path(this.view.run, step.record) : []);
  }

  // near is the message whose line passes nearest to a point, if one does.
  near(x: number, y: number): number {
    let best = -1;
    let distance = 7;
    const shown = inWindow(this.view);
    if (shown.length > 20_000) return -1;
    for (const j of shown) {
      const line = lineOf(this, j);
      if ((y - line[1]) * (y - line[3]) > 0) continue;
      const d = Math.abs(along(line, y) - x) * Math.abs(Math.sin(Math.atan2(line[3] - line[1], line[2] - line[0])));
      if (d < distance) [best, distance] = [j, d];
    }
    return best;
  }
}
