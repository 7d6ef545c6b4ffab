// A lesson, from the top down. Nothing below a question is shown until it is answered.

import { h } from "../../../../../internal/report/page/src/dom";
import { address, lessonAddress } from "./address";
import { type Item, type Lesson, load } from "./content";
import { type Engine, type Exhibit, type Feedback, type Path } from "./engine";
import { exhibit } from "./exhibit";
import { addTry, enter, type Result, results, triesOf } from "./progress";
import { button, insist, paragraphs, prose } from "./widgets";

export class LessonPage {
  readonly element: HTMLElement;
  private result = fresh();
  private asked = 0; // questions on the page

  constructor(readonly lesson: Lesson, private readonly next: Lesson | undefined, private readonly engine: Engine, private readonly gone: AbortSignal) {
    this.element = h("article", { class: "lesson" }, h("h1", {}, lesson.title), h("p", { class: "soft" }, `${lesson.minutes} minutes · ${lesson.teaches}`));
    Object.assign(this.result, results().get(lesson.name));
    void this.play();
  }

  // again asks all questions once more. The stored result stays that of the first time.
  private again(): void {
    this.element.replaceChildren(...[...this.element.children].slice(0, 2));
    [this.result, this.asked] = [fresh(), 0];
    scrollTo(0, 0);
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
    enter(this.lesson.name, { ...this.result, questions: this.asked, right: Math.min(this.result.right, this.asked), done: true });
    const { right, questions } = results().get(this.lesson.name) ?? this.result;
    page.append(...(await insist(page, () => this.challenges())));
    page.append(h("p", { class: "end line" }, `${right} of ${questions} answers were right on the first try.`, button("Take it again", () => this.again()),
      h("a", { class: "act main", href: this.next ? lessonAddress(this.next.name) : "#/lessons" }, this.next ? "Next: " + this.next.title : "All lessons")));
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
    return exhibit(x, this.engine, (run) => this.link(run, []), this.gone);
  }

  // evidence links to the run of an answer at the instant of its question, beside the run above that it changes.
  private evidence(run: Path, { shared, about, at_ns }: Feedback): HTMLElement {
    const all = run.changes ?? [];
    const n = shared ?? all.length;
    const at = at_ns === undefined ? "" : String(Math.ceil(at_ns / 1000));
    const href = address({ base: { ...run, changes: all.slice(0, n) }, changes: all.slice(n), about: about ?? this.lesson.about, lesson: this.lesson.name, at });
    return h("a", { href }, shared === undefined ? "See the run" : "Compare the runs");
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
    const { result } = this;
    const number = this.asked++;
    const isNew = number >= result.questions;
    const tries = isNew ? [await choice()] : triesOf(result, number).filter((i) => rows[i]);
    const isOpen = mode === "" && tries.length > 0 && (isNew || (!result.done && number === result.questions - 1));
    rows[tries[0] ?? -1]?.classList.add("chosen");
    box.disabled = mode !== "";
    const graded = await insist(this.element, async () => (await early) ?? this.ask<Feedback[]>(index));
    const right = graded.findIndex((f) => f.right);
    const record = (i: number) => {
      if (!triesOf(result, number).includes(i)) addTry(result, number, i);
      enter(this.lesson.name, result);
    };
    if (isNew) {
      Object.assign(result, { questions: number + 1, right: result.right + Number(tries[0] === right), done: false });
      tries.forEach(record);
    }
    if (mode === "pretest") return;
    const reveal = (i: number) => this.reveal(rows[i], graded[i], true);
    tries.forEach(reveal);
    while (isOpen && !tries.includes(right)) {
      const i = await choice();
      tries.push(i);
      record(i);
      reveal(i);
    }
    this.reveal(rows[right], graded[right], false);
    chosen = reveal;
  }

  private reveal(row: HTMLElement | undefined, feedback: Feedback | undefined, tried: boolean): void {
    if (!row || !feedback || row.dataset["right"]) return;
    const { right, text, run } = feedback;
    row.dataset["right"] = String(right);
    row.append(h("p", {}, h("b", {}, !tried ? "This is the answer. " : right ? "✓ Right. " : "✗ Wrong. "), ...prose(text + " ", this.lesson.images),
      run && this.lesson.mode === "" && this.evidence(run, feedback)));
  }
}

function fresh(): Result { return { questions: 0, right: 0, done: false }; }
