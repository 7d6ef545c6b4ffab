// The scale of type, and how wide a text is.
import { clamp, s } from "../dom";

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

// textAt is one row of text in a drawing.
export function textAt(text: string, x: number, y: number, size: number, look = ""): SVGElement {
  const element = s("text", { x, y, class: look }, text);
  element.style.fontSize = size + "px";
  return element;
}

// wrap breaks a text into rows of at most so many ems, which add up to the text. It breaks a word only if that is wider than a row.
export function wrap(text: string, ems: number): string[] {
  const fits = (row: string) => emsOf(row.trimEnd()) <= ems;
  const pieces = text.split(/(?<= )/).flatMap((word) => (fits(word) ? word : word.split(/(?<=[(,=:])/))).flatMap((piece) => (fits(piece) ? piece : [...piece]));
  const rows: string[] = [];
  for (const piece of pieces) {
    if (rows.length > 0 && fits(rows.at(-1) + piece)) rows[rows.length - 1] += piece;
    else rows.push(piece);
  }
  return rows;
}

// cut ends a text with an ellipsis if it is wider than so many ems.
export function cut(text: string, ems: number): string {
  const letters = [...text].slice(0, 200);
  while (letters.length > 1 && emsOf(letters.join("").trimEnd()) > ems) letters.splice(-2, 2, "…");
  return letters.join("");
}
