// The page of a verdict on a history that has no run.

import { drawing } from "./cycle";
import { type Doc } from "./data";
import { h } from "./dom";
import { detailOf } from "./header";

export function result(doc: Doc): HTMLElement[] {
  const story = doc.stories?.[0];
  if (!story) return [];
  const [word, look] = { holds: ["PASS", "fine"], unknown: ["INCONCLUSIVE", ""] }[doc.verdict ?? ""] ?? ["FAIL", "wrong"];
  const header = h("header", {}, h("div", { class: "run" }, h("b", {}, doc.title)),
    h("div", { class: "verdicts" }, h("b", { class: "verdict " + look }, word), h("span", {}, story.property)),
    h("h1", {}, story.headline), h("p", { class: "detail" }, detailOf(doc, story)));
  return [header, drawing(doc.drawings?.[story.property] ?? {}, story.meaning)];
}
