// The cursor, and what follows the pointer: a line in time, what each machine believed then, and what the
// thing pointed at is. It has a canvas of its own, so that moving repaints nothing else.

import { h, lasting, seconds } from "./dom";
import { pauseWord, type Scene } from "./run";
import { type Tracks } from "./tracks";

export class Margin {
  readonly canvas = h("canvas", { class: "margin", "aria-hidden": "true" });
  readonly tip = h("div", { class: "tip", role: "status", hidden: true });
  private x = -1;

  constructor(private readonly tracks: Tracks) {}

  fit(): void {
    const density = devicePixelRatio || 1;
    this.canvas.width = Math.round(this.tracks.width * density);
    this.canvas.height = Math.round(this.tracks.height * density);
    this.canvas.style.height = this.tracks.height + "px";
    this.draw();
  }

  draw(): void {
    const g = this.canvas.getContext("2d");
    const { view, ink, width, height, gutter, lanes } = this.tracks;
    if (!g || width === 0) return;
    const density = devicePixelRatio || 1;
    g.setTransform(density, 0, 0, density, 0, 0);
    g.clearRect(0, 0, width, height);
    const at = this.x > gutter ? this.tracks.time(this.x) : view.cursor;
    this.drawCursor(g);
    if (this.x > gutter) {
      g.fillStyle = ink.soft;
      g.fillRect(this.x, 18, 1, height);
    }
    g.textBaseline = "middle";
    const wide = gutter > 60 && lanes.height >= 28;
    for (const node of lanes.order) {
      const y = lanes.y[node] as number;
      const scene = view.run.scene(node, at);
      const words = wide && scene ? believed(scene, (n) => view.run.name(n)) : "";
      g.fillStyle = ink.ink;
      g.font = "650 13px system-ui, sans-serif";
      g.fillText(view.run.name(node), 10, words ? y - 7 : y);
      if (!words) continue;
      g.fillStyle = ink.soft;
      g.font = "11.5px system-ui, sans-serif";
      g.fillText(words, 10, y + 8, gutter - 14);
    }
  }

  private drawCursor(g: CanvasRenderingContext2D): void {
    const { view, ink, gutter, height } = this.tracks;
    const x = this.tracks.x(view.cursor);
    if (x < gutter) return;
    g.fillStyle = ink.lock;
    g.fill(new Path2D(`M${x - 7},0h14l-6,8V${height}h-2V8Z`));
  }

  // point says what is under the pointer.
  point(x: number, y: number): void {
    this.x = x;
    this.draw();
    const lines = x > this.tracks.gutter ? this.under(x, y) : [];
    this.tip.hidden = lines.length === 0;
    if (lines.length === 0) return;
    this.tip.replaceChildren(...lines.map((line, i) => h(i === 0 ? "b" : "span", {}, line)));
    const { width, height } = this.tracks;
    this.tip.style.left = Math.max(4, Math.min(width - this.tip.offsetWidth - 8, x + 14)) + "px";
    this.tip.style.top = (y + this.tip.offsetHeight + 24 > height ? y - this.tip.offsetHeight - 12 : y + 18) + "px";
  }

  leave(): void {
    this.x = -1;
    this.tip.hidden = true;
    this.draw();
  }

  private under(x: number, y: number): string[] {
    const { view, lanes } = this.tracks;
    const run = view.run;
    const at = this.tracks.time(x);
    const node = lanes.order.find((n) => Math.abs((lanes.y[n] as number) - y) < lanes.height * 0.3);
    const [early, late] = [this.tracks.time(x - 3), this.tracks.time(x + 3)];
    if (y < lanes.top) {
      const faults = run.doc.faults.filter((f) => run.time(f.from) <= late && (f.to === 0 || run.time(f.to) >= early));
      return faults.length > 0 ? ["faults at " + seconds(at, 1e5), ...faults.map((f) => f.text)] : [];
    }
    if (node !== undefined && !run.isServer(node)) {
      const op = run.operations.find((o) => o.client === node && o.from <= late && early <= o.to);
      if (op) {
        const how = op.ended ? `after ${lasting(op.to - op.from)}` + (op.by ? `, via ${run.name(op.by)}` : "") : "never completes";
        return [(op.heard || op.asked).replace(" -> ", " → "), how];
      }
    }
    const message = this.tracks.near(x, y);
    if (message >= 0) return this.message(message);
    const scene = node === undefined ? undefined : run.scene(node, at);
    if (node === undefined || !scene) return [];
    return [`${run.name(node)} ${believed(scene, (n) => run.name(n)) || "is up"}`, `${seconds(scene.from, 1e5)} to ${seconds(scene.to, 1e5)}`];
  }

  private message(j: number): string[] {
    const run = this.tracks.view.run;
    const { record, lost, from, to } = run.messages;
    const send = record[j] as number;
    const ends = `${run.name(run.col.node[send] as number)} → ${run.name(run.col.peer[send] as number)}`;
    const fate = lost[j] ? `did not arrive: ${run.fate(lost[j] as number)}` : `in flight for ${lasting((to[j] as number) - (from[j] as number))}`;
    return [`${ends}  ${run.type(send)}`, run.said(send), `${seconds(from[j] as number, 1e4)}, ${fate}`].filter((line) => line !== "" && line !== "{}");
  }
}

// believed is what a machine believed, in a few words.
export function believed(s: Scene, name: (node: number) => string): string {
  if (s.down) return "down";
  if (s.paused) return pauseWord(s);
  if (s.leads) return "★ " + s.role;
  if (s.stands) return "? candidate";
  if (s.lock) return "holds " + s.lock;
  return s.leader ? "follows " + name(s.leader) + (s.role ? " as " + s.role : "") : s.role;
}


