// The messages around the cursor, and what can be done to them.

import { after, h, lasting, seconds } from "../../../../sim/run/page/src/dom";
import { type Tracks } from "../../../../sim/run/page/src/tracks";
import { type View } from "../../../../sim/run/page/src/view";
import { button } from "./widgets";

// Focus is what the user looks at. It outlives a change of the run.
export interface Focus {
  from: string; // machines; "": any
  to: string;
  delay: string;
}

export interface Actions {
  message(verb: string, record: number, rest: string): void;
  reseed(at: number): void;
}

const listed = 5;

export class Moment {
  readonly element: HTMLElement;
  private readonly list = h("ul", { class: "messages" });
  private readonly ends: Record<"from" | "to", HTMLSelectElement>;
  private due = 0;

  constructor(private readonly view: View, private readonly focus: Focus, private readonly actions: Actions) {
    this.ends = { from: this.machines("from"), to: this.machines("to") };
    view.listen((change) => change === "cursor" && this.fillSoon());
    const delay = h("input", { value: focus.delay, oninput: () => (focus.delay = delay.value.replace(/\s/g, "")) });
    this.element = h("details", { open: true }, h("summary", {}, "Messages"),
      h("p", { class: "soft" }, "Click a message or a point in time on the timeline."),
      h("p", { class: "line" }, "Near the cursor:", this.ends.from, "→", this.ends.to), this.list,
      h("p", { class: "line" }, h("label", {}, "delay by ", delay)),
      h("p", {}, button("Reseed from this time", () => actions.reseed(Math.round(view.cursor)), { title: "Keeps the run up to this time and picks new random delays, losses and timeouts after it. Replaces an earlier reseed." })));
    this.filter(focus.from, focus.to);
  }

  // watch takes clicks on tracks, but not the end of a drag.
  watch(tracks: Tracks): void {
    let down = 0;
    tracks.canvas.addEventListener("pointerdown", (e) => (down = e.offsetX));
    tracks.canvas.addEventListener("click", (e) => {
      if (Math.abs(e.offsetX - down) > 4 || e.offsetX < tracks.gutter) return;
      const { run } = tracks.view;
      const send = run.messages.record[tracks.near(e.offsetX, e.offsetY)];
      if (send === undefined) return this.filter("", "");
      this.view.seek(run.time(send));
      this.filter(run.name(run.col.node[send] as number), run.name(run.col.peer[send] as number));
    });
  }

  private machines(end: "from" | "to"): HTMLSelectElement {
    const select = h("select", { "aria-label": end === "from" ? "sender" : "receiver", onchange: () => {
      this.focus[end] = select.value;
      this.fill();
    } }, h("option", { value: "" }, "any"), ...this.view.run.doc.nodes.map((name) => h("option", {}, name)));
    return select;
  }

  private filter(from: string, to: string): void {
    const { run } = this.view;
    this.ends.from.value = this.focus.from = run.number(from) ? from : "";
    this.ends.to.value = this.focus.to = run.number(to) ? to : "";
    this.fill();
  }

  // fillSoon lists the messages a few times a second while the cursor moves.
  private fillSoon(): void {
    this.due ||= setTimeout(() => {
      this.due = 0;
      this.fill();
    }, 100);
  }

  private fill(): void {
    const rows = this.nearest().map((j) => this.row(j));
    this.list.replaceChildren(...(rows.length > 0 ? rows : [h("li", { class: "soft" }, "No matching messages.")]));
  }

  // nearest are the messages that were sent closest to the instant, in order.
  private nearest(): number[] {
    const { run } = this.view;
    const { from: sent, record } = run.messages;
    const [at, from, to] = [this.view.cursor, run.number(this.focus.from), run.number(this.focus.to)];
    const copy = run.doc.fates.indexOf("duplicated");
    const found: number[] = [];
    for (let late = after(sent, at - 1), early = late - 1; found.length < listed && (early >= 0 || late < sent.length); ) {
      const j = at - (sent[early] ?? -Infinity) < (sent[late] ?? Infinity) - at ? early-- : late++;
      const send = record[j] as number;
      if ((!from || run.col.node[send] === from) && (!to || run.col.peer[send] === to) && run.col.fate[send] !== copy) found.push(j);
    }
    return found.sort((a, b) => a - b);
  }

  private row(j: number): HTMLElement {
    const { view, view: { run } } = this;
    const send = run.messages.record[j] as number;
    const fate = run.messages.lost[j] ? (run.doc.fates[run.messages.lost[j] as number] as string) : "";
    const name = `${run.name(run.col.node[send] as number)} → ${run.name(run.col.peer[send] as number)} ${run.type(send).replace(/^.*\./, "")}`;
    const when = seconds(run.time(send), 1e5);
    const act = (text: string, verb: string) =>
      button(text, () => this.actions.message(verb, send, verb === "delay" ? " by " + this.focus.delay : ""), { "aria-label": `${text} ${name} at ${when}` });
    const bold = (message: number) => () => {
      view.message = message;
      view.tell("marks");
    };
    return h("li", { class: run.time(send) === this.view.cursor && "picked", onpointerenter: bold(send), onfocusin: bold(send), onpointerleave: bold(0), onfocusout: bold(0), title: run.said(send) },
      h("span", {}, h("b", {}, name), h("span", { class: "soft" }, `${when}, ` + (fate ? "✗ " + run.fate(run.messages.lost[j] as number) : "takes " + lasting((run.messages.to[j] as number) - run.time(send))))),
      ...(fate === "" ? [act("drop", "lose"), act("delay", "delay")] : ["lost", "cut", "corrupted"].includes(fate) ? [act("deliver", "deliver")] : []));
  }
}
