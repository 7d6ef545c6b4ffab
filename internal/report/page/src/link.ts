// The part of the address behind #: which story, step, window and instant the page shows. It works in a
// local file as well.

import { type Story } from "./data";
import { type View } from "./view";

// briefly is the outline of a story that has one beside all its steps, and otherwise the story.
export function briefly(story: Story): Story {
  if (story.outline) story.other ??= { ...story, steps: story.outline, size: undefined, outline: undefined, other: story };
  return story.outline && story.other ? story.other : story;
}

// Place is where the reader is in a run. Links, reloads, Back and Undo all restore it.
export interface Place {
  property: string; // of the story
  all: boolean; // its steps are listed, and not its outline
  step: number; // that is selected; -1: none
  at: number; // µs; NaN: that of the step, or else of the violation
  record: number; // NaN: the last one of that instant
}

export function placeOf({ story, step, cursor, record }: View): Place {
  return { property: story?.property ?? "", all: Boolean(story?.outline), step, at: cursor, record };
}

// storyOf is that of a property, or else the story with all steps, or else the first one.
export function storyOf({ run }: View, property: string | null, all = false): Story | undefined {
  const stories = run.doc.stories ?? [];
  const story = stories.find((s) => s.property === property) ?? stories.find((s) => s.size) ?? stories[0];
  return story && !all ? briefly(story) : story;
}

// returnTo ignores a step or a record that the run does not have.
export function returnTo(view: View, { property, all, step, at, record }: Place): void {
  const story = storyOf(view, property, all);
  if (story !== view.story) view.tellStory(story);
  view.step = story?.steps[step] ? step : -1;
  view.seekStep(story?.steps[step] ?? story?.steps.find((x) => x.impossible) ?? story?.steps[0]);
  if (!Number.isFinite(at)) return;
  if (Number.isInteger(record) && record >= 0 && record <= view.run.doc.records) view.seek(at, record);
  else if (at !== view.cursor) view.seek(at);
}

// follow calls write after a change of a view, and again once things have settled. Browsers limit how often a page may change its address.
export function follow(views: View[], write: () => void): void {
  let timer = 0;
  const changed = () => {
    if (timer === 0) queueMicrotask(write);
    clearTimeout(timer);
    timer = setTimeout(() => {
      timer = 0;
      write();
    }, 200);
  };
  for (const view of views) view.listen(changed);
}

// checksum is 32-bit FNV-1a.
export function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (const char of text) hash = Math.imul(hash ^ char.charCodeAt(0), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, "0");
}

// restore shows what a report's link says. It opens with an outline, unless the link counts in all steps.
export function restore(view: View): void {
  const link = new URLSearchParams(location.hash.slice(1));
  const number = (key: string) => parseFloat(link.get(key) ?? "");
  view.rows = link.get("view") === "records";
  view.find = link.get("find") ?? "";
  view.machine = view.run.number(link.get("machine") ?? "");
  view.type = link.get("type") ?? "";
  view.key = link.get("key") ?? "";
  const property = link.get("story") ?? storyOf(view, null)?.property ?? "";
  returnTo(view, { property, all: link.has("story") && !link.has("outline"), step: number("step") - 1, at: Math.round(number("at") * 1000), record: number("record") });
  view.fold(link.has("fold") ? link.get("fold") === "1" : view.sparse());
  const [from, to] = [Number(link.get("from")), Number(link.get("to"))];
  if (to > from) view.look(from * 1000, to * 1000);
  else view.lookAtStory();
}

// keep writes a report's link.
export function keep(view: View): void {
  follow([view], () => {
    const { property, all, step, at, record } = placeOf(view);
    const link = new URLSearchParams({ story: property });
    if (!all) link.set("outline", "1");
    if (step >= 0) link.set("step", String(step + 1));
    link.set("from", (view.from / 1000).toFixed(2)); // ms
    link.set("to", (view.to / 1000).toFixed(2));
    link.set("at", (at / 1000).toFixed(3));
    link.set("record", String(record));
    link.set("fold", view.scale === view.folded ? "1" : "0");
    if (view.rows) link.set("view", "records");
    if (view.find) link.set("find", view.find);
    if (view.machine) link.set("machine", view.run.name(view.machine));
    if (view.type) link.set("type", view.type);
    if (view.key) link.set("key", view.key);
    history.replaceState(null, "", "#" + link.toString());
  });
}
