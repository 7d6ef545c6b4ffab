// The menus of nodes and messages. Each entry acts at the cursor, and becomes a change in the words of package whatif.

import { h, lasting, reading, seconds } from "../../../../../internal/report/page/src/dom";
import { type Model, type NodeState } from "../../../../../internal/report/page/src/player/model";
import { type Player } from "../../../../../internal/report/page/src/player/player";
import { timerName, timersOf } from "../../../../../internal/report/page/src/player/tiles";
import { type Tracks } from "../../../../../internal/report/page/src/tracks";
import { type Engine } from "./engine";
import { type Entry, item, Menu, note, typed } from "./menu";
import { type Shown } from "./pane";
import { button } from "./widgets";

export interface Actions {
  change(words: string, cursor: number): void;
  quiet(): void;
  complain(problem: unknown): void;
  requests: string[] | undefined; // to offer; undefined: those that the scenario generates
  onlyMoves: boolean;
}

const skews = {
  "rate 0.5": "Run at 0.5×",
  "rate 2": "Run at 2×",
  "rate 1": "Run at the correct rate",
  "step 1s": "Jump 1 s forward",
  "step -1s": "Jump 1 s back",
};

const faultMove = /^(crash|pause|split|skew) (\S+) .*?\bat ([\d.]+)s$/;
const faultNames: Record<string, string> = { crash: "crash", pause: "pause", split: "partition", skew: "skew" };

const reach = 24; // px from a message, within which a click means it

export class Moves {
  readonly element: HTMLElement;
  private readonly menu = new Menu();
  private readonly until: number; // µs
  private readonly model: Model;
  private readonly cluster: HTMLElement;

  // index is that of the run among the player's.
  constructor(private readonly now: Shown, private readonly player: Player, index: number, private readonly engine: Engine, private readonly actions: Actions) {
    const cluster = player.element.querySelectorAll(".cluster")[index] as HTMLElement;
    this.cluster = cluster;
    this.model = player.models[index] as Model;
    this.until = Math.floor(now.outcome.hands.until_ns / 1000);
    const late = h("div", { class: "line late", hidden: !this.late() }, ...this.extension());
    this.element = h("div", {}, late, this.menu.element);
    now.view.listen((change) => {
      if (change !== "cursor") return;
      late.hidden = !this.late();
      this.menu.close();
    });
    cluster.classList.add("movable");
    for (const tile of cluster.querySelectorAll("[data-node]")) tile.setAttribute("aria-haspopup", "dialog");
    cluster.addEventListener("pointerdown", () => player.pause()); // the next frame would replace what is being clicked
    cluster.addEventListener("click", (e) => this.click(e), { capture: true });
  }

  // watch takes clicks on the messages of a timeline, but not the end of a drag.
  watch(tracks: Tracks): void {
    const { run, view } = this.model;
    let down = 0;
    tracks.canvas.addEventListener("pointerdown", (e) => (down = e.offsetX));
    tracks.canvas.addEventListener("click", (e) => {
      const send = run.messages.record[tracks.near(e.offsetX, e.offsetY)];
      if (send === undefined || Math.abs(e.offsetX - down) > 4 || e.offsetX < tracks.gutter) return;
      this.player.pause();
      view.seek(run.time(send));
      this.menu.anchor = new DOMRect(e.clientX, e.clientY);
      this.message(send);
    });
  }

  // untested qualifies a pass in which no server has answered from the latest fault to the final checks, and offers the move that would test it.
  untested(changes: string[]): HTMLElement | "" {
    const { run, view } = this.model;
    const [move = "", verb = "", id = "", time = ""] = changes.map((change) => faultMove.exec(change)).filter(Boolean).at(-1) ?? [];
    const at = Math.round(Number(time) * 1e6);
    const answered = run.operations.filter((op) => (op.by > 0 ? run.time(run.col.cause[run.col.cause[op.ended] as number] as number) > at
      : op.ended > 0 && op.from > at && !/ -> (unknown|failed)( \(|$)/.test(op.heard)));
    if (!move || this.now.outcome.verdict !== "holds" || answered.some((op) => op.to < this.until)) return "";
    const remedy = { crash: "Restart", pause: "Resume" }[verb] ?? "";
    const remedied = changes.slice(changes.indexOf(move)).some((change) => change.startsWith(remedy.toLowerCase() + " "));
    const waiting = run.operations.some((op) => op.from < this.until && op.to > at);
    const revive = () => this.change(`${remedy.toLowerCase()} ${id} at ${(at + 1000) / 1e6}s`, at + 1000);
    const ask = (e: Event) => {
      this.player.pause();
      view.seek(this.late() ? at : Math.max(at, view.cursor));
      this.menu.anchor = (e.target as Element).getBoundingClientRect();
      void this.request(this.model.nodes.find((node) => !this.model.state(node).down) ?? 1);
    };
    const takesRequests = !["none", "generated"].includes(this.now.outcome.hands.requests);
    const offer = remedy && !remedied && waiting ? h("button", { type: "button", class: "jump", onclick: revive }, `${remedy} ${id} at once`)
      : takesRequests && h("button", { type: "button", class: "jump", onclick: ask }, "Send a request");
    return h("span", { class: "gap" }, h("b", {}, "Not tested: "), `nothing was read or written after the ${faultNames[verb]}${answered.length > 0 ? ", until the final checks" : ""}. `, offer);
  }

  private click(e: MouseEvent): void {
    e.stopPropagation();
    this.player.pause();
    const tile = (e.target as Element).closest<HTMLElement>("[data-node]");
    if (tile) {
      this.menu.anchor = tile.getBoundingClientRect();
      return this.node(this.model.state(this.model.run.number(tile.dataset["node"] ?? "")));
    }
    const at = (e.target as Element).closest("text")?.getBoundingClientRect() ?? new DOMRect(e.clientX, e.clientY);
    const nearest = this.drawnMessages().sort((a, b) => distance(a.box, at) - distance(b.box, at))[0];
    if (!nearest || distance(nearest.box, at) > reach) return;
    this.menu.anchor = nearest.box;
    this.message(nearest.send);
  }

  private drawnMessages(): { send: number; box: DOMRect }[] {
    return [...this.cluster.querySelectorAll(".message .marker")].map((m) => ({ send: Number(m.parentElement?.dataset["record"]), box: m.getBoundingClientRect() }));
  }

  private late(): boolean { return this.model.view.cursor >= this.until; }

  private extension(): HTMLElement[] {
    return [note(`At ${seconds(this.until, 1e5)} the simulator heals all faults and makes its last checks.`),
      button("Keep going", () => this.change(`extend to ${Math.ceil(this.model.view.cursor / 1e6) + 5}s`), { title: "Leave the faults in force for longer" })];
  }

  private change(words: string, cursor = this.model.view.cursor): void {
    this.menu.close();
    this.actions.change(words, cursor);
  }

  private move(words: string): void {
    const at = this.model.view.cursor + 1; // after everything that the picture shows
    this.change(`${words} at ${at / 1e6}s`, at);
  }

  // ids are what moves call nodes, which the picture may show by other names.
  private ids(...nodes: number[]): string {
    return nodes.map((n) => this.now.outcome.hands.nodes[n - 1]).join(",");
  }

  private names(nodes: number[]): string { return nodes.map((n) => this.model.run.name(n)).join(", "); }

  private offer(text: string, words: string, title?: string): HTMLElement { return item(text, () => this.move(words), title); }

  private node(state: NodeState): void {
    const { run, view } = this.model;
    const sent = this.drawnMessages().filter(({ send }) => run.col.node[send] === state.node);
    const inspect = () => {
      this.menu.close();
      view.selected.clear();
      view.selected.add(state.node);
      view.tell("select");
    };
    const moves = this.late() ? this.extension() : [...this.process(state), ...this.network(state), ...this.time(state), this.requests(state)];
    this.menu.show(`${state.name} at ${reading(view.cursor)} s`, ...moves, item("Show all fields", inspect), sent.length > 0 && note("Messages that it has sent"),
      ...sent.map(({ send }) => item(`${this.gone(send) ? "✗ " : ""}to ${run.name(run.col.peer[send] as number)}: ${run.label(send)}`, () => this.message(send))));
  }

  private process({ node, down, paused }: NodeState): Entry[] {
    const alike = this.model.present().filter((n) => this.model.state(n)[down ? "down" : "paused"]);
    const start = (verb: string) => [this.offer(verb, `${verb.toLowerCase()} ${this.ids(node)}`),
      alike.length > 1 && this.offer("… together with " + this.names(alike.filter((n) => n !== node)), `${verb.toLowerCase()} ${this.ids(...alike)}`)];
    if (down) return start("Restart");
    const crash = this.offer("Crash", "crash " + this.ids(node), "It loses its memory, and may lose writes that are not synced");
    return paused ? [...start("Resume"), crash] : [crash, this.offer("Pause", "pause " + this.ids(node), "It stops running; its clock goes on")];
  }

  private network({ node, name }: NodeState): Entry[] {
    const wall = this.model.wall();
    const sides = wall?.sides ?? [];
    const alone = sides.some((side) => side.length === 1 && side[0] === node);
    const joins = sides.filter((side) => !side.includes(node)).map((side) => this.offer("Move to the side of " + this.names(side), "split " + this.ids(...side, node)));
    const cut = this.offer(wall ? "Cut off only " + name : "Cut off", "split " + this.ids(node), "Partition it from the others. Clients reach both sides until you move one");
    return [...(alone ? [] : [cut, ...joins]), (wall || !this.isQuiet()) && this.offer("Heal the network", "heal")];
  }

  private isQuiet(): boolean { return this.now.path.changes?.includes("quiet") ?? false; }

  private time(state: NodeState): Entry[] {
    const skew = (how: string) => this.move(`skew ${this.ids(state.node)} ${how}`);
    const clock = () => this.menu.show("The clock of " + state.name,
      ...Object.entries(skews).map(([how, text]) => (how !== "rate 1" || state.clock.ppm !== 0) && item(text, () => skew(how))),
      typed("rate", "0.9", "Run at", (rate) => skew("rate " + rate)), typed("jump", "-100ms", "Jump by", (step) => skew("step " + step.replace(/ /g, ""))),
      note("A jump moves only the time of day. A rate also changes timers and elapsed time."));
    const timers = new Map(timersOf(state).map((x) => [x.name, /\bsim\./.test(x.name) ? "" : timerName(x) + " "]));
    return [item("Skew its clock …", clock), ...[...timers].map(([type, label]) => this.offer(`Fire its ${label}timer`, `fire ${this.ids(state.node)} ${type}`))];
  }

  private requests({ node }: NodeState): Entry {
    const { requests } = this.now.outcome.hands;
    if (requests === "none") return false;
    const restart = () => this.menu.show("Send a request", note("The clients of this run send their own requests."), item("Start again from a quiet cluster", this.actions.quiet));
    return item("Send a request …", requests === "generated" ? restart : () => void this.request(node));
  }

  // request is to a server or from a client. The user chooses the other end; the first choice is on the same side of a partition.
  private async request(node: number): Promise<void> {
    const { run } = this.model;
    const generated = () => this.engine.ask<string[] | null>({ op: "examples", path: this.now.path }).catch(() => null); // a request can be typed without them
    const examples = this.actions.requests ?? (await generated()) ?? [];
    if (!this.element.isConnected) return;
    const [name, serves] = [run.name(node), run.isServer(node)];
    const near = (n: number) => Number(this.model.wall()?.sides.some((side) => side.includes(n) && side.includes(node)) ?? false);
    const peers = this.model.present().filter((n) => run.isServer(n) !== serves).sort((a, b) => near(b) - near(a));
    const peer = h("select", { "aria-label": serves ? "client" : "server" }, !serves && h("option", { value: this.ids(node) }, "to the server of its choice"),
      ...peers.map((n) => h("option", { value: (serves ? this.ids(n, node) : this.ids(node, n)).replace(",", " to ") }, (serves ? "from " : "to ") + run.name(n))));
    const send = (operation: string) => this.move(`request ${peer.value} ${operation}`);
    this.menu.show(`A request ${serves ? "to" : "from"} ${name}`, peer, ...examples.map((x) => item(x, () => send(x))), typed("request", examples[0] ?? "", "Send", send));
  }

  private gone(send: number): boolean {
    const { record, lost, to } = this.model.run.messages;
    const j = record.indexOf(send);
    return Boolean(lost[j]) && (to[j] as number) <= this.model.view.cursor;
  }

  private message(send: number): void {
    const { run, view } = this.model;
    const j = run.messages.record.indexOf(send);
    const [lost, end] = [run.messages.lost[j] as number, run.messages.to[j] as number];
    const fate = run.doc.fates[lost] ?? "";
    const flying = !this.gone(send);
    const timed = this.isQuiet() && !this.late() && end > view.cursor; // otherwise the change is no move
    const named = (act: (name: string) => void) => void this.engine.ask<string>({ op: "name", path: this.now.path, record: send }).then(act, this.actions.complain);
    const act = (verb: string, rest = "") => named((name) => (timed && verb !== "deliver" ? this.move(`${verb} ${name}${rest}`) : this.change(`${verb} ${name}${rest}`)));
    const copy = run.doc.fates[run.col.fate[send] as number] === "duplicated";
    const open = !copy && (timed || !this.actions.onlyMoves);
    this.menu.show(`${run.name(run.col.node[send] as number)} → ${run.name(run.col.peer[send] as number)}`, h("code", {}, run.label(send)),
      note(`Sent at ${reading(run.time(send))} s; ` + (lost ? `in this run it does not arrive: ${run.fate(lost)}.` : `takes ${lasting(end - run.time(send))}.`) + (copy ? " It is a duplicate." : "")),
      open && flying && item("Drop", () => act("drop")),
      open && flying && typed("delay", "100ms", "Delay by", (by) => act("delay", " by " + by.replace(/ /g, ""))),
      open && !this.actions.onlyMoves && ["lost", "cut", "corrupted"].includes(fate) && item("Deliver", () => act("deliver")));
  }
}

// distance is from the middle of one box to the edge of another.
function distance(a: DOMRect, b: DOMRect): number {
  const [x, y] = [a.x + a.width / 2, a.y + a.height / 2];
  return Math.hypot(Math.max(0, b.left - x, x - b.right), Math.max(0, b.top - y, y - b.bottom));
}

// changeList shows the changes, each with a button that removes it. outside says why some are outside the fault model.
export function changeList(changes: string[], outside: Record<string, string>, remove: (index: number) => void): HTMLElement {
  return h("ol", { class: "line" }, ...changes.map((change, i) => h("li", {}, h("code", { title: change }, change.replace(/( at \d+\.\d{3})\d+s$/, "$1s")),
    outside[change] && h("details", { class: "outside" }, h("summary", {}, "⚠ outside the fault model"), `The system does not claim to tolerate this: ${outside[change]}.`),
    button("✕", () => remove(i), { "aria-label": "remove " + change, class: "remove" }))));
}
