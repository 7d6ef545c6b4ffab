// The second view: a line for each record in exact words. Only the lines in sight exist.

import { h } from "./dom";
import { searching } from "./find";
import { believed } from "./margin";
import { packetOf } from "./packets";
import { labelOf } from "./steps";
import { type View } from "./view";

const line = 26;

export class Rows {
  readonly element = h("div", { class: "rows", tabindex: 0, role: "table", "aria-label": "trace of the run", hidden: true });
  private readonly space = h("div", { class: "space" });
  private records: number[] = [];
  private pending = 0;

  constructor(private readonly view: View) {
    this.element.append(this.space);
    const [a = 0, b = 0] = view.run.doc.nodes.map((name) => name.length).sort((x, y) => y - x);
    this.element.style.setProperty("--names", `${a + b + 4}ch`);
    this.element.addEventListener("scroll", () => {
      this.pending ||= requestAnimationFrame(() => {
        this.pending = 0;
        this.draw();
      });
    });
  }

  // fill lists the records of the window: all that a search has found, or else those that
  // somebody would tell.
  fill(): void {
    const { view } = this;
    const { run } = view;
    const inWindow = (r: number) => run.time(r) >= view.from && run.time(r) <= view.to;
    this.records = searching(view) ? view.hits.filter(inWindow) : this.telling();
    this.space.style.height = this.records.length * line + "px";
    const chosen = view.hit >= 0 ? view.hits[view.hit] : view.story?.steps[view.step]?.record;
    const place = chosen === undefined ? -1 : this.records.findIndex((r) => r >= chosen);
    if (place >= 0) this.element.scrollTop = place * line - this.element.clientHeight / 3;
    this.draw();
  }

  private telling(): number[] {
    const { run, from, to } = this.view;
    const { kind, fate, node, peer, changes } = run.col;
    const told = new Set(["invoke", "return", "fault", "heal", "skip", "crash", "restart", "boot", "pause", "resume", "halt", "log", "violated", "phase"].map((k) => run.kind(k)));
    const [send, delivered] = [run.kind("send"), run.doc.fates.indexOf("delivered")];
    const changed = new Set(changes.record);
    const out: number[] = [];
    for (let i = 1; i < kind.length; i++) {
      const at = run.time(i);
      if (at < from) continue;
      if (at > to) break;
      const missed = kind[i] === send && fate[i] !== delivered && node[i] !== peer[i];
      if (told.has(kind[i] as number) || changed.has(i) || missed || (kind[i] === send && packetOf(run, i)?.telling)) out.push(i);
    }
    return out;
  }

  private draw(): void {
    const first = Math.max(0, Math.floor(this.element.scrollTop / line) - 4);
    const last = Math.min(this.records.length, first + Math.ceil(this.element.clientHeight / line) + 9);
    const lines: HTMLElement[] = [];
    for (let i = first; i < last; i++) lines.push(this.row(this.records[i] as number, i));
    if (this.records.length === 0) lines.push(h("p", { class: "none" }, "No records in this time range. Zoom out, or change the search."));
    this.space.replaceChildren(...lines);
  }

  private row(record: number, place: number): HTMLElement {
    const { run, story, step, hits, hit } = this.view;
    const { kind, node, peer, fate } = run.col;
    const what = run.doc.kinds[kind[record] as number] ?? "";
    const who = run.name(node[record] as number);
    const other = run.name(peer[record] as number);
    const steps = story?.steps ?? [];
    const pin = steps.findIndex((s) => s.record === record);
    const scene = run.scene(node[record] as number, run.time(record));
    const gone = fate[record] !== 0 && run.doc.fates[fate[record] as number] !== "duplicated";
    const head = other ? (what === "send" ? `${who} → ${other}` : `${who} ← ${other}`) : who;
    const name = run.type(record);
    const said = packetOf(run, record)?.title ?? run.said(record);
    const words = [other && what !== "send" && what !== "deliver" ? what : other ? "" : what, name, said].filter((w) => w && w !== "{}").join(" ");
    const changes = run.changes(record).join(", ");
    const classes = ["row", pin >= 0 && steps[pin]?.impossible ? "bad" : "", (pin >= 0 && pin === step) || hits[hit] === record ? "now" : ""].join(" ");
    const element = h("div", { class: classes, role: "row", title: `record ${record}\n${run.said(record)}`.trim() },
      h("span", { class: "t" }, (Math.floor(run.time(record) / 100) / 1e4).toFixed(4)),
      h("span", { class: "pin" }, pin >= 0 ? labelOf(story, pin) : ""),
      h("span", { class: `who l${run.hue(scene?.leads ? (node[record] as number) : (scene?.leader ?? 0))}`, title: scene ? believed(scene, (n) => run.name(n)) : "" }, head),
      h("span", { class: "what" }, words, changes ? h("em", {}, "  " + changes) : null),
      gone ? h("b", {}, ` ✗ ${run.fate(fate[record] as number)}`) : null);
    element.style.top = place * line + "px";
    return element;
  }
}
