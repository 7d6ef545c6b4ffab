// The way of a message from one box to another, around the others.
import { type Box, contains, grown, type Layout, middleOf, type Point, type Route, wallsOf } from "./layout";

const bends = [0, 60, -60, 120, -120, 200, -200, 300, -300, 420, -420];
const lane = 8; // keeps the two directions of a link apart
const clearance = 8; // from other boxes
const stub = 16; // the straight ends of a detour
const samples = Array.from({ length: 161 }, (_, i) => i / 160);

// findRoute is the straightest curve that keeps clear of other nodes and walls. If all curves pass under a node, it is a detour.
export function findRoute(layout: Layout, from: number, to: number): Route {
  const { boxes, sides, width, height } = layout;
  const [a, b] = [boxes.get(from), boxes.get(to)] as [Box, Box];
  const others = [...boxes.values()].filter((box) => box !== a && box !== b);
  const crosses = sides.has(from) && sides.has(to) && sides.get(from) !== sides.get(to);
  const obstacles = [...others, ...(crosses ? [] : wallsOf(layout))];
  const area = { x: 0, y: 0, width, height };
  const hidden = (route: Route, under: Box[], margin: number) => {
    const [inner, larger] = [grown(area, -margin), under.map((box) => grown(box, margin))];
    return samples.map(route).filter((p) => !contains(inner, p) || larger.some((box) => contains(box, p))).length;
  };
  const clear = bends.map((bend) => curve(a, b, bend)).filter((route) => hidden(route, others, 2) === 0);
  const costs = clear.map((route) => hidden(route, obstacles, clearance));
  return clear[costs.indexOf(Math.min(...costs))] ?? detour(a, b, others, area, from < to ? 1 : -1) ?? curve(a, b, 0);
}

// curve goes from the edge of one box to that of another. Its control point is so many px beside the straight line.
function curve(a: Box, b: Box, bend: number): Route {
  const [[x0, y0], [x1, y1]] = [middleOf(a), middleOf(b)];
  const length = Math.hypot(x1 - x0, y1 - y0);
  const whole: Route = (t) => {
    const aside = (lane + 2 * t * (1 - t) * bend) / length;
    return [x0 + t * (x1 - x0) + aside * (y0 - y1), y0 + t * (y1 - y0) + aside * (x1 - x0)];
  };
  const outside = samples.filter((t) => !contains(a, whole(t)) && !contains(grown(b, 2), whole(t)));
  const [start, end] = [outside[0] ?? 0, outside.at(-1) ?? 1];
  return (share) => whole(start + share * (end - start));
}

// detour is the shortest way along the corners of the boxes (Dijkstra). Each direction, 1 or -1, has its own.
function detour(a: Box, b: Box, others: Box[], area: Box, direction: number): Route | undefined {
  const solid = [a, b, ...others].map((box) => grown(box, 2));
  const [exits, entries] = [portsOf(a, direction), portsOf(b, direction)];
  const corners = [a, b, ...others].flatMap((box) => [...cornersOf(grown(box, 12 + 3 * direction)), ...cornersOf(grown(box, 5))]);
  const usable = (p: Point) => contains(grown(area, -2), p) && !solid.some((box) => contains(box, p));
  const open = new Map<Point, { cost: number; way: Point[] }>([...corners, ...entries.keys()].filter(usable).map((p) => [p, { cost: Infinity, way: [] }]));
  for (const [p, edge] of exits) if (usable(p)) open.set(p, { cost: 0, way: [edge, p] });
  while (open.size > 0) {
    const [p, { cost, way }] = [...open].reduce((best, x) => (x[1].cost < best[1].cost ? x : best));
    if (cost === Infinity) break;
    if (entries.has(p)) return polyline([...way, entries.get(p) as Point]);
    open.delete(p);
    for (const [q, known] of open) {
      const grazes = solid.some((box) => contains(grown(box, 4), q));
      const longer = cost + lengthOf([p, q]) + (grazes ? 60 : 10);
      if (longer < known.cost && !solid.some((box) => cuts(p, q, box))) open.set(q, { cost: longer, way: [...way, q] });
    }
  }
  return undefined;
}

// portsOf has a point in front of each side of a box, and that on the side itself.
function portsOf(box: Box, direction: number): Map<Point, Point> {
  const [x, y] = middleOf(box).map((n) => n + direction * lane) as Point;
  const around = ({ x: left, y: top, width, height }: Box): Point[] => [[left, y], [left + width, y], [x, top], [x, top + height]];
  const edges = around(grown(box, 2));
  return new Map(around(grown(box, stub)).map((p, i) => [p, edges[i] as Point]));
}

function cornersOf({ x, y, width, height }: Box): Point[] { return [[x, y], [x + width, y], [x, y + height], [x + width, y + height]]; }

// cuts reports whether the line between two points passes through a box.
function cuts([x0, y0]: Point, [x1, y1]: Point, box: Box): boolean {
  const across = [box.x, box.x + box.width].map((x) => (x - x0) / (x1 - x0));
  const down = [box.y, box.y + box.height].map((y) => (y - y0) / (y1 - y0));
  return Math.max(0, Math.min(...across), Math.min(...down)) < Math.min(1, Math.max(...across), Math.max(...down));
}

function polyline(points: Point[]): Route {
  const ends = points.map((_, i) => lengthOf(points.slice(0, i + 1)));
  return (share) => {
    const far = Math.min(1, share) * (ends.at(-1) as number);
    const i = Math.max(1, ends.findIndex((end) => end >= far));
    const [[x0, y0], [x1, y1]] = points.slice(i - 1) as [Point, Point];
    const [start, end] = ends.slice(i - 1) as Point;
    const t = (far - start) / (end - start);
    return [x0 + t * (x1 - x0), y0 + t * (y1 - y0)];
  };
}

export function lengthOf(points: Point[]): number {
  return points.slice(1).reduce((sum, [x, y], i) => sum + Math.hypot(x - (points[i] as Point)[0], y - (points[i] as Point)[1]), 0);
}

// pointsOf are those of a route up to a share.
export function pointsOf(route: Route, share = 1, pieces = 40): Point[] {
  return Array.from({ length: pieces + 1 }, (_, i) => route((share * i) / pieces));
}
