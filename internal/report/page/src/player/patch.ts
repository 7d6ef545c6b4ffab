// Updates elements in place, so that the browser lays out only what has changed.

// patch makes the children of an element equal to new ones, which have no handlers.
export function patch(parent: Node, children: Node[]): void {
  const old = [...parent.childNodes];
  children.forEach((child, i) => {
    const was = old[i];
    if (!was) parent.appendChild(child);
    else if (!was.isEqualNode(child)) update(was, child);
  });
  for (const extra of old.slice(children.length)) extra.remove();
}

function update(was: ChildNode, now: Node): void {
  if (was instanceof Text && now instanceof Text) {
    was.data = now.data;
  } else if (was instanceof HTMLElement && now instanceof HTMLElement && sameButForStyle(was, now)) {
    if (was.style.cssText !== now.style.cssText) was.style.cssText = now.style.cssText;
    patch(was, [...now.childNodes]);
  } else {
    was.replaceWith(now);
  }
}

function sameButForStyle(a: HTMLElement, b: HTMLElement): boolean {
  const names = [...a.getAttributeNames(), ...b.getAttributeNames()];
  return a.tagName === b.tagName && names.every((name) => name === "style" || a.getAttribute(name) === b.getAttribute(name));
}
