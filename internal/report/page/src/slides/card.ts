// A node on a slide: its name, its role, and those lines of its box in the player that the run is about.
import { s } from "../dom";
import { paintOf } from "../paint";
import { type Layout } from "../player/layout";
import { type Model } from "../player/model";
import { Kind } from "../player/states";
import { Tile } from "../player/tiles";
import { emsOf, sizes } from "../player/type";
import { label } from "./text";

export const mostLines = 3;
const headHeight = 26;
const lineHeight = 21;
const inset = 6;
const longestEntry = 6; // characters of a log entry that fit a card

// Line has a text and its classes.
type Line = [text: string, look: string];

// important matches the classes of the lines that stay longest.
const important = /outvoted|holds|outcome|unsynced|erased|skewed|term|paint/;

export function cardHeight(lines: number): number { return headHeight + lines * lineHeight + 3; }

export class Card {
  private readonly tile: Tile;

  constructor(private readonly model: Model, readonly node: number) {
    this.tile = new Tile(model, node);
    this.tile.width = 168;
  }

  // lines are all that the card could show at the cursor.
  lines(): Line[] {
    const { tile, model, node } = this;
    tile.draw(model.state(node), false);
    const lines = [...tile.element.children].slice(1).map((x): Line => [x.textContent?.trim() ?? "", x.className]);
    return [...this.operation(), ...lines.filter(([text, look]) => text && this.matters(look)), ...this.entry()];
  }

  draw({ boxes }: Layout): SVGElement | undefined {
    const box = boxes.get(this.node);
    if (!box) return undefined;
    const { x, y, width, height } = box;
    const room = width - 2 * inset;
    const all = this.lines();
    const kept = [...all.filter(([, look]) => important.test(look)), ...all.filter(([, look]) => !important.test(look))].slice(0, (height - headHeight) / lineHeight);
    const rows = all.filter((line) => kept.includes(line)).map(([text, look], i) => {
      const top = headHeight + 1 + i * lineHeight;
      const size = emsOf(text) * sizes.normal <= room ? sizes.normal : sizes.small;
      return s("g", { class: "says " + look }, s("rect", { x: 2, y: top, width: width - 4, height: lineHeight - 1 }), label(text, inset, top + 16, room, size, paintOf(text)));
    });
    const { className, firstElementChild: head } = this.tile.element;
    const name = this.model.run.name(this.node);
    return s("g", { class: className.replace("tile", "node"), transform: `translate(${x},${y})` },
      s("rect", { class: "frame", width, height, rx: 6 }),
      s("g", { class: "role" }, s("rect", { x: 1, y: 1, width: width - 2, height: headHeight - 1, rx: 5 }), label(name, inset, 19, room, sizes.normal),
        label(head?.lastChild?.textContent ?? "", width - inset, 19, room - emsOf(name) * sizes.normal, sizes.small, "right")),
      ...rows);
  }

  // matters reports whether a line of the box is in question. Timers need a caption that names them, and disks need a crash.
  private matters(look: string): boolean {
    const { caption, run } = this.model;
    if (look === "countdown") return /\btime(r|out)/i.test(caption.text);
    if (look.startsWith("disk ")) return run.outages.length > 0;
    return !["disk", "clock", "asks"].includes(look);
  }

  // operation is a client's latest request and what has come back.
  private operation(): Line[] {
    const { run, view } = this.model;
    const op = run.operations.filter((x) => x.client === this.node && x.begun <= view.record).at(-1);
    if (!op || run.isServer(this.node)) return [];
    const answered = op.ended > 0 && op.ended <= view.record;
    return [[op.asked.replace(/^\S+ /, ""), ""], answered ? ["→ " + (op.heard.split(" -> ")[1] ?? "done"), ""] : ["no result yet", "soft"]];
  }

  // entry is the last one of a replicated log, for which a slide has no panel.
  private entry(): Line[] {
    const { items } = this.model.state(this.node);
    const log = items.find((x) => x.kind === Kind.Log);
    const last = items.find((x) => x.kind === Kind.Entry && x.name === log?.name && x.index === log.m);
    if (!log || !last || last.text === "no-op") return [];
    const name = last.text.length <= longestEntry ? last.text : `entry ${last.index}`;
    return [[name + (last.index <= log.n ? " committed" : " pending"), "paint"]];
  }
}
