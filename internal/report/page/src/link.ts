// The part of the address behind #: which story, step, window and instant the page shows. It works in a
// local file as well.

import { type Story } from "./data";
import { type View } from "./view";

// briefly is the outline of a story that has one beside all its steps, and otherwise the story.
export function briefly(story: Story): Story {
  if (story.outline) story.other ??= { ...story, steps: story.outline, size: undefined, outline: undefined, other: story };
  return story.outline && story.other ? story.other : story;
}

// restore shows what the link says, or the story with all steps, or the first story. It opens with an outline, unless the
// link counts in all steps.
export function restore(view: View): void {
  const link = new URLSearchParams(location.hash.slice(1));
  const stories = view.run.doc.stories ?? [];
  const story = stories.find((s) => s.property === link.get("story")) ?? stories.find((s) => s.size) ?? stories[0];
  view.rows = link.get("view") === "records";
  view.find = link.get("find") ?? "";
  view.machine = view.run.number(link.get("machine") ?? "");
  view.type = link.get("type") ?? "";
  view.key = link.get("key") ?? "";
  view.open(story && (link.has("outline") || !link.has("story")) ? briefly(story) : story, Number(link.get("step") ?? 0) - 1);
  view.fold(link.has("fold") ? link.get("fold") === "1" : view.sparse());
  const [from, to] = [Number(link.get("from")), Number(link.get("to"))];
  if (to > from) view.look(from * 1000, to * 1000);
  else view.lookAtStory();
  const at = Math.round(parseFloat(link.get("at") ?? "") * 1000);
  if (Number.isFinite(at) && at !== view.cursor) view.seek(at);
}

// keep writes it, once things have settled.
export function keep(view: View): void {
  let timer = 0;
  const write = () => {
    const link = new URLSearchParams();
    if (view.story?.property) link.set("story", view.story.property);
    if (view.story?.other && !view.story.size) link.set("outline", "1");
    if (view.step >= 0) link.set("step", String(view.step + 1));
    link.set("from", (view.from / 1000).toFixed(2)); // ms
    link.set("to", (view.to / 1000).toFixed(2));
    link.set("at", (view.cursor / 1000).toFixed(3));
    link.set("fold", view.scale === view.folded ? "1" : "0");
    if (view.rows) link.set("view", "records");
    if (view.find) link.set("find", view.find);
    if (view.machine) link.set("machine", view.run.name(view.machine));
    if (view.type) link.set("type", view.type);
    if (view.key) link.set("key", view.key);
    history.replaceState(null, "", "#" + link.toString());
  };
  view.listen(() => {
    clearTimeout(timer);
    timer = setTimeout(write, 200);
  });
}
