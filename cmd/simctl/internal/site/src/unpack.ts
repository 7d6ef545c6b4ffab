// From an answer of the simulator to what the parts of a run's page look at.

import { read } from "../../../../../internal/report/page/src/data";
import { storyOf } from "../../../../../internal/report/page/src/link";
import { Run } from "../../../../../internal/report/page/src/run";
import { View } from "../../../../../internal/report/page/src/view";
import { type Outcome } from "./engine";

// viewOf opens a run at the story of a property, or at its first one. A story with an outline shows that first.
export async function viewOf(outcome: Outcome, property: string): Promise<View> {
  const view = new View(new Run(...(await read(outcome.packed))));
  const { walls } = view.run.doc;
  view.run.hash = outcome.hash;
  if (walls.length === 1) view.wall = walls[0]; // so that two runs have their tracks in one order
  view.tellStory(storyOf(view, property));
  return view;
}
