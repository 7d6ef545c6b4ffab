// A lesson, from the top down. Nothing below a question is shown until it is answered.

import { h } from "../../../../../internal/report/page/src/dom";
import { address, lessonAddress } from "./address";
import { type Item, type Lesson, load } from "./content";
import { type Engine, type Exhibit, type Feedback, type Path } from "./engine";
import { exhibit } from "./exhibit";
import { enter, type Result, results } from "./progress";
import { button, insist, paragraphs, prose } from "./widgets";

export class LessonPage {
  readonly element: HTMLElement;
  private readonly result: Result = { questions: 0, right: 0, done: false };
  private seen: string[] = []; // the changes of the last run shown
  private answeredBefore = 0; // questions that are not asked again

  constructor(readonly lesson: Lesson, private readonly next: Lesson | undefined, private readonly engine: Engine, private readonly gone: AbortSignal) {
    this.element = h("article", { class: "lesson" }, h("h1", {}, lesson.title), h("p", { class: "soft" }, `${lesson.minutes} minutes · ${lesson.teaches}`));
    const before = results().get(lesson.name);
    if (before && !before.done) [this.answeredBefore, this.result.right] = [before.questions, before.right];
    void this.play();
  }

  private async play(): Promise<void> {
    const page = this.element;
    for (const [i, item] of this.lesson.items.entries()) {
      if (this.gone.aborted) return;
      if (item.heading) page.append(h("h2", {}, item.heading));
      if (item.kind === "text") page.append(...paragraphs(item.text, this.lesson.images));
      else if (item.kind === "code") page.append(h("pre", {}, item.text));
      else if (item.kind === "question") await this.question(item, i);
      else page.append(await insist(page, () => this.show(i)));
    }
    enter(this.lesson.name, { ...this.result, done: true });
    page.append(...(await insist(page, () => this.challenges())));
    page.append(h("p", { class: "end line" }, `${this.result.right} of ${this.result.questions} answers were right on the first try.`,
      h("a", { class: "act main", href: this.next ? lessonAddress(this.next.name) : "#/" }, this.next ? "Next: " + this.next.title : "All lessons")));
  }

  // challenges links to those that are about the lesson's property.
  private async challenges(): Promise<HTMLElement[]> {
    const { about, mode, name } = this.lesson;
    const { challenges } = await load();
    return challenges.filter((c) => mode === "" && c.property === about).map((c) => {
      const href = address({ base: c.start, changes: [], about, lesson: name, challenge: c.name });
      return h("p", { class: "line" }, "Now cause this failure by hand:", h("a", { class: "act", href }, c.title));
    });
  }

  private ask<T>(item: number): Promise<T> {
    return this.engine.ask<T>({ op: "item", file: this.lesson.name + ".md", text: this.lesson.source, item });
  }

  private async show(item: number): Promise<HTMLElement> {
    const x = await this.ask<Exhibit>(item);
    if (x.run) this.seen = x.run.changes ?? [];
    return exhibit(x, this.engine, (run) => this.link(run, []), this.gone);
  }

  // comparison puts a changed run beside what it has in common with the last one shown.
  private comparison(run: Path): string {
    const all = run.changes ?? [];
    const n = all.findIndex((change, i) => change !== this.seen[i] || i === all.length - 1);
    return this.link({ ...run, changes: all.slice(0, n) }, all.slice(n));
  }

  private link(base: Path, changes: string[]): string {
    return address({ base, changes, about: this.lesson.about, lesson: this.lesson.name });
  }

  // question ends when it is answered. In practice the other answers can still be tried after that.
  private async question(item: Item, index: number): Promise<void> {
    const { mode } = this.lesson;
    const box = this.element.appendChild(h("fieldset", { class: "question" }, item.text && h("legend", {}, ...paragraphs(item.text, this.lesson.images))));
    let chosen: (i: number) => void;
    const choice = () => new Promise<number>((resolve) => (chosen = resolve));
    const rows = (item.choices ?? []).map((text, i) =>
      box.appendChild(h("div", { class: "choice", "aria-live": "polite" }, button(h("span", {}, ...prose(text)).textContent, () => chosen?.(i)))));
    const early = this.ask<Feedback[]>(index).catch(() => undefined); // while the student thinks
    const first = this.result.questions++ < this.answeredBefore ? -1 : await choice();
    rows[first]?.classList.add("chosen");
    box.disabled = mode !== "";
    const graded = await insist(this.element, async () => (await early) ?? this.ask<Feedback[]>(index));
    const right = graded.findIndex((f) => f.right);
    const reveal = (i: number) => this.reveal(rows[i], graded[i]);
    if (first === right) this.result.right++;
    if (first >= 0) enter(this.lesson.name, this.result);
    if (mode === "pretest") return;
    reveal(first);
    for (let i = first; mode === "" && i >= 0 && i !== right; ) reveal((i = await choice()));
    reveal(right);
    chosen = reveal;
  }

  private reveal(row: HTMLElement | undefined, feedback: Feedback | undefined): void {
    if (!row || !feedback || row.dataset["right"]) return;
    const { right, text, run } = feedback;
    const compared = run?.changes && this.lesson.mode === "";
    row.dataset["right"] = String(right);
    row.append(h("p", {}, h("b", {}, right ? "✓ Right. " : "✗ Wrong. "), ...prose(text + " ", this.lesson.images),
      compared && h("a", { href: this.comparison(run) }, "Compare the runs")));
  }
}
