// The steps of a run as slides. Each slide is one SVG drawing, which is projected or saved as it is.
import { s } from "../dom";
import { Cluster, type Room } from "../player/cluster";
import { type Pair } from "../player/layout";
import { Model } from "../player/model";
import { type Pace } from "../player/network";
import { cut, sizes, textAt, wrap } from "../player/type";
import { View } from "../view";

// A slide has 1280×720 px, and is drawn in larger units: the player's small text of 14 units has 20.4 px.
export const [pixelWidth, pixelHeight] = [1280, 720];
const [width, height] = [880, 495];
const margin = 10;
const inner = width - 2 * margin;
const captionHeight = 58;
const clusterHeight = 412;
const footerBaseline = 488;
const mostLines: Pair<number> = [4, 2]; // of a card, unless a step needs more
const type = { smallest: sizes.small, largest: 16, tag: sizes.small };
const captionWidth = inner - 14; // leaves room for the button that closes the presentation

// Deck has a cursor of its own, so drawing a slide does not move the player.
export class Deck {
  readonly view: View;
  readonly title: string;
  private readonly model: Model;
  private readonly cluster: Cluster;
  private readonly room: Room;

  // name tells a run from another one beside it.
  constructor(shown: View, pace: Pace, name: string | undefined, story = shown.story) {
    this.view = new View(shown.run);
    this.view.story = story;
    this.title = shown.run.doc.title + (name ? `, ${name}` : "");
    this.model = new Model(this.view, pace.unit);
    this.cluster = new Cluster(this.model, pace);
    const atSteps = (story?.steps ?? []).map((_, i) => {
      this.view.go(i);
      return this.cluster.cards(type);
    });
    this.view.step = shown.step;
    this.view.seek(shown.cursor, shown.record);
    const cards = [this.cluster.cards(type), ...atSteps].flat(); // of all steps, so that they keep their size
    const most = (server: boolean) => Math.max(1, ...cards.filter(({ node }) => shown.run.isServer(node) === server).map(({ face }) => face.lines.length));
    this.room = { width: inner, height: clusterHeight, type, lines: [Math.min(mostLines[0], most(true)), Math.min(mostLines[1], most(false))] };
  }

  // slides has a function that draws each step. A run without steps has one slide, of the cursor.
  slides(): (() => SVGElement)[] {
    const steps = this.view.story?.steps ?? [];
    if (steps.length === 0) return [() => this.draw()];
    return steps.map((_, i) => () => {
      this.view.go(i);
      return this.draw();
    });
  }

  // draw is the slide of the cursor.
  draw(): SVGElement {
    const { layout, network, cards, height: drawn } = this.cluster.draw(this.room);
    const scale = Math.min(1, clusterHeight / drawn);
    const nodes = cards.map((card) => {
      const box = layout.boxes.get(card.node);
      return box && s("g", { class: card.face.look, "data-node": card.face.name, transform: `translate(${box.x},${box.y})` }, ...card.draw(box));
    });
    const corner = [(width - scale * inner) / 2, captionHeight + (clusterHeight - scale * drawn) / 2];
    const cluster = s("g", { class: "cluster", transform: `translate(${corner}) scale(${scale})` }, ...network, ...nodes);
    return s("svg", { class: "slide", viewBox: `0 0 ${width} ${height}`, width: pixelWidth, height: pixelHeight },
      s("rect", { width, height }), cluster, this.caption(), ...this.footer());
  }

  // caption has two lines of large text, or three of small text.
  private caption(): SVGElement {
    const { text, wrong } = this.model.caption;
    const size = [sizes.caption, sizes.normal].find((x) => wrap(text, captionWidth / x).length <= 2) ?? sizes.small;
    const [first, second, ...rest] = wrap(text, captionWidth / size);
    const lines = [first, second, rest.join("")].map((line, i) => line && label(line, margin, 3 + 1.15 * size * (i + 1), captionWidth, size));
    return s("g", { class: wrong ? "title wrong" : "title" }, ...lines);
  }

  // footer names the run and the step. From the violation on, it says what is wrong.
  private footer(): SVGElement[] {
    const { story } = this.view;
    const violated = this.model.violated();
    const step = this.view.reached() + 1;
    const omitted = this.model.run.doc.nodes.length - this.model.nodes.length;
    const text = (violated ? `✗ ${story?.headline} · ` : "") + this.title + (omitted > 0 ? ` · clients not drawn: ${omitted}` : "");
    return [
      label(text, margin, footerBaseline, inner - 120, sizes.small, violated ? "wrong" : "soft"),
      label(step > 0 ? `step ${step} of ${story?.steps.length}` : "", width - margin, footerBaseline, 140, sizes.small, "soft right"),
    ];
  }
}

// label is one row of text that is at most as wide as room.
function label(text: string, x: number, y: number, room: number, size: number, look = ""): SVGElement {
  return textAt(cut(text, room / size), x, y, size, look);
}
