// The latency of each operation over the time of a run, with the faults as bands.
import { h, lasting, s } from "../dom";
import { type Operation } from "../run";
import { type Model } from "./model";
import { type Panel } from "./panels";

const [height, left, right, top, bottom] = [150, 52, 8, 8, 20]; // px
const fewOperations = 10; // which the list of operations shows as well

type Outcome = "ok" | "failed" | "unknown";

export function latencyPanels(model: Model): Panel[] {
  const { run, view } = model;
  const spans = run.operations.map((op) => Math.max(op.to - op.from, 1));
  const lowest = Math.floor(Math.log10(spans.reduce((a, b) => Math.min(a, b), Infinity)));
  const highest = Math.floor(Math.log10(spans.reduce((a, b) => Math.max(a, b), 1))) + 1;
  const end = run.operations.reduce((last, op) => Math.max(last, op.to), 1);
  const y = (us: number) => Math.round(top + ((height - top - bottom) * (highest - Math.log10(us))) / (highest - lowest));
  let drawn: { width: number; plot: SVGElement } | undefined;

  const draw = (_: unknown, width: number) => {
    const x = (us: number) => Math.round(left + ((width - left - right) * Math.min(us, end)) / end);
    if (drawn?.width !== width) {
      const marks = (outcome: Outcome, shape: string) => {
        const places = new Set(run.operations.flatMap((op, i) => (outcomeOf(op) === outcome ? `M${x(op.from)} ${y(spans[i] as number)}${shape}` : [])));
        return places.size > 0 && s("path", { class: outcome, d: [...places].join("") });
      };
      const bands = run.doc.faults.filter((f) => run.time(f.from) < end).map((f) => {
        const [from, to] = [x(run.time(f.from)), x(f.to ? run.time(f.to) : end)];
        return s("rect", { class: "fault", x: from, width: Math.max(to - from, 1), y: top, height: height - top - bottom }, s("title", {}, f.text));
      });
      const decades = Array.from({ length: highest - lowest + 1 }, (_, i) => 10 ** (lowest + i)).filter((_, i, all) => all.length <= 7 || i % 2 === 0);
      const grid = decades.flatMap((us) => [s("path", { class: "grid", d: `M${left} ${y(us)}H${width - right}` }), s("text", { x: left - 4, y: y(us) + 4, "text-anchor": "end" }, lasting(us))]);
      const times = [s("text", { x: left, y: height - 4 }, "0"), s("text", { x: width - right, y: height - 4, "text-anchor": "end" }, lasting(end))];
      const cross = "m-3 -3l6 6m0 -6l-6 6";
      const label = "The latency of each operation, by the time of its invocation";
      drawn = { width, plot: s("svg", { width, height, role: "img", "aria-label": label }, ...bands, ...grid, ...times, marks("ok", "h0"), marks("failed", cross), marks("unknown", "m-3 3l3 -6l3 6z")) };
    }
    return [h("div", { class: "plot" }, drawn.plot.cloneNode(true), h("i", { style: `left: ${x(view.cursor)}px` }))];
  };
  return run.operations.length > fewOperations ? [{ name: "latency", title: "Latency", key: "● ok, × failed, △ no answer; faults are shaded", draw }] : [];
}

function outcomeOf({ heard }: Operation): Outcome {
  if (/ -> failed\b/.test(heard)) return "failed";
  return !heard || / -> unknown\b/.test(heard) ? "unknown" : "ok";
}
