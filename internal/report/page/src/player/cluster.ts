// The one drawing of the nodes and the network, for the player, the slides and the saved files.
import { type Wall } from "../data";
import { captionOf } from "./caption";
import { Card, heightOf, type Type } from "./card";
import { type Diagram, diagramOf } from "./diagram";
import { Grid } from "./grid";
import { type Layout, type Pair } from "./layout";
import { Lines } from "./lines";
import { type Model } from "./model";
import { Network, type Pace } from "./network";
import { fitsARing, Ring } from "./ring";
import { Tile } from "./tiles";

// Room is what the drawing may take. The player has any height, and shows all lines of a box.
export interface Room { width: number; type: Type; height?: number; lines?: Pair<number> }

// Drawing has the network, and a card for each box of the layout. It may be higher than its room.
export interface Drawing { height: number; layout: Layout; network: SVGElement[]; cards: Card[] }

const mostExcess = 1.3; // of the room's height; a higher drawing becomes a grid
const fewNodes = 8;

export class Cluster {
  private readonly tiles: Tile[];
  private readonly layouts = new Map<string, Layout>();

  constructor(private readonly model: Model, private readonly pace: Pace) {
    this.tiles = model.nodes.map((node) => new Tile(model, node));
  }

  // cards are those of the nodes at the cursor.
  cards(type: Type): Card[] {
    const { model } = this;
    const { scale, unit } = this.pace;
    const { cursor, run } = model.view;
    model.bystanders = [];
    model.diagram = diagramOf(model.view, model.diagram);
    model.caption = captionOf(model);
    const lately = scale.time(scale.position(cursor) - 3 * unit); // an outage may be shorter than a frame
    const restarted = run.outages.filter((o) => o.to !== undefined && o.from >= lately && o.to <= cursor).map((o) => o.node);
    const present = model.present();
    return this.tiles.filter(({ node }) => present.includes(node)).map((tile) => new Card(tile.face(restarted.includes(tile.node)), type));
  }

  // draw is the diagram of the step at the cursor, or else a snapshot. With traffic, a diagram keeps every node, and other messages are faint.
  draw(room: Room, traffic = false): Drawing {
    const cards = this.cards(room.type);
    const layout = this.arrange(cards, room, traffic);
    const network = new Network(this.model, layout, this.pace, room.type.tag);
    return { layout, cards, network: network.draw(traffic), height: network.height };
  }

  // arrange leaves out lines of the cards until the cluster fits, but none that a step is about.
  private arrange(cards: Card[], room: Room, everyNode: boolean): Layout {
    const { model } = this;
    const { width, height = Infinity, lines = [4, 2] } = room;
    const wall = model.diagram?.healed ?? model.wall();
    const tallest = (of: (card: Card) => number) =>
      [true, false].map((server) => Math.max(0, ...cards.filter(({ node }) => model.run.isServer(node) === server && !model.bystanders.includes(node)).map(of))) as Pair<number>;
    const withRoomFor = (least: (card: Card) => number) => {
      const { boxes } = this.layout(room, wall, tallest(least));
      return this.layout(room, wall, tallest((card) => Math.max(least(card), card.needs(boxes.get(card.node)?.width ?? 0))));
    };
    const roomy = () => withRoomFor((card) => heightOf(card.face.sizes));
    const fewer = (most: number) => withRoomFor(({ node }) => heightOf(Array(Math.min(most, lines[model.run.isServer(node) ? 0 : 1] as number)).fill(room.type.largest)));
    const limit = room.height ?? innerHeight - 20; // a diagram in the player must fit the window
    if (!room.lines && (!model.diagram || everyNode || roomy().height <= limit)) return roomy();
    if (model.diagram && fewer(2).height > limit) model.bystanders = bystandersOf(model, model.diagram);
    for (let most = Math.max(1, ...lines); most > 0; most--) {
      if (fewer(most).height <= limit) return fewer(most);
    }
    return !room.lines || (model.present().length <= fewNodes && fewer(1).height <= mostExcess * height) ? fewer(1) : new Grid(model, width, height);
  }

  private layout({ width, height }: Room, wall: Wall | undefined, heights: Pair<number>): Layout {
    const { model } = this;
    const key = [width, wall?.from, model.present(), "", heights].join();
    const layout = this.layouts.get(key) ?? new (fitsARing(model, width) ? Ring : Lines)(model, wall, width, heights, height);
    if (this.layouts.size > 50) this.layouts.clear();
    this.layouts.set(key, layout);
    return layout;
  }
}

// bystandersOf are the clients that have no part in a step.
function bystandersOf({ run, nodes }: Model, { acting, named, causes, effects }: Diagram): number[] {
  const ends = [...causes, ...effects].flatMap((send) => [run.col.node[send], run.col.peer[send]]);
  return nodes.filter((node) => !run.isServer(node) && !acting.has(node) && !named.has(node) && !ends.includes(node));
}
