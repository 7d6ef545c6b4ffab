// One run at the cursor: a caption, the cluster, and the panels.
import { clamp, counted, h, s } from "../dom";
import { stepList } from "../steps";
import { captionOf } from "./caption";
import { crashPanels } from "./disk";
import { type Layout, type Pair } from "./layout";
import { Lines } from "./lines";
import { electionPanels, logPanels } from "./logs";
import { type Model } from "./model";
import { Network, type Pace } from "./network";
import { detailPanel, largestPanels, leasePanels, operationPanels, type Panel, transactionPanels } from "./panels";
import { patch } from "./patch";
import { fitsARing, Ring } from "./ring";
import { Tile } from "./tiles";
import { shrink, sizes } from "./type";

const widthForASide = 940; // px, from which the steps and panels stand beside the cluster
const phone = 760; // px, as in player.css
const gap = 16;
const panelInset = 18; // both borders and paddings

// unfolded has the panels that were opened or closed by hand. It outlives a player.
const unfolded = new Map<string, boolean>();

export class Picture {
  readonly element: HTMLElement;
  private readonly caption = h("p", { class: "caption" });
  private readonly network = s("svg", { "aria-hidden": "true" });
  private readonly cluster: HTMLElement;
  private readonly side = h("div", { class: "side" });
  private readonly tiles: Tile[];
  private readonly panels: { panel: Panel; box: HTMLDetailsElement; body: HTMLElement }[];
  private layout: Layout | undefined;
  private widths = { cluster: 0, panel: 0 };

  constructor(private readonly model: Model, private readonly pace: Pace, label: string | undefined) {
    this.tiles = model.nodes.map((node) => new Tile(model, node));
    const subject = [...transactionPanels(model), ...leasePanels(model)];
    const consensus = [...logPanels(model), ...electionPanels(model)];
    const closed = subject.length > 0 || consensus.length > 2 ? consensus : [];
    const panels = [...subject, ...consensus, ...operationPanels(model), ...crashPanels(model), ...largestPanels(model)];
    this.panels = [...panels.map((panel) => this.frame(panel, !closed.includes(panel))), this.frame(detailPanel(model), false)];
    this.cluster = h("div", { class: "cluster" }, this.network, ...this.tiles.map((tile) => tile.element));
    const omitted = model.run.doc.nodes.length - model.nodes.length;
    const note = (omitted > 0 ? `Not drawn: ${counted(omitted, "more client")}. ` : "") + (model.run.doc.note ?? "");
    this.element = h("div", { class: "picture" }, label && h("h3", {}, label), this.caption, this.cluster, this.side, note && h("p", { class: "note" }, note));
  }

  titles(): string[] { return this.panels.map(({ panel }) => panel.title); }

  // listPanels puts each into the row of its title, which it has in all pictures of a player.
  listPanels(titles: string[]): void {
    const rows = this.panels.map(({ panel, box }) => ({ box, row: titles.indexOf(panel.title) })).sort((a, b) => a.row - b.row);
    for (const { box, row } of rows) box.style.setProperty("--row", String(row));
    this.side.append(h("div", { class: "panels" }, ...rows.map(({ box }) => box)));
  }

  // listSteps adds those of the summary.
  listSteps(): void { this.side.prepend(stepList(this.model.view)); }

  // fit puts the steps and the panels beside the cluster if there is room, and otherwise below it.
  fit(width: number): void {
    const wide = width >= widthForASide;
    const side = wide ? clamp(width * 0.35, 370, 560) : width;
    this.widths = { cluster: wide ? width - side - gap : width, panel: side - panelInset };
    this.element.classList.toggle("wide", wide);
    this.element.style.setProperty("--side", side + "px");
    this.layout = undefined;
    this.draw();
  }

  // showSelection opens the panel of the selected node.
  showSelection(): void {
    const details = this.panels.at(-1);
    if (details) details.box.open = this.model.view.selected.size > 0;
    this.drawNodes();
  }

  draw(): void {
    if (this.widths.cluster <= 0) return;
    const { model } = this;
    if (!this.layout || this.layout.wall !== model.wall() || this.layout.boxes.size !== model.present().length) this.layout = this.arrange();
    this.describe();
    this.network.replaceChildren(...new Network(model, this.layout, this.pace).draw());
    this.drawNodes();
    this.element.dataset["record"] = String(model.view.record);
  }

  private drawNodes(): void {
    const states = this.model.nodes.map((node) => this.model.state(node));
    const { scale, unit } = this.pace;
    const { cursor, run } = this.model.view;
    const lately = scale.time(scale.position(cursor) - 3 * unit); // an outage may be shorter than a frame
    const restarted = run.outages.filter((o) => o.to !== undefined && o.from >= lately && o.to <= cursor).map((o) => o.node);
    states.forEach((state, i) => this.tiles[i]?.draw(state, restarted.includes(state.node)));
    for (const { panel, box, body } of this.panels) {
      if (!box.open) continue;
      const parts = panel.draw(states, this.widths.panel);
      if (parts) patch(body, parts.length > 0 ? parts : [h("small", {}, "none")]);
    }
  }

  private frame(panel: Panel, open: boolean) {
    const body = h("div");
    const summary = h("summary", { onclick: () => unfolded.set(panel.title, !box.open) }, h("b", {}, panel.title), " ", h("small", {}, panel.key));
    const box: HTMLDetailsElement = h("details", { class: panel.name, open: unfolded.get(panel.title) ?? open, ontoggle: () => this.draw() }, summary, body);
    return { panel, box, body };
  }

  private arrange(): Layout {
    const { model, tiles } = this;
    const present = tiles.filter((t) => model.present().includes(t.node));
    const heights = [true, false].map((server) => Math.max(0, ...present.filter((t) => model.run.isServer(t.node) === server).map((t) => t.height)));
    const layout = new (fitsARing(model, this.widths.cluster) ? Ring : Lines)(model, model.wall(), this.widths.cluster, heights as Pair<number>);
    this.cluster.style.height = layout.height + "px";
    for (const tile of tiles) {
      const { node, element } = tile;
      element.hidden = !layout.boxes.has(node);
      const { x = 0, y = 0, width = 0, height = 0 } = layout.boxes.get(node) ?? {};
      Object.assign(element.style, { left: x + "px", top: y + "px", width: width + "px", height: height + "px" });
      tile.width = width;
    }
    return layout;
  }

  private describe(): void {
    const { model, caption } = this;
    model.caption = captionOf(model);
    const { text, wrong } = model.caption;
    caption.classList.toggle("wrong", Boolean(wrong));
    caption.title = text;
    patch(caption, [new Text(model.view.cursor >= model.run.end && model.view.record === model.run.doc.records && !model.view.story?.property ? "The run has ended." : text)]);
    const width = this.widths.cluster;
    const [lines, size] = innerWidth <= phone ? [3, sizes.small] : [2, sizes.caption];
    shrink(caption, (lines - 0.3) * width, size); // some room is lost where lines break
  }
}
