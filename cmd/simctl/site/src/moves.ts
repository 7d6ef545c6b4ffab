// The bar of moves. Each acts on the selected nodes at the cursor, and becomes a change in the words of package whatif.

import { h, seconds } from "../../../../sim/run/page/src/dom";
import { type Shown } from "./pane";
import { button } from "./widgets";

export interface Actions {
  change(words: string, cursor: number): void;
  quiet(): void;
  complain(problem: string): void;
}

const skews = {
  "rate 0.5": "run at 0.5×",
  "rate 2": "run at 2×",
  "rate 0.25": "run at 0.25×",
  "rate 0.9": "run at 0.9×",
  "rate 1.1": "run at 1.1×",
  "rate 1": "run correctly",
  "step 1s": "jump +1 s",
  "step -1s": "jump −1 s",
  "step 100ms": "jump +0.1 s",
  "step -100ms": "jump −0.1 s",
};

// MoveBar outlives a run, so that its fields keep their values.
export class MoveBar {
  readonly element = h("div", { class: "moves line", role: "group", "aria-label": "moves" });
  private readonly skew = h("select", { "aria-label": "kind of skew" }, ...Object.entries(skews).map(([value, text]) => h("option", { value }, text)));
  private readonly request = h("input", { "aria-label": "request", spellcheck: "false", placeholder: "put: {key: k1}" });
  private readonly examples = h("select", { "aria-label": "example requests", onchange: () => (this.request.value = this.examples.value) });

  // offer lists requests to choose from.
  offer(requests: string[]): void {
    this.examples.replaceChildren(...requests.map((r) => h("option", {}, r)));
    this.request.value = requests[0] ?? "";
  }

  show({ view, outcome: { hands } }: Shown, actions: Actions): void {
    const until = Math.floor(hands.until_ns / 1000);
    const selected = () => [...view.selected].sort((a, b) => a - b).map((n) => view.run.name(n));
    const clients = () => selected().filter((name) => /^c\d+$/.test(name));
    const move = (words: string) => {
      const at = Math.floor(view.cursor) + 1; // after everything that the picture shows
      if (at > until) return actions.complain(`The simulator heals all faults at ${seconds(until, 1e5)}. Move the cursor back, or press "Keep going".`);
      actions.change(`${words} at ${at / 1e6}s`, at);
    };
    const onSelected = (verb: string, rest = "") => {
      if (view.selected.size === 0) return actions.complain("Select a node in the picture first.");
      move(`${verb} ${selected().join(",")}${rest}`);
    };
    const send = () => {
      if (clients().length > 1) return actions.complain("Select only one client to send a request.");
      move(`request ${clients()[0] ?? "c1"} ${this.request.value.trim().replace(/\s+/g, " ")}`);
    };
    const act = (text: string, title: string, action: () => void) => button(text, action, { "data-key": text, title });
    const chosen = act("Deselect", "Clear the selection", () => {
      view.selected.clear();
      view.tell("select");
    });
    const sender = act("Send", "The selected client sends this request, after its earlier ones have ended", send);
    const late = h("p", { class: "line late" }, `At ${seconds(until, 1e5)} the simulator heals all faults and makes its last checks.`,
      act("Keep going", "Leave the faults in force for longer", () => actions.change(`extend to ${Math.ceil(view.cursor / 1e6) + 5}s`, view.cursor)));
    const update = () => {
      chosen.textContent = view.selected.size > 0 ? "Deselect " + selected().join(", ") : "Click a node";
      sender.textContent = "Send from " + (clients()[0] ?? "c1");
    };
    const warn = () => (late.hidden = view.cursor < until);
    view.listen((change) => (change === "select" ? update() : warn()));
    update();
    warn();

    const requests = {
      listed: [this.request, this.examples, sender],
      generated: [act("Send your own requests", "Start again from a quiet cluster, without faults or requests", actions.quiet)],
      none: [],
    }[hands.requests];
    this.element.replaceChildren(chosen,
      h("span", {},
        act("Crash", "Stop the selected nodes; they lose their memory", () => onSelected("crash")),
        act("Restart", "Start them again from their disks", () => onSelected("restart")),
        act("Pause", "Suspend them; their clocks go on", () => onSelected("pause")),
        act("Resume", "Let them continue", () => onSelected("resume"))),
      h("span", {},
        act("Split off", "Partition the selected nodes from the rest. Unless you select a client, clients reach both sides", () => onSelected("split")),
        act("Heal", "End all network faults", () => move("heal"))),
      h("span", {}, this.skew, act("Skew clock", "Change the clocks of the selected nodes", () => onSelected("skew", " " + this.skew.value))),
      h("span", { class: "request" }, ...requests), late);
  }
}

// changeList shows the changes, each with its label and a button that removes it.
export function changeList(changes: string[], { outcome }: Shown, remove: (index: number) => void): HTMLElement {
  return h("ol", { class: "line" }, ...changes.map((change, i) => {
    const outside = outcome.hands.outside[change];
    return h("li", {}, h("code", { title: change }, change.replace(/( at \d+\.\d{3})\d+s$/, "$1s")),
      outside && h("details", { class: "outside" }, h("summary", {}, "⚠ outside the fault model"), `The scenario does not claim to tolerate this: ${outside}.`),
      button("✕", () => remove(i), { "aria-label": "remove " + change, class: "remove" }));
  }));
}
