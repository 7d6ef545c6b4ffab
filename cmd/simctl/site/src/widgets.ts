// Small parts that all pages use.

import { h } from "../../page/src/dom";

export function button(text: string, act: () => void, props: Record<string, unknown> = {}): HTMLButtonElement {
  return h("button", { type: "button", class: "act", onclick: act, ...props }, text);
}

export function complaint(problem: unknown): HTMLElement {
  return h("p", { class: "complaint", role: "alert" }, problem instanceof Error ? problem.message : String(problem));
}

// insist does something that takes the simulator, and offers another try until it has worked.
export async function insist<T>(place: HTMLElement, work: () => Promise<T>): Promise<T> {
  for (;;) {
    const note = place.appendChild(h("div", { class: "waiting" }, "Simulating …"));
    try {
      return await work();
    } catch (problem) {
      await new Promise<void>((again) => note.replaceChildren(complaint(problem), button("Try again", again)));
    } finally {
      note.remove();
    }
  }
}

// prose is a text with the *emphasis* and `code` of Markdown, and no other markup.
export function prose(text: string): (HTMLElement | string)[] {
  return text.split(/(\*[^*]+\*|`[^`]+`)/).map((part, i) => (i % 2 === 0 ? part : h(part[0] === "*" ? "em" : "code", {}, part.slice(1, -1))));
}

// save hands a text to the browser as a download.
export function save(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text]));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
