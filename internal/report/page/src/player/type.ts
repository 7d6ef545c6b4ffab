// The scale of type, and how wide a text is.
import { clamp } from "../dom";

// sizes are in px, as in player.css.
export const sizes = { tiny: 12, small: 14, normal: 17, caption: 20, large: 24 };
export const smallest = 10;

const ruler = document.createElement("canvas").getContext("2d") as CanvasRenderingContext2D;
ruler.font = `bold 100px system-ui, "Segoe UI", Roboto, "Noto Sans", sans-serif`;

// emsOf is the width of a bold text at a size of 1. Digits count as equally wide.
export function emsOf(text: string): number { return ruler.measureText(text.replace(/\d/g, "0")).width / 100; }

// shrink sets the largest size, up to a limit, at which an element's text fits into so many px.
export function shrink(element: HTMLElement, room: number, limit: number): HTMLElement {
  element.style.fontSize = clamp(Math.floor(room / emsOf(element.textContent ?? "")), smallest, limit) + "px";
  return element;
}
