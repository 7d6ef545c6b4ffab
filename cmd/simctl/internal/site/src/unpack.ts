// From an answer of the simulator to what the parts of a run's page look at.

import { read } from "../../../../../internal/report/page/src/data";
import { briefly } from "../../../../../internal/report/page/src/link";
import { Run } from "../../../../../internal/report/page/src/run";
import { View } from "../../../../../internal/report/page/src/view";
import { type Outcome } from "./engine";

// viewOf opens a run at the story of a property, or at its first one. A story with an outline shows that first.
export async function viewOf(outcome: Outcome, property: string): Promise<View> {
  const view = new View(new Run(...(await read(outcome.packed))));
  const { stories, walls } = view.run.doc;
  if (walls.length === 1) view.wall = walls[0]; // so that two runs have their tracks in one order
  const story = stories?.find((s) => s.property === property) ?? stories?.find((s) => s.size) ?? stories?.[0];
  view.tellStory(story && briefly(story));
  return view;
}
