// The simulator in its worker: package engine is the other end. It gets one request at a time.

import { type Story } from "../../../../../internal/report/page/src/data";
import { file } from "./content";

// Path names a run: see package whatif.
export interface Path {
  scenario: string;
  seed: string;
  set: string[] | null;
  changes: string[] | null;
}

export interface Outcome {
  scenario: string;
  verdict: string;
  hash: string;
  packed: string;
  plan: string;
  params: Record<string, string>;
  faults: { text: string; at: string; for: string }[];
  notes: string[];
  untested?: string[]; // properties that no operation could have violated
  source?: string; // the line of a panic or a hang, as a sentence
  hands: { from_ns: number; until_ns: number; requests: "listed" | "generated" | "none"; outside: Record<string, string>; nodes: string[] };
  parts_ns?: number;
}

// Attempt is how far a run has got in a challenge.
export interface Attempt {
  solved: boolean;
  next_ns?: number; // a time for the next move
  text: string;
}

export interface Feedback {
  right: boolean;
  text: string;
  run?: Path;
  shared?: number; // how many of its changes make a run that the lesson has shown; undefined: it has shown none
  about?: string; // the property
  at_ns?: number; // the instant that the question is about
}

export interface Exhibit {
  lines?: string[];
  story?: Story;
  run?: Path;
  why?: Why;
  table?: Table;
  hint?: string;
  stretch?: { from_ns: number; to_ns: number };
  beside?: Exhibit;
}

export interface Table {
  head: string[];
  rows: { cells: string[]; broken: number; of: number }[];
}

export interface Why {
  headline: string;
  steps: { at_ns: number; text: string; note?: string; without?: string; alike?: number; impossible?: boolean }[];
  nearest?: { text: string };
}

interface Reply {
  ready?: boolean;
  progress?: [number, number];
  value?: unknown;
  error?: string;
  dead?: string;
}

interface Job {
  request: object;
  doing: string;
  resolve(value: unknown): void;
  reject(problem: Error): void;
}

export class Engine {
  private worker: Worker | undefined;
  private ready = false;
  private readonly jobs: Job[] = []; // the first is under way

  // busy is told what the simulator does; "": nothing.
  constructor(private readonly busy: (what: string) => void) {}

  ask<T>(request: object, doing = "Simulating"): Promise<T> {
    return new Promise<unknown>((resolve, reject) => {
      if (this.jobs.push({ request, doing, resolve, reject }) === 1) this.next();
    }) as Promise<T>;
  }

  // start loads the simulator, unless it is there.
  start(): void {
    if (this.worker) return;
    this.worker = new Worker(file("worker.js"));
    this.worker.onmessage = (e: MessageEvent<string>) => this.hear(JSON.parse(e.data) as Reply);
    this.worker.onerror = (e) => this.hear({ dead: e.message || "worker.js is missing" });
  }

  // stop ends it whatever it does, and fails all requests. The next one starts it again.
  stop(why: string): void {
    this.worker?.terminate();
    [this.worker, this.ready] = [undefined, false];
    for (const job of this.jobs.splice(0)) job.reject(new Error(why));
    this.busy("");
  }

  private next(): void {
    const job = this.jobs[0];
    if (!job) return this.busy("");
    this.start();
    this.busy(this.ready ? job.doing : "Loading the simulator");
    if (this.ready) this.worker?.postMessage(JSON.stringify(job.request));
  }

  private hear(reply: Reply): void {
    if (reply.dead) return this.stop("The simulator has failed: " + reply.dead);
    if (reply.progress) return this.busy(`Simulating run ${reply.progress[0] + 1} of ${reply.progress[1]}`);
    if (reply.ready) this.ready = true;
    else if (reply.error) this.jobs.shift()?.reject(new Error(reply.error));
    else this.jobs.shift()?.resolve(reply.value);
    this.next();
  }
}
