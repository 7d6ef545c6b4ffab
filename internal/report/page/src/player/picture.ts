// One run at the cursor: a caption, the cluster, and the panels.
import { clamp, counted, h, s } from "../dom";
import { stepList } from "../steps";
import { Cluster, type Drawing } from "./cluster";
import { crashPanels } from "./disk";
import { latencyPanels } from "./latency";
import { electionPanels, logPanels } from "./logs";
import { type Model } from "./model";
import { type Pace } from "./network";
import { detailPanel, largestPanels, leasePanels, operationPanels, type Panel, transactionPanels } from "./panels";
import { patch } from "./patch";
import { shrink, sizes, smallest } from "./type";

const widthForASide = 940; // px, from which the steps and panels stand beside the cluster
const phone = 760; // px, as in player.css
const gap = 16;
const type = { smallest, largest: sizes.large, tag: sizes.small };
const phoneType = { ...type, tag: sizes.tiny };
const panelInset = 18; // both borders and paddings

// unfolded has the panels that were opened or closed by hand. It outlives a player.
const unfolded = new Map<string, boolean>();

export class Picture {
  readonly element: HTMLElement;
  private readonly caption = h("p", { class: "caption" });
  private readonly network = s("svg", { "aria-hidden": "true" });
  private readonly cluster: HTMLElement;
  private readonly side = h("div", { class: "side" });
  private readonly drawer: Cluster;
  private readonly tiles: Map<number, HTMLButtonElement>; // by node
  private readonly panels: { panel: Panel; box: HTMLDetailsElement; body: HTMLElement }[];
  private widths = { cluster: 0, panel: 0 };

  constructor(private readonly model: Model, pace: Pace, label: string | undefined) {
    this.drawer = new Cluster(model, pace);
    this.tiles = new Map(model.nodes.map((node) => [node, h("button", { type: "button", "data-node": model.run.name(node), onclick: () => this.select(node) }, s("svg"))]));
    const subject = [...transactionPanels(model), ...leasePanels(model)];
    const consensus = [...logPanels(model), ...electionPanels(model)];
    const closed = subject.length > 0 || consensus.length > 2 ? consensus : [];
    const panels = [...subject, ...consensus, ...operationPanels(model), ...crashPanels(model), ...latencyPanels(model), ...largestPanels(model)];
    this.panels = [...panels.map((panel) => this.frame(panel, !closed.includes(panel))), this.frame(detailPanel(model), false)];
    this.cluster = h("div", { class: "cluster" }, this.network, ...this.tiles.values());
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
    this.draw();
  }

  // showSelection opens the panel of the selected node.
  showSelection(): void {
    const details = this.panels.at(-1);
    if (details) details.box.open = this.model.view.selected.size > 0;
    for (const [node, tile] of this.tiles) tile.setAttribute("aria-pressed", String(this.model.view.selected.has(node)));
    this.drawPanels();
  }

  draw(): void {
    if (this.widths.cluster <= 0) return;
    const { model } = this;
    const movable = this.cluster.matches(".movable"); // the reader may click on any message
    const drawing = this.drawer.draw({ width: this.widths.cluster, type: innerWidth <= phone ? phoneType : type }, movable);
    this.cluster.style.height = drawing.height + "px";
    this.cluster.classList.toggle("diagram", Boolean(model.diagram));
    this.network.replaceChildren(...drawing.network);
    this.drawNodes(drawing);
    this.describe();
    this.drawPanels();
    this.element.dataset["record"] = String(model.view.record);
  }

  private select(node: number): void {
    const { view } = this.model;
    const was = view.selected.delete(node);
    view.selected.clear();
    if (!was) view.selected.add(node);
    view.tell("select");
  }

  // drawNodes puts each card into a button.
  private drawNodes({ layout, cards }: Drawing): void {
    for (const [node, tile] of this.tiles) {
      const [box, card] = [layout.boxes.get(node), cards.find((x) => x.node === node)];
      tile.hidden = !box;
      if (!box || !card) continue;
      tile.className = card.face.look;
      tile.setAttribute("aria-pressed", String(this.model.view.selected.has(node)));
      Object.assign(tile.style, { left: box.x + "px", top: box.y + "px", width: box.width + "px", height: box.height + "px" });
      patch(tile.firstChild as Node, card.draw(box));
    }
  }

  private drawPanels(): void {
    const states = this.model.nodes.map((node) => this.model.state(node));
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

  private describe(): void {
    const { model, caption } = this;
    const { text, wrong } = model.caption;
    caption.classList.toggle("wrong", Boolean(wrong));
    caption.title = text;
    patch(caption, [new Text(model.view.cursor >= model.run.end && model.view.record === model.run.doc.records && !model.view.story?.property ? "The run has ended." : text)]);
    const width = this.widths.cluster;
    const [lines, size] = innerWidth <= phone ? [3, sizes.small] : [2, sizes.caption];
    shrink(caption, (lines - 0.3) * width, size); // some room is lost where lines break
  }
}
