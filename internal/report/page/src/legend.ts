// The key to the tracks: only the signs that the run has.

import { h } from "./dom";
import { hasError } from "./run";
import { type View } from "./view";

export function legend(view: View): HTMLElement {
  const { run } = view;
  const servers = run.scenes.filter((_, node) => run.isServer(node)).flat().filter((s) => !s.down);
  const leader = servers.find((s) => s.leads);
  const followers = servers.some((s) => !s.leads && run.hue(s.leader));
  const key = h("p", { class: "legend" });
  const fill = () => {
    const partition = run.wall(view.story) ?? view.wall;
    const signs: [used: unknown, look: string, text: string][] = [
      [leader, "leads", `★ believes it is the ${leader?.role}`],
      [followers, "follows", `follows the ${leader?.role} of that color`],
      [servers.some((s) => s.stands), "stands", "? candidate"],
      [servers.some((s) => !s.leads && !s.stands && !run.hue(s.leader)), "running", followers ? "follows nobody" : "server running"],
      [run.outages.length, "outage", "down"],
      [run.operations.length, leader ? "request" : "request plain", "client operation" + (leader ? ", in the color of the server that replied" : "")],
      [run.operations.some(hasError), "error", "with an error; point at it for the full text"],
      [run.messages.record.length, "message", "message" + (run.guests ? " (TCP handshakes and ACKs only if lost)" : "")],
      [run.messages.losses.length, "lost", "message lost"],
      [partition, partition?.neither || partition?.sides.length === 1 ? "side" : "cut", "partition"],
      [view.scale.folds.length, "fold", "idle time, folded"],
      [run.doc.findings.length, "violation", "violation"],
    ];
    key.replaceChildren(...signs.filter(([used]) => used).map(([, look, text]) => h("span", { class: "key" }, h("i", { class: look }), text)));
  };
  view.listen((change) => (change === "story" || change === "scale") && fill());
  fill();
  return key;
}
