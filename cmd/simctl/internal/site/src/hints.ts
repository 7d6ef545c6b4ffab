// The task of a challenge, and its hints.

import { h } from "../../../../../internal/report/page/src/dom";
import { type Challenge } from "./content";
import { button } from "./widgets";

// Hints shows one text at a time: the task, then each hint.
export class Hints {
  readonly element: HTMLElement;
  private readonly text = h("span", { "aria-live": "polite" });
  private readonly back = button("Back", () => this.show(this.shown - 1), { "data-key": "Back" });
  private readonly next = button("", () => this.show(this.shown + 1), { "data-key": "Hint" });
  private shown = 0;

  constructor(readonly challenge: Challenge) {
    this.element = h("p", { class: "task" }, this.text, this.back, this.next);
    this.show(0);
  }

  private show(n: number): void {
    const { task, hints } = this.challenge;
    this.shown = n % (hints.length + 1);
    const hint = hints[this.shown - 1];
    this.text.replaceChildren(h("b", {}, hint ? `Hint ${n} of ${hints.length}: ` : "Task: "), hint ?? task);
    this.next.textContent = this.shown === hints.length ? "Task" : "Hint " + (this.shown + 1);
    if (!hint && document.activeElement === this.back) this.next.focus();
    this.back.hidden = !hint;
  }
}
