// The page of a run: headline and steps, the whole run, tracks or lines.

import { cycleOf } from "./cycle";
import { read } from "./data";
import { keys } from "./hands";
import { fail } from "./inflate";
import { legend } from "./legend";
import { keep, restore } from "./link";
import { player } from "./player/player";
import { result } from "./result";
import { Run } from "./run";
import { folded } from "./scale";
import { stage } from "./stage";
import { about, header } from "./header";
import { View } from "./view";
import { waitsOf } from "./waits";

async function main(): Promise<void> {
  const page = document.getElementById("page") as HTMLElement;
  const [doc, columns] = await read((document.getElementById("data") as HTMLElement).textContent ?? "");
  if (doc.verdict) page.replaceChildren(...result(doc));
  else show(page, new Run(doc, columns));
  document.documentElement.dataset["ready"] = "yes";
}

function show(page: HTMLElement, run: Run): void {
  const view = new View(run, folded(run));
  restore(view);
  page.replaceChildren(header(view), player([view], { steps: true }).element, waitsOf(view), cycleOf(view), about(view), stage(view).element, legend(view));
  keys(view);
  keep(view);
}

main().catch(fail);
