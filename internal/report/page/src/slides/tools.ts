// The player's buttons for a lecture: present the steps, or save them as pictures.
import { h, save } from "../dom";
import { briefly, checksum } from "../link";
import { type Pace } from "../player/network";
import { type View } from "../view";
import { Deck } from "./deck";
import { pngOf, svgOf } from "./files";
import { gifOf } from "./gif";
import { present } from "./present";

// Host is the player that has the buttons.
interface Host {
  pause(): void;
  begin(): View; // returns the run at whose cursor a presentation begins
}

// slideTools act on all runs of a player: it presents one after the other, and saves a file for each.
export function slideTools(views: View[], pace: Pace, labels: string[] | undefined, host: Host): HTMLElement[] {
  const decks = (outline: boolean) => {
    host.pause();
    return views.map((view, i) => new Deck(view, pace, labels?.[i], outline && view.story ? briefly(view.story) : view.story));
  };
  const entry = (text: string, act: (deck: Deck) => unknown) => {
    const onclick = async () => {
      menu.open = false;
      for (const deck of decks(text.startsWith("outline"))) await act(deck);
    };
    return h("button", { type: "button", onclick }, text);
  };
  const menu: HTMLDetailsElement = h("details", { class: "save" }, h("summary", {}, "save"), h("div", {},
    entry("step as SVG", (deck) => save(stepName(deck, "svg"), svgOf(deck.draw()))),
    entry("step as PNG", async (deck) => save(stepName(deck, "png"), await pngOf(deck.draw()))),
    entry("outline as PNG series", saveSeries),
    entry("outline as animated GIF", async (deck) => save(fileName(deck, "outline.gif"), await gifOf(deck.slides())))));
  menu.addEventListener("keydown", (e) => {
    if (e.key !== "Escape") return;
    menu.open = false;
    menu.querySelector("summary")?.focus();
  });
  menu.addEventListener("focusout", (e) => {
    if (e.relatedTarget && !menu.contains(e.relatedTarget as Node)) menu.open = false;
  });
  const start = () => {
    const leading = host.begin();
    const runs = decks(false).map((deck, i) => slidesOf(deck, views[i] as View, views[i] === leading));
    const before = runs.slice(0, views.indexOf(leading)).flat().length;
    present(runs.flat(), before + leading.reached() + (leading.onStep() ? 0 : 1));
  };
  return [h("button", { type: "button", "aria-label": "present", onclick: start }, "present"), menu];
}

// slidesOf move the cursor of the page as they are shown. If the leading run's cursor is between two steps, it has a slide there.
function slidesOf(deck: Deck, view: View, leading: boolean): (() => SVGElement)[] {
  const { step, cursor, record } = view;
  const atCursor = () => {
    for (const each of [view, deck.view]) {
      each.step = step;
      each.seek(cursor, record);
    }
    return deck.draw();
  };
  if (!view.story?.steps.length) return [atCursor];
  const slides = deck.slides().map((slide, i) => () => {
    view.go(i);
    return slide();
  });
  if (leading && !view.onStep()) slides.splice(view.reached() + 1, 0, atCursor);
  return slides;
}

async function saveSeries(deck: Deck): Promise<void> {
  for (const slide of deck.slides()) {
    const picture = await pngOf(slide());
    save(stepName(deck, "png"), picture);
    await new Promise((next) => setTimeout(next, 120)); // Chromium drops downloads beyond ten in a second
  }
}

// fileName has a few digits that tell the runs of a site apart, and the lists of steps of one run.
function fileName({ title, view: { run, story } }: Deck, ending: string): string {
  const tag = run.hash && checksum([run.hash, ...(story?.steps ?? []).map((step) => step.record)].join()).slice(0, 6) + "-";
  return `${title.replace(/[^\p{L}\d]+/gu, "-").slice(0, 80)}-${tag}${ending}`;
}

function stepName(deck: Deck, extension: string): string { return fileName(deck, `step-${deck.view.reached() + 1}.${extension}`); }
