// Faults and knobs as fields. An edit becomes a change in the words of package whatif.

import { h } from "../../../../../internal/report/page/src/dom";
import { type Knob } from "./content";
import { type Outcome } from "./engine";
import { button } from "./widgets";

// Change reports whether the simulator has taken it.
export type Change = (words: string) => Promise<boolean>;

// field calls edit with what is typed or chosen, and shows its old value again if that is refused.
export function field(label: string, value: string, words: string[] | null, edit: Change): HTMLElement {
  const input = words ? h("select", {}, ...words.map((w) => h("option", {}, w))) : h("input", { placeholder: "–", spellcheck: "false" });
  input.value = value;
  input.setAttribute("aria-label", label);
  input.addEventListener("change", async () => {
    if (!(await edit(words ? input.value : input.value.replace(/\s/g, "")))) input.value = value;
  });
  return input;
}

export function faults(outcome: Outcome, change: Change): HTMLElement {
  const rows = outcome.faults.map((f, i) => {
    const name = `fault ${i + 1}`;
    const time = (key: "at" | "for") => h("label", {}, key + " ", field(`${name} ${key}`, f[key], null, (to) => change(`${name} ${key} ${to || (key === "for" ? "ever" : "0s")}`)));
    return h("li", {}, h("code", {}, `${i + 1}. ${f.text}`),
      h("p", { class: "line" }, time("at"), time("for"), button("remove", () => change("without " + name), { "aria-label": "remove " + name })));
  });
  return h("ul", { class: "faults" }, ...rows);
}

export function knobs(all: Knob[], outcome: Outcome, change: Change): HTMLElement {
  return h("div", {}, ...all.map((k) =>
    h("label", { class: "knob" }, h("span", {}, h("b", {}, k.name), h("span", { class: "soft" }, k.help)),
      field(k.name, outcome.params[k.name] ?? "", k.words, (to) => change(`turn ${k.name}=${to}`)))));
}
