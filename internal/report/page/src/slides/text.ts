// Text on a slide. What does not fit is wrapped or cut, and never made smaller.
import { s } from "../dom";
import { emsOf } from "../player/type";

// label is one line of text that is at most as wide as room.
export function label(text: string, x: number, y: number, room: number, size: number, look = ""): SVGElement {
  const letters = [...text].slice(0, 200);
  while (letters.length > 1 && emsOf(letters.join("")) * size > room) letters.splice(-2, 2, "…");
  const element = s("text", { x, y, class: look }, letters.join(""));
  element.style.fontSize = size + "px";
  return element;
}

// wrap breaks a text into lines of at most so many ems.
export function wrap(text: string, ems: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && emsOf(longer) <= ems) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
