// A menu beside the thing that it acts on. Escape or a click elsewhere closes it.

import { clamp, h } from "../../../../../internal/report/page/src/dom";

export type Entry = HTMLElement | false | undefined;

const margin = 6; // px

export function item(text: string, act: () => void, title?: string): HTMLElement {
  return h("button", { type: "button", onclick: act, title }, text);
}

export function note(text: string): HTMLElement { return h("p", { class: "soft" }, text); }

// typed is an entry with a field, whose value Enter or the button submits.
export function typed(label: string, value: string, verb: string, act: (value: string) => void): HTMLElement {
  const input = h("input", { "aria-label": label, value, required: true, spellcheck: "false", autocapitalize: "off" });
  const submit = (e: Event) => {
    e.preventDefault();
    act(input.value.trim().replace(/\s+/g, " "));
  };
  return h("form", { onsubmit: submit }, h("button", {}, verb), input);
}

export class Menu {
  readonly element = h("div", { class: "menu", popover: "auto", role: "dialog", tabindex: -1, onkeydown: (e: KeyboardEvent) => this.key(e) });
  anchor = new DOMRect();

  // show opens the menu at its anchor, or replaces its entries.
  show(title: string, ...entries: Entry[]): void {
    const { element, anchor } = this;
    element.setAttribute("aria-label", title);
    element.replaceChildren(h("b", {}, title), ...entries.flatMap((e) => e || []));
    element.togglePopover(true);
    const { width, height } = element.getBoundingClientRect();
    const right = anchor.right + margin;
    element.style.setProperty("--x", Math.max(margin, right + width < innerWidth ? right : anchor.left - margin - width) + "px");
    element.style.setProperty("--y", clamp(anchor.top, margin, innerHeight - margin - height) + "px");
    (element.querySelector("button") ?? element).focus({ preventScroll: true });
  }

  // close gives the focus back to where it was.
  close(): void {
    if (this.element.matches(":popover-open")) this.element.hidePopover();
  }

  private key(e: KeyboardEvent): void {
    const arrow = e.target instanceof HTMLSelectElement ? 0 : 1;
    const by = { ArrowDown: arrow, ArrowUp: -arrow, Tab: e.shiftKey ? -1 : 1 }[e.key];
    if (!by) return;
    e.preventDefault();
    const stops = [...this.element.querySelectorAll<HTMLElement>("button, input, select")];
    stops.at((stops.indexOf(e.target as HTMLElement) + by) % stops.length)?.focus();
  }
}
