// The verdict above the player, and the commands and statistics below it.

import { type Doc, type Story } from "./data";
import { counted, h } from "./dom";
import { briefly } from "./link";
import { type View } from "./view";

export function header(view: View): HTMLElement {
  const { doc } = view.run;
  const stories = doc.stories ?? [];
  const tabs = h("div", { class: "tabs", role: "tablist", "aria-label": "violated properties" });
  const title = h("h1");
  const detail = h("p", { class: "detail" });
  for (const story of stories) {
    if (story.property === "") continue;
    tabs.append(h("button", { role: "tab", type: "button", id: "tab-" + story.property, onclick: () => view.open(briefly(story)) }, "✗ " + story.property));
  }
  const others = [
    doc.holds.length > 0 && h("span", { class: "fine", title: doc.holds.join("\n") }, `✓ ${doc.holds.length} ${doc.holds.length === 1 ? "property holds" : "properties hold"}`),
    doc.open.length > 0 && h("span", { class: "open", title: doc.open.join("\n") }, `? ${doc.open.length} inconclusive`),
  ];
  const update = () => {
    const story = view.story;
    title.textContent = story?.headline ?? (doc.open.length > 0 ? "Inconclusive: a checker could not decide" : "No summary is available");
    detail.textContent = story ? detailOf(doc, story) : "";
    for (const tab of tabs.querySelectorAll("button")) tab.setAttribute("aria-selected", String(tab.id === "tab-" + story?.property));
  };
  view.listen((change) => change === "story" && update());
  update();
  return h("header", { class: "top" }, h("div", { class: "verdicts" }, verdict(view), title, tabs, ...others), detail);
}

// detailOf is the checker's own words, unless the headline, the last step or the drawing of a cycle has them.
export function detailOf(doc: Doc, story: Story): string {
  const said = [story.headline, story.size && story.steps.at(-1)?.text];
  return said.some((text) => text?.toLowerCase() === story.detail.toLowerCase()) || doc.drawings?.[story.property]?.cycle ? "" : story.detail;
}

// verdict is the result of the whole run in a word.
export function verdict({ run: { doc } }: View): HTMLElement | false {
  if (doc.overTime) return h("b", { class: "verdict wrong" }, "ERROR");
  if (doc.stories?.some((story) => story.property !== "")) return h("b", { class: "verdict wrong" }, "FAIL");
  if (doc.open.length > 0) return h("b", { class: "verdict" }, "INCONCLUSIVE");
  return Boolean(doc.stories?.length) && h("b", { class: "verdict fine" }, "PASS");
}

// about says which run this is, how to repeat it, and what its reruns have shown.
export function about({ run: { doc } }: View): HTMLElement {
  const command = (label: string, text?: string) => text && h("p", { class: "command" }, label + ": ", h("code", {}, text));
  return h("section", { class: "about" },
    h("div", { class: "run" }, h("b", {}, doc.title), h("span", {}, doc.shows),
      doc.whole && h("a", { href: "./" + encodeURIComponent(doc.whole) }, "original run, before shrinking")),
    doc.why && h("pre", {}, doc.why), command("replay", doc.replay), command("debug", doc.debug));
}

// summary is the run in words, for who cannot see the tracks.
export function summary(view: View): string {
  const { doc, operations } = view.run;
  return `${counted(doc.servers, "server")}, ${counted(doc.nodes.length - doc.servers, "client")}, ${counted(operations.length, "operation")}, ` +
    `${counted(doc.faults.length, "fault")} and ${counted(doc.records, "record")} in ${(view.run.end / 1e6).toFixed(3)} seconds`;
}
