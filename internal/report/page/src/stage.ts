// A run to look into: tools, the whole run as a thin strip, and tracks or lines.

import { h } from "./dom";
import { finder } from "./find";
import { hands } from "./hands";
import { Margin } from "./margin";
import { Overview } from "./overview";
import { Rows } from "./rows";
import { summary } from "./header";
import { Tracks } from "./tracks";
import { type View } from "./view";

function toolbar(view: View): HTMLElement {
  const button = (text: string, label: string, act: () => void) => h("button", { type: "button", "aria-label": label, title: label, onclick: act }, text);
  const tracks = button("timeline", "one track per node", () => choose(false));
  const records = button("trace", "one line per trace record", () => choose(true));
  const choose = (rows: boolean) => {
    view.rows = rows;
    tracks.setAttribute("aria-pressed", String(!rows));
    records.setAttribute("aria-pressed", String(rows));
    view.tell("layout");
  };
  choose(view.rows);
  const fold = button("fold idle time", "shorten the stretches without events", () => view.fold(view.scale !== view.folded));
  const mark = () => fold.setAttribute("aria-pressed", String(view.scale === view.folded));
  view.listen(mark);
  mark();
  return h("div", { class: "tools" },
    button("+", "zoom in", () => view.zoom(0.5)), button("−", "zoom out", () => view.zoom(2)),
    button("fit outline", "zoom to the steps of the outline", () => view.lookAtStory()), button("fit run", "zoom out to the whole run", () => view.look(0, view.run.end)),
    view.folded.folds.length > 0 && fold, tracks, records, finder(view));
}

// stage follows a view. A page that removes it again says so by gone, or the run stays in memory.
export function stage(view: View, gone?: AbortSignal): { element: HTMLElement; tracks: Tracks } {
  const tracks = new Tracks(view);
  const margin = new Margin(tracks);
  const overview = new Overview(tracks);
  const rows = new Rows(view);
  tracks.canvas.setAttribute("aria-label", summary(view));
  const plot = h("div", { class: "plot" }, tracks.canvas, margin.canvas, margin.tip);
  const element = h("section", { class: "stage", "aria-label": "timeline of the run" }, toolbar(view), h("div", { class: "box" }, overview.canvas, plot, rows.element));

  const fit = () => {
    tracks.fit(element.querySelector(".box")?.clientWidth ?? 0);
    overview.fit();
    margin.fit();
  };
  const show = () => {
    plot.hidden = view.rows;
    rows.element.hidden = !view.rows;
    if (view.rows) rows.fill();
  };
  view.listen((change) => {
    if (change === "cursor" || change === "select") {
      overview.draw();
      return margin.draw();
    }
    if (change === "story" || change === "scale") fit();
    if (change === "layout") show();
    if (view.rows) rows.fill();
    else tracks.later();
    overview.draw();
    margin.draw();
  });
  let width = 0;
  new ResizeObserver(() => {
    if (element.clientWidth === width || element.clientWidth === 0) return;
    width = element.clientWidth;
    fit();
    show(); // only now do the rows know their height
  }).observe(element);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", fit, gone && { signal: gone });
  hands(tracks, margin);
  show();
  return { element, tracks };
}
