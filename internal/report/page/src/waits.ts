// Where it is stuck, in a liveness violation of guests.

import { type Wait } from "./data";
import { h } from "./dom";
import { type View } from "./view";

// waitsOf lists the chain of waits of the current summary, if it has one. A click on a wait goes to its beginning in the timeline.
export function waitsOf(view: View): HTMLElement {
  const place = h("div");
  const open = (wait: Wait) => {
    const [at, room] = [wait.since_ns / 1e3, 50_000];
    view.look(at - room, at + room);
    place.closest("figure, .pane, main")?.querySelector(".stage")?.scrollIntoView({ block: "nearest" });
  };
  const item = (wait: Wait) => h("li", {}, h("button", { type: "button", onclick: () => open(wait) },
    ...wait.text.split("`").map((part, i) => (i % 2 === 1 ? h("code", {}, part) : part))));
  const section = (heading: string, hints: boolean) => {
    const waits = (view.story?.waits ?? []).filter((wait) => Boolean(wait.hint) === hints);
    return waits.length > 0 ? [h("section", { class: "waits" }, h("h2", {}, heading), h(hints ? "ul" : "ol", {}, ...waits.map(item)))] : [];
  };
  const fill = () => place.replaceChildren(...section("Where it is stuck", false), ...section("Hints, which may or may not be the cause", true));
  view.listen((change) => change === "story" && fill());
  fill();
  return place;
}
