// The steps of a run as slides. Each slide is one SVG drawing, which is projected or saved as it is.
import { s } from "../dom";
import { captionOf } from "../player/caption";
import { type Layout, type Pair } from "../player/layout";
import { Lines } from "../player/lines";
import { Model } from "../player/model";
import { heartbeat, Network, type Pace } from "../player/network";
import { fitsARing, Ring } from "../player/ring";
import { sizes } from "../player/type";
import { View } from "../view";
import { Card, cardHeight, mostLines } from "./card";
import { Grid } from "./grid";
import { label, wrap } from "./text";

// A slide has 1280×720 px, and is drawn in larger units: the player's small text of 14 units has 20.4 px.
export const [pixelWidth, pixelHeight] = [1280, 720];
const [width, height] = [880, 495];
const margin = 10;
const inner = width - 2 * margin;
const captionHeight = 58;
const clusterHeight = 412;
const footerBaseline = 488;
const clientLines = 2;
const captionWidth = inner - 14; // leaves room for the button that closes the presentation

// Deck has a cursor of its own, so drawing a slide does not move the player.
export class Deck {
  readonly view: View;
  readonly title: string;
  private readonly model: Model;
  private readonly cards: Card[];
  private readonly needed: number; // the most lines of a server at any step, so that the cards keep their size

  // name tells a run from another one beside it.
  constructor(shown: View, private readonly pace: Pace, name: string | undefined, story = shown.story) {
    this.view = new View(shown.run);
    this.view.story = story;
    this.title = shown.run.doc.title + (name ? `, ${name}` : "");
    this.model = new Model(this.view, pace.unit);
    this.cards = this.model.nodes.map((node) => new Card(this.model, node));
    const atSteps = (story?.steps ?? []).map((_, i) => {
      this.view.go(i);
      return this.serverLines();
    });
    this.view.step = shown.step;
    this.view.seek(shown.cursor, shown.record);
    this.needed = Math.max(this.serverLines(), ...atSteps);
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
    const { model } = this;
    model.caption = captionOf(model);
    const layout = this.arrange();
    const top = captionHeight + Math.max(0, clusterHeight - layout.height) / 2;
    const network = new Network(model, layout, this.pace, !heartbeat.test(model.caption.text)); // they would fill every slide
    const cluster = s("g", { class: "cluster", transform: `translate(${margin},${top})` },
      ...network.draw(), ...this.cards.map((card) => card.draw(layout)));
    return s("svg", { class: "slide", viewBox: `0 0 ${width} ${height}`, width: pixelWidth, height: pixelHeight },
      s("rect", { width, height }), cluster, this.caption(), ...this.footer());
  }

  private serverLines(): number {
    const { model } = this;
    model.caption = captionOf(model);
    return Math.max(0, ...this.cards.filter((card) => model.run.isServer(card.node)).map((card) => card.lines().length));
  }

  // arrange leaves out lines of the cards until the cluster fits, because the text must not get smaller.
  private arrange(): Layout {
    const { model } = this;
    for (let lines = mostLines; lines > 0; lines--) {
      const heights = [this.needed, clientLines].map((most) => cardHeight(Math.min(lines, most))) as Pair<number>;
      const ringDepth = clusterHeight - (model.nodes.length > model.run.doc.servers ? heights[1] + 32 : 0);
      const layout = fitsARing(model, inner) ? new Ring(model, model.wall(), inner, heights, ringDepth) : new Lines(model, model.wall(), inner, heights);
      if (layout.height <= clusterHeight) return layout;
    }
    return new Grid(model, inner, clusterHeight);
  }

  // caption has two lines of large text, or three of small text.
  private caption(): SVGElement {
    const { text, wrong } = this.model.caption;
    const size = [sizes.caption, sizes.normal].find((x) => wrap(text, captionWidth / x).length <= 2) ?? sizes.small;
    const [first, second, ...rest] = wrap(text, captionWidth / size);
    const lines = [first, second, rest.join(" ")].map((line, i) => line && label(line, margin, 3 + 1.15 * size * (i + 1), captionWidth, size));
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
