// The front page, and the list of scenarios.

import { h } from "../../../../../internal/report/page/src/dom";
import { address, lessonAddress } from "./address";
import { type Content, type Lesson, type Scenario } from "./content";
import { type Engine } from "./engine";
import { progressFile, results } from "./progress";

// frontRun is the cluster of the front page before the first move.
export const frontRun = "scenario=raft&set=nodes=5&set=clients=1&set=ops=1&given=quiet";

// frontPage has the lessons beside a cluster to play with, or on a narrow screen below it.
export function frontPage(content: Content, engine: Engine, cluster: HTMLElement): HTMLElement {
  return h("div", { class: "list home" }, h("div", {}, h("div", { class: "front" }, cluster), ...challengeList(content)), h("div", {}, ...lessons("h2", content, engine)));
}

export function lessonList(content: Content, engine: Engine): HTMLElement {
  return h("div", { class: "list" }, ...lessons("h1", content, engine), ...challengeList(content));
}

function lessons(heading: "h1" | "h2", content: Content, engine: Engine): HTMLElement[] {
  const list = h("ol", { class: "tiles lessons" });
  const fill = () => list.replaceChildren(...content.lessons.map(tile));
  fill();
  return [h(heading, {}, "Lessons"),
    h("p", {}, "Predict what a cluster will do, watch it, find the cause, and measure the fix. No background in distributed systems is needed."),
    list, progressFile(engine, fill)];
}

function challengeList({ challenges }: Content): HTMLElement[] {
  const tiles = challenges.map((c, i) => {
    const href = address({ base: c.start, changes: [], about: c.property, lesson: "", challenge: c.name });
    return h("li", {}, h("a", { class: "card", href }, h("b", {}, c.title), h("span", { class: "when" }, `${i + 1} · ${c.name}`)));
  });
  return tiles.length === 0 ? [] : [h("h2", {}, "Challenges: these clusters have a flaw"), h("ol", { class: "tiles challenges" }, ...tiles)];
}

function tile(lesson: Lesson): HTMLElement {
  const result = results().get(lesson.name);
  const state = result?.done ? `✓ ${result.right} of ${result.questions} right` : result && "started";
  return h("li", {}, h("a", { class: "card", href: lessonAddress(lesson.name) }, h("b", {}, lesson.title), h("span", { class: "note" }, lesson.teaches),
    h("span", { class: "when" }, `${lesson.name} · ${lesson.minutes} min`, state && h("span", { class: "fine" }, state))));
}

export function scenarioList(content: Content): HTMLElement {
  return h("div", { class: "list" }, h("h1", {}, "Scenarios"),
    h("p", { class: "lead" }, "Open a run and change it: crash a node, split the network, drop a message, set a parameter. Many scenarios are broken on purpose, and some of those fail only on certain seeds."),
    ...(content.lessons.length === 0 ? challengeList(content) : []),
    ...content.sections.flatMap((s) => [h("h2", {}, s.title), h("ul", { class: "scenarios" }, ...s.scenarios.map(line))]));
}

function line(s: Scenario): HTMLElement {
  const tone = s.kind.includes("fails") ? "wrong" : s.kind === "experiment" ? "soft" : "fine";
  return h("li", {}, h("span", { class: tone }, s.kind), h("a", { href: "#/run?scenario=" + encodeURIComponent(s.name) }, s.name), h("span", {}, s.shows));
}
