// Elements and words. Texts go into the page as text, never as markup.

type Child = Node | string | null | undefined | false;

// h makes an element. Properties that begin with "on" are handlers; the rest are attributes.
export function h<K extends keyof HTMLElementTagNameMap>(
  tag: K, props: Record<string, unknown> = {}, ...children: Child[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  fill(element, props, children);
  return element;
}

// s makes an element of a drawing.
export function s(tag: string, props: Record<string, unknown> = {}, ...children: Child[]): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  fill(element, props, children);
  return element;
}

function fill(element: Element, props: Record<string, unknown>, children: Child[]): void {
  for (const [name, value] of Object.entries(props)) {
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value as EventListener);
    else if (value !== undefined && value !== false) element.setAttribute(name, value === true ? "" : String(value));
  }
  for (const child of children) if (child) element.append(child);
}

// save hands a file to the browser as a download.
export function save(name: string, content: string | Blob): void {
  const href = URL.createObjectURL(new Blob([content]));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export function clamp(x: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, x));
}

// seconds prints µs since the start, to the precision that a span of µs needs.
export function seconds(at: number, span: number): string {
  const digits = span > 2e7 ? 1 : span > 2e6 ? 2 : span > 2e4 ? 3 : 5;
  return (at / 1e6).toFixed(digits) + " s";
}

// reading prints µs as seconds, and never rounds up.
export function reading(us: number): string { return (Math.floor(us / 1000) / 1000).toFixed(3); }

// lasting prints a number of µs.
export function lasting(us: number): string {
  if (us >= 1e6) return +(us / 1e6).toFixed(2) + " s";
  return us >= 1e3 ? +(us / 1e3).toFixed(1) + " ms" : us + " µs";
}

// counted says how many there are of a thing.
export function counted(n: number, thing: string): string {
  return n.toLocaleString("en") + " " + thing + (n === 1 ? "" : "s");
}

// after is the first index whose value is greater than x, in an ascending list.
export function after(list: ArrayLike<number>, x: number): number {
  let from = 0;
  let to = list.length;
  while (from < to) {
    const mid = (from + to) >> 1;
    if ((list[mid] as number) <= x) from = mid + 1;
    else to = mid;
  }
  return from;
}
