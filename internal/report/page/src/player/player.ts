// The player: one set of controls that moves the cursor of one run, or of several side by side.
import { after, clamp, h, s } from "../dom";
import { type Run } from "../run";
import { foldIdle } from "../scale";
import { slideTools } from "../slides/tools";
import { type View } from "../view";
import { Model } from "./model";
import { type Pace } from "./network";
import { Picture } from "./picture";

export interface Options {
  gone?: AbortSignal; // the page has removed the player
  labels?: string[]; // of the runs
  steps?: boolean; // list those of each summary
  from?: number; // µs
  to?: number;
}

const flight = 600; // ms that a message usually takes on the screen, at speed 1
const longestIdle = 1.5; // in such flights
const stillFrame = 1200; // ms for which a change is shown if motion is reduced
const speeds = [0.25, 1, 2, 4, 16, 64];
const sliderSteps = 10_000;
const narrowestPicture = 480; // px, side by side
const gap = 20; // between pictures, as in player.css

const icons = {
  play: "M3,1L15,8L3,15Z", pause: "M2,1h4v14h-4ZM10,1h4v14h-4Z",
  "previous change": "M8,2L0,8L8,14ZM16,2L8,8L16,14Z", "next change": "M0,2L8,8L0,14ZM8,2L16,8L8,14Z",
};

let chosenSpeed: number | undefined; // it outlives a player

export function player(views: View[], options: Options = {}): Player { return new Player(views, options); }

export class Player {
  readonly element: HTMLElement;
  playing = false;
  readonly models: Model[];
  private readonly pictures: Picture[];
  private readonly pace: Pace;
  private readonly from: number;
  private readonly to: number;
  private readonly toggle = h("button", { type: "button", class: "toggle", onclick: () => (this.playing ? this.pause() : this.play()) });
  private readonly speed = h("select", { "aria-label": "speed", title: "speed" }, ...speeds.map((x) => h("option", { value: x }, x + "×")));
  private readonly slider = h("input", { type: "range", max: sliderSteps, "aria-label": "time" });
  private readonly seconds = h("input", { type: "number", min: 0, step: "any", "aria-label": "cursor in seconds" });
  private cursor = 0; // µs, with a fraction while it plays
  private seeking = false;
  private moved = false; // since the player was made
  private frame = 0; // 0: it has never played

  constructor(private readonly views: View[], options: Options) {
    const end = Math.max(...views.map((view) => view.run.end));
    this.from = clamp(Math.floor(options.from ?? 0), 0, end - 1);
    this.to = clamp(Math.ceil(options.to ?? end), this.from + 1, end);
    this.pace = foldIdle(views.map((view) => view.run), longestIdle, longestIdle, views.flatMap(({ run }) => silentEvents(run)));
    this.models = views.map((view) => new Model(view, this.pace.unit));
    this.pictures = this.models.map((model, i) => new Picture(model, this.pace, options.labels?.[i]));
    const titles = panelTitles(this.pictures);
    for (const picture of this.pictures) picture.listPanels(titles);
    if (options.steps) for (const picture of this.pictures) picture.listSteps();
    this.speed.value = String(chosenSpeed ?? (options.to === undefined ? 1 : this.speedForAMinute()));
    const pictures = h("div", { class: "pictures" }, ...this.pictures.map((p) => p.element));
    pictures.style.setProperty("--panels", String(titles.length));
    this.element = h("section", { class: "player", "aria-label": "player", onkeydown: (e: KeyboardEvent) => this.key(e) }, this.controls(options), pictures);
    this.fitTo(pictures);
    views.forEach((view, i) => this.follow(view, this.pictures[i] as Picture));
    options.gone?.addEventListener("abort", () => this.pause());
    this.pause();
    const at = Math.max(...views.map((view) => view.cursor));
    this.seek(at, views.map((view) => (view.cursor === at ? view.record : undefined)));
    this.moved = false;
    document.addEventListener("keydown", (e) => this.pageKey(e, Boolean(options.steps)), options.gone && { signal: options.gone });
  }

  // leading is the run in which a step was last selected, or else the first.
  private leading(): View { return this.views.find((view) => view.step >= 0) ?? (this.views[0] as View); }

  // play begins again if the cursor is at the end, or at the violation at which a report opens.
  play(): void {
    if (this.frame === 0 && this.violations().includes(this.cursor)) this.views[0]?.go(0);
    if (this.cursor >= this.to) this.seek(this.from);
    this.setPlaying(true);
    const reduced = matchMedia("(prefers-reduced-motion: reduce)");
    let last = performance.now();
    const tick = (now: number) => {
      const elapsed = now - last;
      const violations = this.violations().filter((at) => at > this.cursor);
      const stop = Math.min(this.to, ...violations);
      if (!reduced.matches) {
        last = now;
        this.advance(clamp(elapsed, 0, 100) * Number(this.speed.value), stop);
      } else if (elapsed * Math.min(4, Number(this.speed.value)) >= stillFrame) {
        last = now;
        this.jump("changes", 1);
      }
      if (this.cursor >= stop || !this.element.isConnected) this.pause();
      else this.frame = requestAnimationFrame(tick);
    };
    this.frame = requestAnimationFrame(tick);
  }

  pause(): void { this.setPlaying(false); }

  private setPlaying(playing: boolean): void {
    cancelAnimationFrame(this.frame);
    this.playing = playing;
    this.element.classList.toggle("playing", playing);
    const name = playing ? "pause" : "play";
    this.toggle.setAttribute("aria-label", name);
    this.toggle.replaceChildren(icon(name), name);
  }

  // violations are the times at which playing pauses.
  private violations(): number[] {
    return this.views.flatMap((view) => view.story?.steps ?? []).filter((step) => step.impossible).map((step) => Math.floor(step.at_ns / 1000));
  }

  private speedForAMinute(): number {
    const { scale, unit } = this.pace;
    const minutes = ((scale.position(this.to) - scale.position(this.from)) / unit) * (flight / 60_000);
    return speeds.find((x) => x >= clamp(minutes, 1, 16)) ?? 1;
  }

  private advance(ms: number, stop: number): void {
    const { scale, unit } = this.pace;
    this.seek(Math.min(stop, scale.time(scale.position(this.cursor) + (ms / flight) * unit)));
  }

  // seek moves all cursors. A run for which a record is given stops there, within the instant.
  private seek(at: number, records: (number | undefined)[] = []): void {
    this.show(clamp(at, this.from, this.to), at < this.from || at > this.to ? [] : records);
  }

  private show(at: number, records: (number | undefined)[]): void {
    this.cursor = at;
    this.moved = true;
    this.seeking = true;
    this.views.forEach((view, i) => view.seek(at, records[i]));
    this.seeking = false;
    for (const picture of this.pictures) picture.draw();
    this.slider.value = String(((at - this.from) / (this.to - this.from)) * sliderSteps);
    this.seconds.value = (Math.floor(at / 100) / 1e4).toFixed(4);
    this.slider.setAttribute("aria-valuetext", this.seconds.value + " seconds");
  }

  // jump goes to the nearest event or change of any run, in a direction. The changes of one instant count as one.
  private jump(stops: "events" | "changes", by: 1 | -1): void {
    const now = Math.floor(this.cursor);
    const targets = this.models.map((model) => {
      const { view, run } = model;
      const list = model[stops];
      let i = after(list, view.record) + Math.min(0, by);
      const here = () => i >= 0 && run.time(list[i] as number) === now;
      if (by < 0 && here()) i--;
      while (by < 0 && stops === "changes" && here()) i--;
      const record = list[i];
      return { view, record, at: record === undefined ? by * Infinity : run.time(record) };
    });
    const at = by * Math.min(...targets.map((t) => by * t.at));
    this.seek(at, stops === "changes" ? [] : targets.map((t) => (t.at === at ? t.record : at === now ? t.view.record : undefined)));
  }

  // byHand pauses, moves the cursor, and keeps it in sight on the timelines.
  private byHand(move: () => void): void {
    this.pause();
    move();
    for (const view of this.views) view.reveal(view.cursor);
  }

  private follow(view: View, picture: Picture): void {
    view.listen((change) => {
      if (change === "select") picture.showSelection();
      if (change === "step") {
        this.pause();
        for (const other of this.views) if (other !== view) other.step = -1;
      }
      if (change === "story") picture.draw();
      if (change === "cursor" && !this.seeking) this.show(view.cursor, this.views.map((other) => (other === view ? view.record : undefined)));
      if (change === "cursor" && this.playing && view.cursor < view.run.end) view.reveal(view.cursor);
    });
  }

  private controls({ labels }: Options): HTMLElement {
    const { speed, slider, seconds } = this;
    const button = (name: keyof typeof icons, key: string, by: 1 | -1) =>
      h("button", { type: "button", "aria-label": name, title: `${name} (${key})`, onclick: () => this.byHand(() => this.jump("changes", by)) },
        icon(name), by > 0 && h("span", {}, name));
    speed.addEventListener("change", () => {
      chosenSpeed = Number(speed.value);
    });
    slider.addEventListener("input", () => {
      this.pause();
      this.seek(this.from + ((this.to - this.from) * slider.valueAsNumber) / sliderSteps);
    });
    slider.addEventListener("change", () => this.byHand(() => undefined));
    seconds.addEventListener("focus", () => this.pause());
    seconds.addEventListener("change", () => this.byHand(() => this.seek(seconds.value === "" ? this.cursor : Math.round(seconds.valueAsNumber * 1e6))));
    return h("div", { class: "controls" }, button("previous change", "Shift+←", -1), this.toggle,
      button("next change", "Shift+→", 1), speed, slider, h("label", {}, seconds, " s"),
      ...slideTools(this.views, this.pace, labels, { pause: () => this.pause(), begin: () => this.beginPresenting() }));
  }

  // beginPresenting returns the run to present first. A player that has just opened, before all steps or at the violation, goes to the first step.
  private beginPresenting(): View {
    const view = this.leading();
    const steps = view.story?.steps ?? [];
    const reached = steps[view.reached()];
    if (!this.moved && view.step < 0 && steps.length > 0 && (!reached || reached.impossible)) view.go(0);
    return view;
  }

  // pageKey takes the arrow keys while no player has the focus, if this one is nearest to the middle of the window.
  private pageKey(e: KeyboardEvent, listsSteps: boolean): void {
    const by = directionOf(e);
    if (!by || (e.target as Element).closest(".player, input, select, .rows, [popover]") || nearestPlayer() !== this.element) return;
    const view = this.leading();
    if (e.shiftKey || !listsSteps || !view.story?.steps.length) return this.key(e);
    e.preventDefault();
    view.go(view.reached() + by);
  }

  private key(e: KeyboardEvent): void {
    const by = directionOf(e);
    if (!by || e.target === this.seconds || e.target === this.speed) return;
    e.preventDefault();
    this.byHand(() => this.jump(e.shiftKey ? "changes" : "events", by));
  }

  private fitTo(pictures: HTMLElement): void {
    const ruler = h("div"); // as wide as the pictures, but drawing does not resize it
    pictures.before(ruler);
    new ResizeObserver(() => {
      const width = ruler.clientWidth + gap;
      const columns = clamp(Math.floor(width / (narrowestPicture + gap)), 1, this.pictures.length);
      pictures.style.setProperty("--pictures", String(columns));
      pictures.classList.toggle("paired", columns > 1);
      for (const picture of this.pictures) picture.fit(width / columns - gap);
    }).observe(ruler);
  }
}

// directionOf is that of an arrow key which is still to be handled.
function directionOf(e: KeyboardEvent): 1 | -1 | undefined {
  if (e.defaultPrevented || e.ctrlKey || e.metaKey || e.altKey) return undefined;
  return ({ ArrowLeft: -1, ArrowRight: 1 } as const)[e.key as "ArrowLeft" | "ArrowRight"];
}

function nearestPlayer(): Element | undefined {
  const distance = (element: Element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return Math.max(top - innerHeight / 2, innerHeight / 2 - bottom);
  };
  return [...document.querySelectorAll(".player")].sort((a, b) => distance(a) - distance(b))[0];
}

// panelTitles has first those that all pictures share, and last that of the selected node.
function panelTitles(pictures: Picture[]): string[] {
  const lists = pictures.map((picture) => picture.titles());
  const rank = (title: string) => (title === lists[0]?.at(-1) ? 2 : lists.every((list) => list.includes(title)) ? 0 : 1);
  return [...new Set(lists.flat())].sort((a, b) => rank(a) - rank(b));
}

// silentEvents are the times of all records of a run without messages, which would otherwise count as idle.
function silentEvents({ messages, col }: Run): number[] { return messages.record.length > 0 ? [] : [...col.at]; }

function icon(name: keyof typeof icons): SVGElement {
  return s("svg", { viewBox: "0 0 16 16", "aria-hidden": "true" }, s("path", { d: icons[name] }));
}
