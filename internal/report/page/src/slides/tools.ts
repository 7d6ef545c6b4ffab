// The player's buttons for a lecture: present the steps, or save them as pictures.
import { h, save } from "../dom";
import { briefly } from "../link";
import { type Pace } from "../player/network";
import { type View } from "../view";
import { Deck } from "./deck";
import { pngOf, svgOf } from "./files";
import { gifOf } from "./gif";
import { present } from "./present";

// slideTools act on all runs of a player: it presents one after the other, and saves a file for each.
export function slideTools(views: View[], pace: Pace, labels: string[] | undefined, pause: () => void): HTMLElement[] {
  const decks = (outline: boolean) => {
    pause();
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
  const start = () => present(decks(false).flatMap((deck) => deck.slides()), views[0]?.step ?? 0);
  return [h("button", { type: "button", "aria-label": "present", onclick: start }, "present"), menu];
}

async function saveSeries(deck: Deck): Promise<void> {
  for (const slide of deck.slides()) {
    const picture = await pngOf(slide());
    save(stepName(deck, "png"), picture);
    await new Promise((next) => setTimeout(next, 120)); // Chromium drops downloads beyond ten in a second
  }
}

function fileName({ title }: Deck, ending: string): string { return `${title.replace(/[^\p{L}\d]+/gu, "-").slice(0, 80)}-${ending}`; }

function stepName(deck: Deck, extension: string): string { return fileName(deck, `step-${deck.view.reached() + 1}.${extension}`); }
