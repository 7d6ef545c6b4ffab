// The panels of a replicated log: its entries on each node, and the elections of its leaders.
import { clamp, counted, h } from "../dom";
import { paintOf } from "../paint";
import { type Model, type NodeState } from "./model";
import { grid, type Panel } from "./panels";
import { field, isField, isProgress, Kind, termOf } from "./states";
import { emsOf, sizes } from "./type";

const termWidth = 112; // px

// logPanels has one for each part that has a log.
export function logPanels(model: Model): Panel[] {
  const parts = [...new Set(model.histories.flatMap(({ changes }) => changes.filter((x) => x.kind === Kind.Entry).map((x) => x.name)))];
  return parts.map((part) => {
    const nodes = model.having((x) => x.kind === Kind.Log && x.name === part);
    const texts = model.histories.flatMap(({ changes }) => changes.filter((x) => x.kind === Kind.Entry && x.name === part).map((x) => x.text));
    const longest = texts.reduce((a, b) => (b.length > a.length ? b : a), "");
    const entryWidth = clamp(emsOf(longest) * sizes.tiny, 60, 96); // px
    let drawn = ""; // all that the table depends on
    const draw = (all: NodeState[], width: number) => {
      const states = all.filter((s) => nodes.includes(s.node));
      const before = drawn;
      drawn = [width, states.map((s) => [s.down, s.leads, model.lacksMajority(s), s.items.filter((x) => x.name === part || isProgress(x)).map((x) => x.record)])].join();
      return drawn === before ? undefined : [logs(model, states, part, Math.max(1, Math.floor((width - 40) / entryWidth)))];
    };
    return { name: "logs", title: parts.length > 1 ? "Logs of " + part : "Logs", key: "T1: term 1 · filled, ✓: committed", draw };
  });
}

function logs(model: Model, states: NodeState[], part: string, room: number): HTMLElement {
  const progress = (s: NodeState | undefined, name: string) => s?.items.find((x) => isProgress(x) && x.name === `${part}.${name}`)?.text;
  const leader = states.filter((s) => !s.down && progress(s, "next")).sort((a, b) => Number(termOf(b.items)?.text) - Number(termOf(a.items)?.text))[0];
  const known = (s: NodeState) => h("td", { class: "progress" }, ...["next", "match"].map((name) => {
    const index = progress(leader, name)?.split(" ").find((pair) => pair.startsWith(s.name + ":"))?.split(":")[1];
    return index && h("small", {}, `${name} ${index}`);
  }));
  const columns = Math.max(1, room - (leader ? 1 : 0));
  const logOf = (s: NodeState) => s.items.find((x) => x.kind === Kind.Log && x.name === part);
  const least = Math.min(1, ...states.flatMap((s) => s.items.filter((x) => x.kind === Kind.Entry && x.name === part).map((x) => x.index)));
  const first = Math.max(least, ...states.map((s) => (logOf(s)?.m ?? 0) + 1 - columns));
  const indexes = Array.from({ length: columns }, (_, i) => first + i);
  const row = (state: NodeState) => {
    const { n: commit = 0, m: last = -1 } = logOf(state) ?? {};
    if (last < first && first > least) return [h("td", { colspan: columns, class: "behind" }, last > 0 ? `← ends at ${last}` : "empty")];
    return indexes.map((i) => {
      const x = state.items.find((y) => y.kind === Kind.Entry && y.name === part && y.index === i);
      if (!x) return h("td", {}, i <= last && "…");
      const hue = model.run.painted ? paintOf(x.text) || "unpainted" : `hue${((x.n + 4) % 5) + 1}`;
      const look = "entry " + hue + (i <= commit ? " committed" : "");
      return h("td", { class: look, title: x.text, "data-index": i }, h("b", {}, `T${x.n}` + (i <= commit ? " ✓" : "")), h("small", {}, x.text));
    });
  };
  if (leader) return grid(model, [...indexes.map(String), "at " + leader.name], states, (s) => [...row(s), known(s)]);
  return grid(model, indexes.map(String), states, row);
}

interface Vote { record: number; voter: number; candidate: string }
interface Term { name: string; record: number; votes: Vote[]; leaders: { record: number; name: string }[] }

// termsOf follows the fields term and vote.
function termsOf(model: Model): Term[] {
  const terms = new Map<string, Term>();
  for (const node of model.having((x) => isField(x, "vote"))) {
    const { changes = [] } = model.histories[node] ?? {};
    const own = [termOf(changes), changes.find((x) => isField(x, "vote"))].map((x) => x?.name ?? "");
    if (own[0]?.slice(0, -4) !== own[1]?.slice(0, -4)) continue; // they are of different parts
    const fields = changes.filter((x) => x.kind === Kind.Field && own.includes(x.name));
    const leading = new Set(model.beliefs[node]?.filter((b) => b[4] & 1).map((b) => b[1]));
    for (const record of new Set([...fields.map((x) => x.record), ...leading])) {
      const items = model.histories[node]?.at(record) ?? [];
      const [name, candidate] = [termOf(items)?.text ?? "", field(items, "vote")];
      if (!candidate) continue;
      const term = terms.get(name) ?? { name, record, votes: [], leaders: [] };
      terms.set(name, term);
      term.record = Math.min(term.record, record);
      if (!term.votes.some((v) => v.voter === node && v.candidate === candidate)) term.votes.push({ record, voter: node, candidate });
      if (leading.has(record)) term.leaders.push({ record, name: model.run.name(node) });
    }
  }
  return [...terms.values()].sort((a, b) => a.record - b.record);
}

// electionPanels has one if nodes vote, and show whether they lead.
export function electionPanels(model: Model): Panel[] {
  const terms = model.run.doc.beliefs.some((b) => b[4] & 3) ? termsOf(model) : [];
  const election = ({ name, votes, leaders }: Term) => {
    const { record } = model.view;
    const counts = new Map<string, number>();
    for (const v of votes) if (v.record <= record) counts.set(v.candidate, (counts.get(v.candidate) ?? 0) + 1);
    const [[best, most] = ["", 0], ...rest] = [...counts].sort((a, b) => b[1] - a[1]);
    const tied = rest.length > 0 && rest.every(([, n]) => n === most);
    const winners = [...new Set(leaders.filter((x) => x.record <= record).map((x) => "★ " + x.name))];
    return h("li", { class: winners.length > 0 && "won", title: [...counts].map(([who, n]) => `${who}: ${n}`).join(", ") },
      h("b", {}, "term " + name), h("span", {}, tied ? counted(most, "vote") + " each" : `${best}: ${counted(most, "vote")}`), h("span", {}, winners.join(" ") || "no leader"));
  };
  const draw = (_: NodeState[], width: number) =>
    [h("ol", {}, ...terms.filter((t) => t.record <= model.view.record).slice(-Math.max(1, Math.floor(width / termWidth))).map(election))];
  return terms.length > 0 ? [{ name: "elections", title: "Elections", key: "the most votes in each term", draw }] : [];
}
