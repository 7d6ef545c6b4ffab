// The operations of a verdict as boxes. Those of a cycle are joined by numbered arrows, with a
// sentence for each below.

import { arrow, cell, columnsFor, type Rect, type Route, routes } from "./arrows";
import { type Box, type BoxStep, type Drawing, type Edge } from "./data";
import { counted, h, s } from "./dom";
import { type View } from "./view";

type Open = ((box: Box) => void) | undefined;

const kinds = new Map([
  ["ww", "the next overwrote its write"], ["wr", "the next read its write"], ["rw", "it missed a write of the next"],
  ["process", "one client ran both, in this order"], ["realtime", "it completed before the next began"],
]);

// drawing shows a verdict. If open is given, a click on a box calls it.
export function drawing({ cycle = [], others = [] }: Drawing, meaning: string | undefined, open?: Open): HTMLElement {
  const loose = others.length > 0 && h("div", { class: "txns" }, ...others.map((b) => box(b, new Map(), open)));
  const closed = cycle.length > 0;
  return h("section", { class: "anomaly", "aria-label": closed ? "cycle of dependencies" : "operations of the violation" },
    ...(closed ? [ring(cycle, open), sentences(cycle)] : [loose]),
    meaning && h("p", { class: "meaning" }, meaning),
    ...(closed ? [key(cycle), loose && h("h2", {}, "Other operations that the edges rest on"), loose] : []));
}

// cycleOf shows the cycle of the current summary, if it has one. A click on a transaction goes to it in the timeline.
export function cycleOf(view: View): HTMLElement {
  const place = h("div");
  const open = (b: Box) => {
    const op = view.run.operations.find((o) => o.begun === b.invoked);
    if (!op) return;
    const step = view.story?.steps.findIndex((x) => x.record === (op.ended || op.begun)) ?? -1;
    if (step >= 0) view.go(step);
    const room = Math.max(op.to - op.from, 1000) / 2;
    view.look(op.from - room, op.to + room);
    const stage = place.closest("figure, .pane, main")?.querySelector(".stage");
    stage?.closest("details")?.setAttribute("open", "");
    stage?.scrollIntoView({ block: "nearest" });
  };
  const fill = () => {
    const found = view.story?.meaning ? view.run.doc.drawings?.[view.story.property] : undefined;
    place.replaceChildren(...(found ? [drawing(found, view.story?.meaning, open)] : []));
  };
  view.listen((change) => change === "story" && fill());
  fill();
  return place;
}

// style is the class that gives an edge its color.
function style(edge: Edge | undefined): string { return "edge " + (edge && kinds.has(edge.kind) ? edge.kind : ""); }

function badge(edge: Edge | undefined): HTMLElement | undefined {
  return edge && h("span", { class: "num " + style(edge) }, String(edge.number));
}

function box(b: Box, edges: Map<number, Edge>, open: Open): HTMLElement {
  if (b.omitted) return h("div", { class: "txn omitted" }, `… ${b.omitted.toLocaleString("en")} more, not shown`);
  const outcome = { failed: "failed", unknown: "no response" }[b.outcome];
  const parts = [h("span", { class: "name" }, h("b", {}, b.name), outcome && h("span", {}, outcome)), ...(b.steps ?? []).map((x) => step(x, edges))];
  if (!open) return h("div", { class: "txn" }, ...parts);
  return h("button", { type: "button", class: "txn", title: `show ${b.name} in the timeline`, onclick: () => open(b) }, ...parts);
}

function step(x: BoxStep, edges: Map<number, Edge>): HTMLElement {
  if (x.folded) return h("span", { class: "step" }, "… " + counted(x.folded, "step"));
  return h("span", { class: x.edges ? "step marked" : "step" }, h("code", {}, x.text), ...(x.edges ?? []).map((n) => badge(edges.get(n))));
}

// ring lays out the boxes, and draws the arrows again whenever they have moved.
function ring(cycle: Box[], open: Open): HTMLElement {
  const edges = new Map(cycle.flatMap((b) => (b.edge ? [[b.edge.number, b.edge] as const] : [])));
  const boxes = cycle.map((b) => box(b, edges, open));
  const layer = h("div", { class: "arrows", "aria-hidden": "true" });
  const grid = h("div", { class: boxes.length === 2 ? "ring pair" : "ring" }, ...boxes, layer);
  let width = 0;
  const layOut = () => {
    if (grid.clientWidth === width || grid.clientWidth === 0) return;
    width = grid.clientWidth;
    const columns = columnsFor(boxes.length, width);
    place(grid, boxes, columns);
    const all = routes(boxes.map(rectOf), columns);
    const lowest = Math.max(...all.flatMap((r) => r.points.map(([, y]) => y)));
    grid.classList.toggle("under", lowest > rectOf(boxes[boxes.length - 1] as HTMLElement).bottom);
    layer.replaceChildren(s("svg", {}, ...all.map((r, i) => arrow(r, style(cycle[i]?.edge)))), ...all.map((r, i) => label(r, cycle[i]?.edge)));
  };
  const ruler = h("div"); // as wide as the grid, but laying out does not resize it
  new ResizeObserver(layOut).observe(ruler);
  return h("div", {}, ruler, grid);
}

function place(grid: HTMLElement, boxes: HTMLElement[], columns: number): void {
  grid.style.setProperty("--columns", String(columns));
  grid.classList.toggle("around", boxes.length > (columns === 1 ? 1 : 2 * columns));
  boxes.forEach((b, i) => { b.style.gridArea = cell(i, columns).map((n) => n + 1).join(" / "); });
}

function rectOf(e: HTMLElement): Rect {
  return { left: e.offsetLeft, top: e.offsetTop, right: e.offsetLeft + e.offsetWidth, bottom: e.offsetTop + e.offsetHeight };
}

function label({ label: [x, y], beside }: Route, edge: Edge | undefined): HTMLElement {
  const element = h("span", { class: beside ? "label beside" : "label" }, h("b", {}, badge(edge), edge?.kind), h("code", {}, abridged(edge?.key ?? "")));
  element.style.left = x + "px";
  element.style.top = y + "px";
  return element;
}

// abridged fits a key on an arrow. Long keys often differ only at the end.
function abridged(key: string): string {
  const letters = [...key];
  return letters.length > 12 ? [...letters.slice(0, 3), "…", ...letters.slice(-8)].join("") : key;
}

function sentences(cycle: Box[]): HTMLElement {
  return h("ol", { class: "edges" }, ...cycle.flatMap(({ edge, omitted }) => [
    omitted ? h("li", { class: "omitted" }, `… ${counted(omitted - 1, "edge")} not shown`) : undefined,
    edge && h("li", {}, badge(edge), h("b", {}, edge.kind), h("span", {}, edge.text)),
  ]));
}

// key explains the kinds of edges that a cycle has.
function key(cycle: Box[]): HTMLElement {
  const used = [...kinds].filter(([kind]) => cycle.some((b) => b.edge?.kind === kind));
  return h("p", { class: "legend" }, h("span", {}, "arrow: must come before"), ...used.map(([kind, text]) => h("span", {}, `${kind}: ${text}`)));
}
