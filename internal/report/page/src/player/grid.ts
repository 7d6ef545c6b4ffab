// The layout of a cluster that is too large for a ring or two lines on a slide.
import { type Wall } from "../data";
import { type Box, type Layout, type Route } from "./layout";
import { type Model } from "./model";
import { findRoute } from "./route";

// Grid has no zones, so a partition is drawn as cut links.
export class Grid implements Layout {
  readonly boxes = new Map<number, Box>();
  readonly sides = new Map<number, number>();
  readonly zones: Box[] = [];
  readonly wall: Wall | undefined;

  constructor(model: Model, readonly width: number, readonly height: number) {
    const columns = Math.ceil(Math.sqrt(model.nodes.length));
    const [across, down] = [width / columns, height / Math.ceil(model.nodes.length / columns)];
    const size = { width: across * 0.76, height: down * 0.7 };
    this.wall = model.wall();
    model.nodes.forEach((node, i) => {
      if (model.present().includes(node)) this.boxes.set(node, { x: across * ((i % columns) + 0.12), y: down * (Math.floor(i / columns) + 0.15), ...size });
    });
  }

  route(from: number, to: number): Route { return findRoute(this, from, to); }
}
