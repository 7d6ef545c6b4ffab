// Pointer, wheel and keys.

import { type Margin } from "./margin";
import { type Tracks } from "./tracks";
import { type View } from "./view";

export function hands(tracks: Tracks, margin: Margin): void {
  const { view, canvas } = tracks;
  const fingers = new Map<number, number>(); // x by pointer
  const pan = (pixels: number) => view.pan(pixels / (tracks.width - tracks.gutter));

  canvas.addEventListener("wheel", (e) => {
    const sideways = e.shiftKey ? e.deltaX || e.deltaY : e.deltaX;
    if (e.ctrlKey || e.metaKey) view.zoom(Math.exp(e.deltaY * 0.005), tracks.time(e.offsetX));
    else if (Math.abs(sideways) > Math.abs(e.shiftKey ? 0 : e.deltaY)) pan(sideways);
    else return; // the page scrolls
    e.preventDefault();
  }, { passive: false });
  let pressed = 0; // x
  canvas.addEventListener("click", (e) => {
    const dragged = Math.abs(e.offsetX - pressed) > 4;
    if (!dragged && e.offsetX > tracks.gutter) view.seek(tracks.time(e.offsetX));
  });
  canvas.addEventListener("pointerdown", (e) => {
    pressed = e.offsetX;
    fingers.set(e.pointerId, e.offsetX);
    canvas.setPointerCapture(e.pointerId);
  });
  canvas.addEventListener("pointermove", (e) => {
    const before = fingers.get(e.pointerId);
    if (before === undefined) return margin.point(e.offsetX, e.offsetY);
    fingers.set(e.pointerId, e.offsetX);
    const other = [...fingers].find(([id]) => id !== e.pointerId)?.[1];
    if (other !== undefined) {
      const [was, is] = [Math.abs(before - other), Math.abs(e.offsetX - other)];
      if (was > 8 && is > 8) view.zoom(was / is, tracks.time((e.offsetX + other) / 2));
    } else pan(before - e.offsetX);
  });
  for (const end of ["pointerup", "pointercancel"] as const) canvas.addEventListener(end, (e) => fingers.delete(e.pointerId));
  canvas.addEventListener("pointerleave", () => margin.leave());
  canvas.addEventListener("dblclick", (e) => view.zoom(0.4, tracks.time(e.offsetX)));
}

// keys steer the one view of a page.
export function keys(view: View): void {
  addEventListener("keydown", (e) => {
    if (e.ctrlKey || e.metaKey || e.altKey || e.defaultPrevented || (e.target as Element).closest("input, select, .rows")) return;
    const acts: Record<string, () => void> = {
      "+": () => view.zoom(0.5), "=": () => view.zoom(0.5), "-": () => view.zoom(2),
      "0": () => view.look(0, view.run.end), s: () => view.lookAtStory(),
      "/": () => document.querySelector<HTMLInputElement>("input[type=search]")?.focus(),
    };
    const act = acts[e.key];
    if (!act) return;
    e.preventDefault();
    act();
  });
}
