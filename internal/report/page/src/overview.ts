// The whole run as a thin strip, with the window on it and a mark for each violation.

import { clamp, h } from "./dom";
import { type Tracks } from "./tracks";

const height = 58;

export class Overview {
  readonly canvas = h("canvas", { class: "overview", "aria-hidden": "true" });
  private picture: HTMLCanvasElement | undefined; // it changes with the size only

  constructor(private readonly tracks: Tracks) {
    let held = false;
    const move = (e: PointerEvent) => {
      const { view } = tracks;
      const share = (e.offsetX - tracks.gutter) / (tracks.width - tracks.gutter - 10);
      view.center(view.scale.time(share * view.scale.position(view.run.end)));
    };
    this.canvas.addEventListener("pointerdown", (e) => {
      held = true;
      this.canvas.setPointerCapture(e.pointerId);
      move(e);
    });
    this.canvas.addEventListener("pointermove", (e) => held && move(e));
    for (const end of ["pointerup", "pointercancel"]) this.canvas.addEventListener(end, () => (held = false));
  }

  private x(at: number): number {
    const { scale, run } = this.tracks.view;
    return this.tracks.gutter + (scale.position(at) / scale.position(run.end)) * (this.tracks.width - this.tracks.gutter - 10);
  }

  fit(): void {
    const density = devicePixelRatio || 1;
    for (const canvas of [this.canvas, (this.picture = document.createElement("canvas"))]) {
      canvas.width = Math.round(this.tracks.width * density);
      canvas.height = Math.round(height * density);
    }
    this.canvas.style.height = height + "px";
    const g = this.picture.getContext("2d");
    if (g) {
      g.setTransform(density, 0, 0, density, 0, 0);
      this.paint(g);
    }
    this.draw();
  }

  private paint(g: CanvasRenderingContext2D): void {
    const { ink, view, width, lanes, gutter } = this.tracks;
    const run = view.run;
    g.fillStyle = ink.bg;
    g.fillRect(0, 0, width, height);
    g.fillStyle = ink.line;
    for (const f of run.doc.faults) {
      const [a, b] = [this.x(run.time(f.from)), this.x(f.to ? run.time(f.to) : run.end)];
      g.fillRect(a, 3, Math.max(1, b - a), height - 16);
    }
    const servers = lanes.order.filter((n) => run.isServer(n));
    const row = Math.min(8, (height - 18) / Math.max(1, servers.length));
    servers.forEach((node, i) => {
      let last = -1;
      for (const s of run.scenes[node] ?? []) {
        const [a, b] = [this.x(s.from), this.x(s.to)];
        if (s.down || b - last < 0.5) continue;
        last = b;
        g.fillStyle = ink.leader[run.hue(s.leads ? node : s.stands ? 0 : s.leader)] as string;
        const thick = s.leads ? row - 1 : 1.5;
        g.fillRect(a, 4 + row * (i + 0.5) - thick / 2, Math.max(0.6, b - a), thick);
      }
    });
    g.fillStyle = ink.soft;
    g.font = "11.5px system-ui, sans-serif";
    g.textBaseline = "middle";
    g.fillText(gutter > 60 ? "whole run" : "run", 10, height / 2 - 4);
    g.fillStyle = ink.bad;
    for (const record of run.doc.findings) {
      const x = this.x(run.time(record));
      g.beginPath();
      g.moveTo(x - 5, height - 1);
      g.lineTo(x + 5, height - 1);
      g.lineTo(x, height - 10);
      g.fill();
    }
  }

  draw(): void {
    const g = this.canvas.getContext("2d");
    const { view, ink, gutter, width } = this.tracks;
    if (!g || !this.picture || width === 0) return;
    const density = devicePixelRatio || 1;
    g.setTransform(1, 0, 0, 1, 0, 0);
    g.drawImage(this.picture, 0, 0);
    g.setTransform(density, 0, 0, density, 0, 0);
    const [a, b] = [clamp(this.x(view.from), gutter, width), clamp(this.x(view.to), gutter, width)];
    g.fillStyle = ink.bg;
    g.globalAlpha = 0.6;
    g.fillRect(gutter, 0, a - gutter, height);
    g.fillRect(b, 0, width - b, height);
    g.globalAlpha = 1;
    g.strokeStyle = ink.ink;
    g.lineWidth = 1.5;
    g.strokeRect(a, 1, Math.max(3, b - a), height - 2);
    g.fillStyle = ink.lock;
    g.fillRect(this.x(view.cursor) - 1, 0, 2, height);
  }
}
