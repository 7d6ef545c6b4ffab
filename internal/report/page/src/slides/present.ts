// The view for presenting: one slide at a time on the whole screen.
import { clamp, h } from "../dom";

// present shows slides from the one at an index on. Remotes send Page Down and Page Up or arrows to step,
// a full stop or B to blank the screen, and F5 or Escape to start and stop.
export function present(slides: (() => SVGElement)[], at: number): void {
  const screen = h("div", { onclick: () => show(at + 1) });
  const show = (i: number) => {
    at = clamp(i, 0, slides.length - 1);
    screen.replaceChildren(slides[at]?.() ?? "");
  };
  const onkeydown = (e: KeyboardEvent) => {
    e.stopPropagation(); // the page behind has keys too
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    if (/^(PageDown|ArrowRight|ArrowDown|Enter| )$/.test(e.key)) show(at + 1);
    else if (/^(PageUp|ArrowLeft|ArrowUp|Backspace)$/.test(e.key)) show(at - 1);
    else if (e.key === "Home") show(0);
    else if (e.key === "End") show(Infinity);
    else if (/^[.b]$/i.test(e.key) && screen.firstChild) screen.replaceChildren();
    else if (/^([.b]|F5)$/i.test(e.key)) show(at); // F5 would load the page again
    else return;
    e.preventDefault();
  };
  const close = () => dialog.close();
  const onclose = () => {
    removeEventListener("popstate", close);
    dialog.remove(); // which also ends the full screen
  };
  const onfullscreenchange = () => document.fullscreenElement || close();
  const frame = h("div", { tabindex: -1, autofocus: true, onfullscreenchange }, screen, h("button", { "aria-label": "close", onclick: close }, "✕"));
  const dialog: HTMLDialogElement = h("dialog", { class: "presenting", "aria-label": "presentation", onkeydown, onclose }, frame);
  show(at);
  document.body.append(dialog);
  dialog.showModal();
  addEventListener("popstate", close);
  frame.requestFullscreen?.().catch(() => undefined); // if the browser refuses, the slide fills the window
}
