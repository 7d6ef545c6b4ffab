// The states that an experiment has had. The browser's history keeps them, so they outlast a reload:
// an entry has the current state in its address, and with it the earlier ones that Undo returns to.

import { address, experiment, type Experiment } from "./address";

const mostUndos = 200;

export class Trail {
  private hash = location.hash; // of the entry that belongs to the experiment

  // page is the part of the address before the experiment.
  constructor(private readonly page: string) {}

  // arrive takes over the entry that the visitor has gone to.
  arrive(): void { this.hash = location.hash; }

  // keep writes a state into the entry, unless the visitor has left that.
  keep(e: Experiment): void {
    if (location.hash !== this.hash) return;
    history.replaceState(history.state, "", address(e, this.page));
    this.arrive();
  }

  // push begins an entry. earlier are the addresses that Undo returns to from there, the last one first.
  push(e: Experiment, earlier: string[]): void {
    history.pushState({ earlier: earlier.slice(-mostUndos) }, "", address(e, this.page));
    this.arrive();
  }

  earlier(): string[] { return (history.state as { earlier?: string[] } | null)?.earlier ?? []; }

  // previous is the state before e. A link from elsewhere has none, so there the last change is taken back.
  previous(e: Experiment): Experiment | undefined {
    const last = this.earlier().at(-1);
    if (last) return experiment(new URLSearchParams(last.split("?")[1]));
    return e.changes.length > 0 ? { ...e, changes: e.changes.slice(0, -1) } : undefined;
  }
}
