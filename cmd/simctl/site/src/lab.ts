// What if? A run, the same run with changes beside it, and the means to make more.

import { h } from "../../../../sim/run/page/src/dom";
import { address, changed, type Experiment, lessonAddress } from "./address";
import { align, turn } from "./compare";
import { type Content, findScenario } from "./content";
import { faults, field, knobs } from "./controls";
import { type Engine, type Outcome, type Path } from "./engine";
import { type Focus, Moment } from "./moment";
import { pane, type Shown } from "./pane";
import { viewOf } from "./unpack";
import { button, complaint } from "./widgets";

export class Lab {
  private readonly problems = h("div", { class: "problems" });
  private readonly body = h("div", {}, h("p", { class: "waiting" }, "Simulating …"));
  readonly element = h("div", {}, this.problems, this.body);
  private drawn = new AbortController();
  private base: { key: string; outcome: Outcome } | undefined;
  private focus: Focus | undefined;
  private asked = 0; // only the latest experiment is shown

  constructor(private readonly content: Content, private readonly engine: Engine) {}

  // open shows an experiment. One that is refused leaves the last one as it is.
  async open(e: Experiment): Promise<boolean> {
    const mine = ++this.asked;
    try {
      const [before, now] = await this.simulate(e);
      if (mine === this.asked) this.draw(e, before, now);
      return mine === this.asked;
    } catch (problem) {
      this.complain(problem);
      return false;
    }
  }

  close(): void {
    this.asked++;
    this.drawn.abort();
  }

  private complain(problem: unknown): void {
    this.body.querySelector(":scope > .waiting")?.remove();
    this.problems.replaceChildren(complaint(problem));
  }

  private async go(e: Experiment): Promise<boolean> {
    const shown = await this.open(e);
    if (shown) history.pushState(null, "", address(e));
    return shown;
  }

  private change(e: Experiment, words: string): Promise<boolean> {
    return this.go({ ...e, changes: [...e.changes, words] });
  }

  // simulate gives one run twice if nothing is changed.
  private async simulate(e: Experiment): Promise<[Shown, Shown]> {
    if (!/^\d+$/.test(e.base.seed) || BigInt(e.base.seed) >> 64n) throw new Error(`"${e.base.seed}" is not a seed; use a whole number, such as 57`);
    const shown = async (path: Path, outcome: Outcome) => ({ path, outcome, about: e.about, view: await viewOf(outcome, e.about) });
    const key = JSON.stringify(e.base);
    if (this.base?.key !== key) [this.base, this.focus] = [{ key, outcome: await this.engine.ask<Outcome>({ op: "run", path: e.base }) }, undefined];
    const before = await shown(e.base, this.base.outcome);
    if (e.changes.length === 0) return [before, before];
    return [before, await shown(changed(e), await this.engine.ask<Outcome>({ op: "run", path: changed(e), beside: e.base }))];
  }

  private draw(e: Experiment, before: Shown, now: Shown): void {
    this.drawn.abort();
    this.drawn = new AbortController();
    const runs: [string, Shown][] = before === now ? [["Original run", now]] : [["Original run", before], ["What if", now]];
    const panes = runs.map(([label, run]) => pane(label, run, this.engine, this.drawn.signal));
    if (before !== now) align(before, now);
    const moment = this.moment(e, now);
    for (const p of panes) moment.watch(p.tracks);
    const change = (words: string) => this.change(e, words);
    const side = h("aside", {}, h("details", { open: innerWidth > 900 }, h("summary", {}, "Change the run"), moment.element, faults(now.outcome, change),
      knobs(findScenario(this.content, now.outcome.scenario)?.knobs ?? [], now.outcome, change)));
    const restore = remember(this.body.querySelector("aside"));
    this.problems.replaceChildren();
    this.body.replaceChildren(this.header(e, before, now), h("div", { class: "lab" },
      h("div", {}, before !== now && this.changes(e, before, now), h("div", { class: "panes" }, ...panes.map((p) => p.element))), side));
    restore(side);
  }

  private moment(e: Experiment, now: Shown): Moment {
    this.focus ??= { at: (now.outcome.parts_ns ?? now.view.story?.steps[0]?.at_ns ?? 0) / 1000, from: "", to: "", delay: "100ms" };
    return new Moment(now.view, this.focus, {
      message: (verb, record, rest) => void this.engine.ask<string>({ op: "name", path: now.path, record })
        .then((name) => this.change(e, `${verb} ${name}${rest}`), (problem: unknown) => this.complain(problem)),
      reseed: (at) => {
        const salt = Number(/^reseed .* salt (\d+)$/.exec(e.changes.at(-1) ?? "")?.[1] ?? 0); // of one that this replaces
        void this.change({ ...e, changes: salt ? e.changes.slice(0, -1) : e.changes }, `reseed at ${at / 1000}ms salt ${salt + 1}`);
      },
    });
  }

  private header(e: Experiment, before: Shown, now: Shown): HTMLElement {
    const { scenario } = before.outcome;
    const twin = findScenario(this.content, now.outcome.scenario)?.twin;
    const given = [...(e.base.set ?? []), ...(e.base.changes ?? [])].filter((c) => !c.startsWith("scenario "));
    return h("header", { class: "line" }, e.lesson && h("a", { class: "act main", href: lessonAddress(e.lesson) }, "← Back to the lesson"),
      h("h1", {}, scenario), h("span", { class: "soft" }, given.length > 0 ? "with " + given.join(", ") : findScenario(this.content, scenario)?.shows),
      h("label", {}, "seed ", field("seed", e.base.seed, null, (seed) => this.go({ ...e, base: { ...e.base, seed }, changes: [] }))),
      twin && twin !== scenario && button("Compare with " + twin, () => this.go({ ...e, changes: ["scenario " + twin] })));
  }

  private changes(e: Experiment, before: Shown, now: Shown): HTMLElement {
    const keep = (n: number) => () => this.go({ ...e, changes: e.changes.slice(0, n) });
    return h("div", { class: "changes" }, h("p", { class: "line" }, "What if:", ...e.changes.map((c) => h("code", {}, c)),
      button("Undo", keep(-1)), e.changes.length > 1 && button("Undo all", keep(0))), h("p", { class: "turn", role: "status" }, turn(before, now)));
  }
}

// remember returns what puts a new panel into the state of the old one: what is open, scrolled to and in focus.
function remember(old: HTMLElement | null): (side: HTMLElement) => void {
  const open = [...(old?.querySelectorAll("details") ?? [])].map((d) => d.open);
  const [top, label] = [old?.scrollTop ?? 0, document.activeElement?.getAttribute("aria-label")];
  return (side) => {
    side.querySelectorAll("details").forEach((d, i) => (d.open = open[i] ?? d.open));
    side.scrollTop = top;
    if (label) side.querySelector<HTMLElement>(`[aria-label="${CSS.escape(label)}"]`)?.focus({ preventScroll: true });
  };
}
