// A run, the means to change it, and another run to compare it with.

import { h } from "../../../../../internal/report/page/src/dom";
import { follow, placeOf, returnTo, storyOf } from "../../../../../internal/report/page/src/link";
import { player } from "../../../../../internal/report/page/src/player/player";
import { address, changed, experiment, type Experiment, readPlace, spell } from "./address";
import { align, copySelection, shareSelection, showDifference, verdictOf } from "./compare";
import { type Content, findScenario } from "./content";
import { faults, knobs } from "./controls";
import { type Attempt, type Engine, type Outcome, type Path } from "./engine";
import { type Commands, frontHeader, header, isQuiet, quiet, type Runs, status } from "./header";
import { Hints } from "./hints";
import { changeList, Moves } from "./moves";
import { buildOf, isBuild, modelWarning, rebuilt, sourceLine, withdraw } from "./own";
import { pane, type Shown } from "./pane";
import { Trail } from "./trail";
import { viewOf } from "./unpack";
import { button, complaint } from "./widgets";

const settled = 5e5; // µs after which a quiet cluster usually has a leader
const frontRequests = ["put: {key: x, value: red}", "put: {key: x, value: blue}", "get: {key: x}"];

export class Lab {
  private readonly problems = h("div", { class: "problems", onclick: () => getSelection()?.isCollapsed && this.problems.replaceChildren() });
  private readonly body = h("div");
  readonly element = h("div", {}, this.problems, this.body);
  private hints: Hints | undefined;
  private drawn = new AbortController();
  private base: { key: string; outcome: Outcome } | undefined;
  private last: { key: string; now: Shown } | undefined; // what is on the page, and the key of its base
  private asked = 0; // only the latest experiment is shown
  private changing = false;
  private readonly trail: Trail;
  private state: (() => Experiment) | undefined; // of what is on the page

  // On the front page it shows only the picture.
  constructor(private readonly content: Content, private readonly engine: Engine, readonly front = false) {
    this.trail = new Trail(front ? "#/" : "#/run");
  }

  // follow shows the experiment of a link, or only what is wrong with it.
  async follow(query: URLSearchParams): Promise<void> {
    this.state = undefined; // the entry of the history is no longer that of the page
    try {
      const e = experiment(query);
      this.problems.replaceChildren();
      if (this.last?.key !== JSON.stringify(e.base)) this.body.replaceChildren(h("p", { class: "waiting" }, "Simulating …"));
      await this.open(e, () => this.trail.arrive());
    } catch (problem) {
      this.close();
      this.body.replaceChildren();
      this.complain(problem);
    }
  }

  close(): void {
    this.asked++;
    this.state = undefined;
    this.drawn.abort();
  }

  // open reports whether the experiment is shown, and not a later one. Before it is, enter gives it an entry of the history.
  private async open(e: Experiment, enter: () => void): Promise<boolean> {
    const mine = ++this.asked;
    try {
      const runs = await this.simulate(e);
      if (mine !== this.asked) return false;
      enter();
      this.draw(e, runs);
    } catch (problem) {
      if (mine === this.asked) throw problem;
    }
    return mine === this.asked;
  }

  private complain(problem: unknown): void {
    this.problems.replaceChildren(complaint(problem));
  }

  // go shows an experiment that is made from the current one, which Undo then returns to.
  private async go(e: Experiment, rebuild = false): Promise<boolean> {
    const current = this.state?.();
    return current !== undefined && this.replace({ ...e, about: current.about }, [...this.trail.earlier(), address(current)], rebuild);
  }

  // replace shows an experiment in a new entry of the history. One that is refused leaves the last one as it is.
  private async replace(e: Experiment, earlier: string[], rebuild = false): Promise<boolean> {
    if (this.changing || !this.state) return false; // it was made from a run that is being replaced
    this.trail.keep(this.state());
    this.changing = true;
    const restore = this.content.own && withdraw(this.body, rebuild);
    try {
      const asked = this.asked;
      if (rebuild) {
        this.problems.replaceChildren();
        e = await rebuilt(e, this.engine);
      }
      const shown = asked === this.asked && (await this.open(e, () => this.trail.push(e, earlier)));
      if (shown && this.state) this.trail.keep(this.state());
      return shown;
    } catch (problem) {
      this.complain(problem);
      return false;
    } finally {
      this.changing = false;
      restore?.();
    }
  }

  private change(e: Experiment, words: string): Promise<boolean> {
    return this.go({ ...e, changes: [...e.changes, words] });
  }

  private async simulate(e: Experiment): Promise<Runs> {
    if (!/^\d+$/.test(e.base.seed) || BigInt(e.base.seed) >> 64n) throw new Error(`"${e.base.seed}" is not a seed; use a whole number, such as 57`);
    const shown = async (path: Path, outcome: Outcome) => ({ path, outcome, about: e.about, view: await viewOf(outcome, e.about) });
    const run = async (path: Path, beside?: Path) => shown(path, await this.engine.ask<Outcome>({ op: "run", path, beside }));
    const path = changed(e);
    const attempt = e.challenge ? await this.engine.ask<Attempt>({ op: "attempt", challenge: e.challenge, path }) : undefined;
    if (e.versus) {
      const now = await run(path);
      const other = await run(changed({ ...e, changes: [...e.changes, e.versus] }), path);
      const labels = isBuild(e.versus) ? [`Old code (${buildOf(e)})`, `New code (${e.versus})`] : ["Your run", "Same faults, " + e.versus];
      return { now, attempt, all: [now, other], labels };
    }
    if (isQuiet(e) || this.content.own) {
      const now = await run(path);
      return { now, attempt, all: [now], labels: ["Your run"] };
    }
    const key = JSON.stringify(e.base);
    if (this.base?.key !== key) this.base = { key, outcome: await this.engine.ask<Outcome>({ op: "run", path: e.base }) };
    const before = await shown(e.base, this.base.outcome);
    const now = e.changes.length === 0 ? before : await run(path, e.base);
    return { now, attempt, all: now === before ? [now] : [before, now], labels: ["Original run", "What if"] };
  }

  private draw(opened: Experiment, runs: Runs): void {
    const e = { ...opened, at: "", places: [] }; // what a change starts from: the cursor is in the views
    const restore = remember(this.body);
    this.drawn.abort();
    this.drawn = new AbortController();
    const gone = this.drawn.signal;
    const { now, all, labels } = runs;
    const challenge = this.content.challenges.find((c) => c.name === e.challenge);
    if (challenge && e.versus === challenge.fix.change) labels[1] = "With " + challenge.fix.title;
    if (this.hints?.challenge !== challenge) this.hints = challenge && new Hints(challenge);

    const panes = this.front ? [] : all.map((run, i) => pane(labels[i] ?? "", run, this.engine, gone));
    if (all[1]) align(all[0], all[1]);
    this.carryOver(opened, runs);
    const titles = all[1] ? all.map((run, i) => `${labels[i]}: ${verdictOf(run)}`) : [];
    const picture = player(all.map((run) => run.view), { gone, steps: !challenge && all.some((run) => run.view.story?.property), labels: titles });
    const commands = this.track(e, runs);
    const acted = all.indexOf(now);
    const moves = new Moves(now, picture, acted, this.engine, {
      change: (words, cursor) => void this.change({ ...e, at: String(cursor) }, words),
      quiet: () => void this.go(quiet(e)),
      complain: (problem) => this.complain(problem),
      requests: challenge?.requests ?? (this.front ? frontRequests : undefined),
      onlyMoves: Boolean(challenge),
    });
    if (panes[acted]) moves.watch(panes[acted].tracks);
    const remove = (index: number) => void this.go({ ...e, changes: e.changes.filter((_, i) => i !== index) });
    const outside = challenge || now.outcome.verdict === "holds" ? {} : now.outcome.hands.outside; // it only qualifies a failure

    const judged = () => {
      const line = status(e, runs, challenge);
      if (!challenge && !e.versus) line.append(moves.untested(e.changes));
      return line;
    };
    const verdict = (!this.front || e.changes.length > 0) && judged();
    if (verdict) now.view.listen((change) => change === "story" && verdict.replaceChildren(...judged().childNodes));

    this.problems.replaceChildren();
    this.body.replaceChildren(h("div", { class: e.versus ? "hands versus" : "hands" }, this.front ? frontHeader(e, commands) : header(this.content, e, runs, commands),
      !e.versus && this.hints?.element, verdict,
      sourceLine(all[1] ?? now), this.content.own && modelWarning(all[1] ?? now), picture.element, moves.element,
      h("div", { class: "changes" }, changeList(e.changes, outside, remove)), !challenge && !this.front && this.settings(e, now),
      !this.front && h("details", { class: "section timeline", open: !isQuiet(e) }, h("summary", {}, "Timeline and properties"), h("div", { class: "panes" }, ...panes.map((p) => p.element)))));
    restore();
    if (this.front && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
      if (!opened.at && e.changes.length === 0) now.view.seek(0); // the first election
      picture.play();
    }
  }

  // track keeps the state of the page in its address. The front page leaves its address alone until the first move.
  private track(e: Experiment, { all }: Runs): Commands {
    const views = all.map((run) => run.view);
    let { about } = e;
    for (const view of views) {
      let { property } = placeOf(view);
      view.listen((change) => {
        if (change === "story" && view.story && view.story.property !== property) about = property = view.story.property;
      });
    }
    const state = () => ({ ...e, about, at: String(Math.max(...views.map((view) => view.cursor))), places: views.map((view) => spell(placeOf(view))) });
    this.state = state;
    const keep = () => {
      if (this.state === state && (!this.front || location.hash.includes("?"))) this.trail.keep(state());
      return state();
    };
    follow(views, keep);
    const previous = this.trail.previous(e);
    return { keep, go: (next, rebuild) => this.go(next, rebuild), undo: previous && (() => void this.replace(previous, this.trail.earlier().slice(0, -1))) };
  }

  // carryOver puts the cursors where the experiment says. What it does not say stays as it was, as long as the base is the same.
  private carryOver(e: Experiment, { now, all }: Runs): void {
    const key = JSON.stringify(e.base);
    const old = this.last?.key === key ? this.last.now.view : undefined;
    this.last = { key, now };
    const at = parseInt(e.at ?? "");
    const begin = this.content.own ? Math.ceil(now.outcome.hands.from_ns / 1000) : settled; // of a quiet cluster
    const first = isQuiet(e) ? begin : (now.outcome.parts_ns ?? now.view.story?.steps[0]?.at_ns ?? 0) / 1000;
    all.forEach(({ view }, i) => {
      const place = e.places?.[i];
      if (place) return returnTo(view, readPlace(place, at));
      if (old && placeOf(old).all && view.story?.other) view.tellStory(storyOf(view, view.story.property, true));
      view.seek(Number.isNaN(at) ? (old?.cursor ?? first) : at);
    });
    if (e.versus && all[1] && Number.isNaN(at)) showDifference(all[0], all[1]);
    shareSelection(all.map((run) => run.view));
    if (old) copySelection(old, now.view);
  }

  private settings(e: Experiment, { outcome, view }: Shown): HTMLElement {
    const change = (words: string) => this.change(e, words);
    const reseed = () => {
      const salt = Number(/^reseed .* salt (\d+)$/.exec(e.changes.at(-1) ?? "")?.[1] ?? 0); // of one that this replaces
      void this.change({ ...e, changes: salt ? e.changes.slice(0, -1) : e.changes }, `reseed at ${view.cursor / 1000}ms salt ${salt + 1}`);
    };
    return h("details", { class: "section settings" }, h("summary", {}, "Faults and parameters"),
      faults(outcome, change), !this.content.own && knobs(findScenario(this.content, outcome.scenario)?.knobs ?? [], outcome, change),
      button("Reseed from the cursor", reseed, { "data-key": "Reseed", title: "Picks new random delays, losses and timeouts after the cursor. Replaces an earlier reseed." }));
  }
}

// remember returns what puts a redrawn page into the state of the old one: what is open, scrolled to and in focus.
function remember(page: HTMLElement): () => void {
  const sections = () => [...page.querySelectorAll<HTMLDetailsElement>(".section")];
  const open = sections().map((d) => d.open);
  const focused = page.contains(document.activeElement) ? document.activeElement : null;
  const key = ["data-key", "data-node", "aria-label"].find((name) => focused?.hasAttribute(name));
  const selector = key && `${key === "data-node" ? ".movable " : ""}[${key}="${CSS.escape(focused?.getAttribute(key) ?? "")}"]`;
  page.style.minHeight = page.offsetHeight + "px"; // the new pictures have no height until the next frame
  return () => {
    requestAnimationFrame(() => requestAnimationFrame(() => (page.style.minHeight = "")));
    sections().forEach((d, i) => (d.open = open[i] ?? d.open));
    if (!selector) return;
    const successor = page.querySelector<HTMLElement>(selector) ?? page.querySelector<HTMLElement>("[data-key=Undo], .player .toggle");
    successor?.focus({ preventScroll: true });
  };
}
