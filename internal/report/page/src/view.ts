// What the page shows at the moment. Every part looks here, and is told when it changes.

import { type Step, type Story, type Wall } from "./data";
import { after, clamp } from "./dom";
import { type Run } from "./run";
import { Scale } from "./scale";

export type Change = "window" | "scale" | "step" | "story" | "layout" | "find" | "marks" | "cursor" | "select";

export class View {
  from = 0; // the window, in µs
  to = 1;
  scale = new Scale();
  story: Story | undefined;
  step = -1; // -1: none
  cursor = 0; // µs
  record = 0; // the last one that has happened at the cursor
  readonly selected = new Set<number>(); // nodes
  rows = false; // the second view: a line for each record
  find = "";
  machine = 0; // filters; 0: all
  type = ""; // a message type's number, or "op get"
  key = ""; // an identifier
  about: Set<number> | undefined; // the records that belong to it
  hits: number[] = []; // records that the search found and filters let through
  hit = -1;
  marks: { at: number; text: string }[] = []; // instants that are named below the tracks
  wall: Wall | undefined; // by which tracks are sorted, if the story has none
  private readonly listeners: ((change: Change) => void)[] = [];

  // folded is the scale that the reader may choose instead of the proportional one.
  constructor(readonly run: Run, readonly folded = new Scale()) {
    this.to = run.end;
    this.seek(0);
  }

  listen(listener: (change: Change) => void): void { this.listeners.push(listener); }
  tell(change: Change): void { for (const listener of this.listeners) listener(change); }

  // span is the width of the window on the scale.
  get span(): number { return this.scale.position(this.to) - this.scale.position(this.from); }

  // share is where a time lies in the window, from 0 to 1, and time is its inverse.
  share(at: number): number { return (this.scale.position(at) - this.scale.position(this.from)) / this.span; }
  time(share: number): number { return this.scale.time(this.scale.position(this.from) + share * this.span); }

  // look moves the window, and keeps it inside the run. The margin is a share of its width.
  look(from: number, to: number, margin = 0): void {
    const { scale } = this;
    const [a, b, end] = [scale.position(from), scale.position(to), scale.position(this.run.end)];
    const width = clamp((b - a) * (1 + 2 * margin), Math.min(20, end), end * 1.04);
    const at = clamp(a - (b - a) * margin, -0.02 * end, Math.max(0, end * 1.02 - width));
    [this.from, this.to] = [scale.time(at), scale.time(at + width)];
    this.tell("window");
  }

  zoom(factor: number, around = this.time(0.5)): void {
    const share = this.share(around);
    this.look(this.time(share - share * factor), this.time(share + (1 - share) * factor));
  }

  pan(share: number): void { this.look(this.time(share), this.time(1 + share)); }
  center(at: number): void { this.pan(this.share(at) - 0.5); }

  // reveal moves the window only if a time is not in it.
  reveal(at: number): void { if (at < this.from || at > this.to) this.center(at); }

  // seek moves the cursor. Without a record, all of that instant have happened.
  seek(at: number, record?: number): void {
    this.cursor = clamp(Math.floor(at), 0, this.run.end);
    this.record = record ?? after(this.run.col.at, this.cursor) - 1;
    this.tell("cursor");
  }

  seekStep(step: Step | undefined): void { this.seek((step?.at_ns ?? 0) / 1000, step && this.endOf(step)); }

  // endOf is the last record of a step's event. A main step takes its whole instant, if no later one shares that.
  endOf(step: Step): number {
    const at = Math.floor(step.at_ns / 1000);
    const next = this.story?.steps.find((x) => x.record > step.record && this.run.time(x.record) === at);
    const resumed = next ? 0 : this.run.resumedBy(step.record);
    if (resumed) return this.run.endOfEvent(resumed); // before the node's overdue timers tell it how late it is
    if (!next && this.story?.size && this.run.time(step.record) === at) return this.run.endOfEvent(step.record);
    if (!next) return after(this.run.col.at, at) - 1;
    return Math.min(this.run.endOfEvent(step.record), next.impossible ? Infinity : next.record - 1);
  }

  // reached is the selected step while the cursor is there, and otherwise the last one that has happened; -1: none.
  reached(): number {
    const steps = this.story?.steps ?? [];
    const selected = steps[this.step];
    if (selected && this.isAt(selected) && this.record === this.endOf(selected)) return this.step;
    return steps.map((x) => x.record <= this.record && x.at_ns < (this.cursor + 1) * 1000).lastIndexOf(true);
  }

  // onStep reports whether the cursor is exactly where the step that it has reached would put it.
  onStep(): boolean {
    const step = this.story?.steps[this.reached()];
    return step !== undefined && this.isAt(step) && this.record === this.endOf(step);
  }

  isAt(step: Step): boolean { return this.cursor === Math.min(this.run.end, Math.floor(step.at_ns / 1000)); }

  // open shows a story at a step, or else at its violation.
  open(story: Story | undefined, step = -1): void {
    this.tellStory(story, step);
    this.seekStep(story?.steps[step] ?? story?.steps.find((x) => x.impossible) ?? story?.steps[0]);
  }

  fold(on: boolean): void {
    this.scale = on ? this.folded : new Scale();
    this.tell("scale");
    this.look(this.from, this.to);
  }

  // sparse reports whether the window is mostly idle, in few enough stretches to draw a break for each.
  sparse(): boolean {
    const { folded, from, to } = this;
    return folded.position(to) - folded.position(from) < (to - from) / 3 && folded.within(from, to).length <= 60;
  }

  tellStory(story: Story | undefined, step = -1): void {
    this.story = story;
    this.step = step;
    this.tell("story");
    this.lookAtStory();
  }

  // lookAtStory shows all steps with a little room around them, or for a run that holds the
  // time in which faults struck.
  lookAtStory(): void {
    const times = (this.story?.steps ?? []).map((s) => s.at_ns / 1000);
    if (!this.story || times.length === 0) return this.look(0, this.run.end);
    if (this.story.meaning || this.scale === this.folded) times.push(...this.beginnings(this.story)); // to show whole operations
    const holds = this.story.property === "";
    const last = holds ? Math.max(...this.run.doc.faults.map((f) => this.run.time(f.to || f.from)), times[0] ?? 0) : Math.max(...times);
    const [a, b] = [Math.min(...times), Math.max(last, Math.min(...times) + 1000)];
    this.look(a, b, 0.07);
  }

  // beginnings are when the operations began that end in a step.
  private beginnings(story: Story): number[] {
    return this.run.operations.filter((op) => story.steps.some((s) => s.record === op.ended)).map((op) => op.from);
  }

  // go selects a step and puts the cursor there; the first follows the last. It moves the window only if the step is not in it.
  go(step: number): void {
    const steps = this.story?.steps ?? [];
    this.step = step < 0 ? steps.length - 1 : step < steps.length ? step : 0;
    this.seekStep(steps[this.step]);
    this.reveal(this.cursor);
    this.tell("step");
  }
}
