// What the site lists, as content.go writes it.

import { type Path } from "./engine";

export interface Challenge {
  name: string;
  title: string;
  task: string;
  hints: string[];
  start: Path;
  property: string;
  requests: string[] | null;
  fix: { title: string; change: string; note: string };
}

// Own is the only system of a server whose command line names one.
export interface Own {
  title: string;
  start: Path;
  file: boolean; // start is a plan, which has its seed
  rebuilds: boolean;
}

export interface Content {
  own?: Own;
  challenges: Challenge[];
  lessons: Lesson[];
  sections: { title: string; scenarios: Scenario[] }[];
}

export interface Lesson {
  name: string;
  title: string;
  teaches: string;
  minutes: number;
  about: string; // the property that it calls the promise
  mode: "" | "pretest" | "posttest";
  source: string;
  items: Item[];
  images?: Record<string, string>; // the site's files, by their addresses in the text
}

export interface Item {
  heading?: string;
  kind: "text" | "code" | "question" | "show";
  text: string;
  choices?: string[];
}

export interface Scenario {
  name: string;
  kind: string;
  shows: string;
  twin: string;
  knobs: Knob[];
}

export interface Knob {
  name: string;
  help: string;
  words: string[] | null;
}

// file is the address of a file of this version of the site.
export function file(name: string): string {
  return `${name}?${document.documentElement.dataset["version"]}`;
}

export async function load(): Promise<Content> {
  const response = await fetch(file("site.json"));
  if (!response.ok) throw new Error(`site.json: the server returned status ${response.status}`);
  return (await response.json()) as Content;
}

export function findScenario(content: Content, name: string): Scenario | undefined {
  return content.sections.flatMap((s) => s.scenarios).find((s) => s.name === name);
}
