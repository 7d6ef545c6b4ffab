// Small parts that all pages use.

import { h } from "../../../../../internal/report/page/src/dom";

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

// inline matches the markup within a line, as in lesson/text.go.
const inline = /(`[^`]+`)|\\([*_[\]<>#|])|(?:!\[\]|!?\[([^[\]]+)\])\(((?:[^()\s]|\([^()\s]*\))+)\)|\*\*([^*]+)\*\*|\b__([^_]+)__\b|\*([^*\s](?:[^*]*[^*\s])?)\*|\b_([^_]+)_\b/g;

// Images has the files of a lesson's images, by their addresses in its text.
type Images = Record<string, string>;

// prose is a text with the emphasis, code, links and images of Markdown, and no other markup.
export function prose(text: string, images: Images = {}): (HTMLElement | string)[] {
  const parts: (HTMLElement | string)[] = [];
  let done = 0;
  for (const m of text.matchAll(inline)) {
    parts.push(text.slice(done, m.index), marked(m, images));
    done = m.index + m[0].length;
  }
  return [...parts, text.slice(done)];
}

function marked([whole, code, escaped, words, address, stars, bars, star, bar]: RegExpMatchArray, images: Images): HTMLElement | string {
  if (code) return h("code", {}, code.slice(1, -1));
  if (address) {
    if (whole.startsWith("!") && Object.hasOwn(images, address)) return h("img", { src: images[address], alt: words ?? "" });
    const safe = /^(https?:\/\/|[^:]*$)/.test(address); // no javascript: or data:
    return safe ? h("a", { href: address, target: "_blank", rel: "noopener" }, words ?? address) : `${words ?? ""} (${address})`;
  }
  return escaped ?? h((stars ?? bars) ? "strong" : "em", {}, ...prose(stars ?? bars ?? star ?? bar ?? "", images));
}

// paragraphs shows a Text of package lesson, in which each list item and quotation has a line.
export function paragraphs(text: string, images: Images = {}): HTMLElement[] {
  const top = h("div");
  const items: HTMLElement[] = [top]; // the last one at each level
  for (const line of text.split("\n")) {
    const [, margin = "", marker, rest = line] = /^( *)(-|\d+\.|>) (.*)$/s.exec(line) ?? [];
    if (marker === undefined || marker === ">") {
      top.append(h(marker ? "blockquote" : "p", {}, ...prose(rest, images)));
      continue;
    }
    items.splice(margin.length / 2 + 1);
    const [parent, tag] = [items.at(-1) ?? top, marker === "-" ? "ul" : "ol"] as const;
    const last = parent.lastElementChild;
    const list = last?.localName === tag ? last : parent.appendChild(h(tag));
    items.push(list.appendChild(h("li", { value: tag === "ol" && parseInt(marker) }, ...prose(rest, images))));
  }
  return [...top.children] as HTMLElement[];
}
