// What the student has done, in the format of `simctl lesson --state`. It stays in this browser.

import { h, save } from "../../../../../internal/report/page/src/dom";
import { type Engine } from "./engine";
import { button, complaint } from "./widgets";

export interface Result {
  questions: number;
  right: number;
  done: boolean;
  answers?: string; // as in lesson.Result
}

interface State {
  version: number;
  lessons: Record<string, Result>;
}

const key = "distsim.progress.1"; // of all versions
const version = 2;
const letterA = "a".charCodeAt(0);
const largestFile = 1 << 20;

// known is all there is where the browser refuses to store anything.
const known = new Map<string, Result>();

// results reads the store each time, as another tab may have written it.
export function results(): Map<string, Result> {
  try {
    const stored = JSON.parse(localStorage.getItem(key) ?? "") as State;
    for (const [name, result] of Object.entries(stored.lessons)) known.set(name, result);
  } catch { /* nothing is stored */ }
  return known;
}

function encoded(): string {
  return JSON.stringify({ version, lessons: Object.fromEntries(known) }, null, 2) + "\n";
}

// enter keeps how far a lesson came. One that was done keeps its result, unless the lesson now has other questions.
export function enter(name: string, result: Result): void {
  const old = results().get(name);
  if (old?.done && (!result.done || result.questions === old.questions)) return;
  if (old && !continues(result, old)) return; // another tab, or a file, is behind or has other answers
  known.set(name, { ...result });
  try {
    localStorage.setItem(key, encoded());
  } catch { /* it can still be saved as a file */ }
}

// continues reports whether a result has all answers of an older one. A finished lesson may have lost questions since.
function continues(result: Result, old: Result): boolean {
  const added = result.questions - old.questions;
  if (added < 0 ? !result.done : result.right > old.right + added) return false;
  const answers = (result.answers ?? "").split(",");
  return (old.answers ?? "").split(",").every((tries, i) => (answers[i] ?? "").startsWith(tries));
}

// triesOf are the choices that the student has tried for a question, in order. It is empty if they were not recorded.
export function triesOf({ answers = "" }: Result, question: number): number[] {
  return [...(answers.split(",")[question] ?? "")].map((letter) => letter.charCodeAt(0) - letterA);
}

export function addTry(result: Result, question: number, choice: number): void {
  const answers = (result.answers ?? "").split(",");
  answers[question] = (answers[question] ?? "") + String.fromCharCode(letterA + choice);
  result.answers = answers.join(",");
}

// progressFile lets the student take the progress along. loaded is called when a file was read.
export function progressFile(engine: Engine, loaded: () => void): HTMLElement {
  const problems = h("div");
  const read = async (file: File) => {
    if (file.size > largestFile) throw new Error("over 1 MiB, too large for a progress file");
    const state = await engine.ask<State>({ op: "state", text: await file.text() });
    for (const [name, result] of Object.entries(state.lessons)) {
      if (result.questions >= (results().get(name)?.questions ?? 0)) enter(name, result);
    }
    loaded();
  };
  const chooser = h("input", { type: "file", accept: ".json", hidden: true, onchange: () => {
    const file = chooser.files?.[0];
    if (file) read(file).catch((e: Error) => problems.replaceChildren(complaint(`${file.name}: ${e.message}`)));
  } });
  return h("div", {}, h("p", { class: "line soft" }, "Your progress stays in this browser.",
    button("Save it as a file", () => save("progress.json", encoded())), button("Load a file", () => chooser.click()), chooser), problems);
}
