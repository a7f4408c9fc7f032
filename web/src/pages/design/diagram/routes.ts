// Routes arrows as elbows: an A* search along the grid, in which bends, boxes and the lanes of earlier arrows cost extra.

import type { Point } from "../description";
import { segments, step, type Rect } from "./geometry";
import type { Link } from "./shapes";

export type Route = readonly Point[];

const costs = { bend: 40, bendNearBox: 70, nearBox: 12, inBox: 300, crossing: 36, offCenter: 0.3, lane: [400, 16, 5] } as const;
const near = 1, inside = 2, margin = 20, reach = 10 * step;

/** The grid lines that pass through or near a box. Leaving out the others bounds the work, however far apart the boxes are. */
function gridLines(spans: readonly (readonly [center: number, size: number])[]): number[] {
  const lines = new Set<number>();
  for (const [center, size] of spans) for (let n = Math.floor((center - size / 2 - reach) / step); n * step <= center + size / 2 + reach; n++) lines.add(n * step);
  return [...lines].sort((a, b) => a - b);
}

/** The indexes of the first and the last line between two coordinates. */
function between(lines: readonly number[], low: number, high: number): [number, number] {
  const past = lines.findIndex((v) => v > high);
  return [lines.findIndex((v) => v >= low), (past < 0 ? lines.length : past) - 1];
}

/** A binary min-heap of states. */
class Frontier {
  readonly #keys: number[] = [];
  readonly #states: number[] = [];

  push(key: number, state: number): void {
    let i = this.#keys.length;
    for (; i > 0 && (this.#keys[(i - 1) >> 1] ?? 0) > key; i = (i - 1) >> 1) this.#move((i - 1) >> 1, i);
    this.#keys[i] = key;
    this.#states[i] = state;
  }

  pop(): number | undefined {
    const keys = this.#keys, top = this.#states[0], key = keys.pop() ?? 0, state = this.#states.pop() ?? 0;
    if (!keys.length) return top;
    let i = 0;
    for (let child = 1; child < keys.length; i = child, child = 2 * i + 1) {
      if ((keys[child + 1] ?? Infinity) < (keys[child] ?? 0)) child++;
      if ((keys[child] ?? 0) >= key) break;
      this.#move(child, i);
    }
    keys[i] = key;
    this.#states[i] = state;
    return top;
  }

  #move(from: number, to: number): void {
    this.#keys[to] = this.#keys[from] ?? 0;
    this.#states[to] = this.#states[from] ?? 0;
  }
}

let scratch = { spent: new Float64Array(), before: new Int32Array(), done: new Uint8Array() };

/** The arrays of one search. They are reused, since new ones at each step of a drag would cause long garbage collections. */
function scratchFor(states: number): typeof scratch {
  if (scratch.done.length < states) scratch = { spent: new Float64Array(2 * states), before: new Int32Array(2 * states), done: new Uint8Array(2 * states) };
  return { spent: scratch.spent.fill(Infinity, 0, states), before: scratch.before.fill(-1, 0, states), done: scratch.done.fill(0, 0, states) };
}

/** A state is twice a cell's index, plus 1 if the arrow runs vertically there. */
class Grid {
  readonly #xs: number[];
  readonly #ys: number[];
  readonly #ground: Uint8Array;
  /** By state: what the earlier arrows add to its cost. */
  readonly #toll: Uint16Array;

  constructor(boxes: readonly Rect[]) {
    this.#xs = gridLines(boxes.map((b) => [b.x, b.w]));
    this.#ys = gridLines(boxes.map((b) => [b.y, b.h]));
    this.#ground = new Uint8Array(this.#xs.length * this.#ys.length);
    this.#toll = new Uint16Array(2 * this.#ground.length);
    for (const [kind, by] of [[near, margin], [inside, 2]] as const) {
      for (const b of boxes) this.#each(b.x - b.w / 2 - by, b.y - b.h / 2 - by, b.x + b.w / 2 + by, b.y + b.h / 2 + by, (cell) => (this.#ground[cell] = kind));
    }
  }

  occupy(route: Route): void {
    for (const [a, b] of segments(route)) {
      const vertical = Number(a.x === b.x), charge = (state: number, cost: number): number => (this.#toll[state] = Math.max(this.#toll[state] ?? 0, cost));
      for (let lane = -2; lane <= 2; lane++) {
        const dx = vertical * lane * step, dy = (1 - vertical) * lane * step;
        this.#each(Math.min(a.x, b.x) + dx, Math.min(a.y, b.y) + dy, Math.max(a.x, b.x) + dx, Math.max(a.y, b.y) + dy, (cell) => {
          charge(2 * cell + vertical, costs.lane[Math.abs(lane)] ?? 0);
          if (!lane) charge(2 * cell + 1 - vertical, costs.crossing);
        });
      }
    }
  }

  find(from: Rect, to: Rect): Route {
    const columns = this.#xs.length, goal = this.#toll.length, frontier = new Frontier();
    const { spent, before, done } = scratchFor(goal + 1);
    const starts = this.#ports(from, (vertical) => from !== to || !vertical), ends = this.#ports(to, (vertical) => from !== to || vertical);
    const arrive = (state: number, cost: number, previous: number): void => {
      if (cost >= (spent[state] ?? 0)) return;
      spent[state] = cost;
      before[state] = previous;
      if (state === goal) return frontier.push(cost, goal);
      const dx = Math.max(0, Math.abs(this.#x(state) - to.x) - to.w / 2 - step), dy = Math.max(0, Math.abs(this.#y(state) - to.y) - to.h / 2 - step);
      frontier.push(cost + dx + dy + ((state & 1 ? dx : dy) ? costs.bend : 0), state);
    };
    for (const [state, port] of starts) arrive(state, port.cost + this.#price(state), -1);
    for (let state = frontier.pop(); state !== undefined && state !== goal; state = frontier.pop()) {
      if (done[state]) continue;
      done[state] = 1;
      const cost = spent[state] ?? 0, end = ends.get(state), stride = state & 1 ? 2 * columns : 2;
      if (end) arrive(goal, cost + end.cost, state);
      arrive(state ^ 1, cost + (this.#ground[state >> 1] ? costs.bendNearBox : costs.bend) + (this.#toll[state ^ 1] ?? 0), state);
      for (let next = state - stride; next <= state + stride; next += 2 * stride) {
        if (next < 0 || next >= goal) continue;
        const dx = Math.abs(this.#x(next) - this.#x(state)), dy = Math.abs(this.#y(next) - this.#y(state));
        if (!dx || !dy) arrive(next, cost + dx + dy + this.#price(next), state);
      }
    }
    let state = before[goal] ?? -1;
    const points = [ends.get(state)?.point ?? to];
    for (let previous = before[state] ?? -1; previous >= 0; state = previous, previous = before[state] ?? -1) {
      if (previous === (state ^ 1)) points.push({ x: this.#x(state), y: this.#y(state) });
    }
    return [...points, starts.get(state)?.point ?? from].reverse();
  }

  #x(state: number): number {
    return this.#xs[(state >> 1) % this.#xs.length] ?? 0;
  }

  #y(state: number): number {
    return this.#ys[Math.floor((state >> 1) / this.#xs.length)] ?? 0;
  }

  #price(state: number): number {
    const ground = this.#ground[state >> 1];
    return (this.#toll[state] ?? 0) + (ground === inside ? costs.inBox : ground === near ? costs.nearBox : 0);
  }

  /** The states just outside a box that lead straight into it, with their points on its border. */
  #ports(box: Rect, allowed: (vertical: boolean) => boolean): Map<number, { point: Point; cost: number }> {
    const ports = new Map<number, { point: Point; cost: number }>(), w = box.w / 2, h = box.h / 2;
    for (const side of [1, -1]) {
      const x = box.x + side * (w + 2.01 + step / 2), y = box.y + side * (h + 2.01 + step / 2);
      if (allowed(false)) this.#each(x - step / 2, box.y - h + step, x + step / 2, box.y + h - step, (cell) => {
        ports.set(2 * cell, { point: { x: box.x + side * w, y: this.#y(2 * cell) }, cost: costs.offCenter * Math.abs(this.#y(2 * cell) - box.y) });
      });
      if (allowed(true)) this.#each(box.x - w + step, y - step / 2, box.x + w - step, y + step / 2, (cell) => {
        ports.set(2 * cell + 1, { point: { x: this.#x(2 * cell), y: box.y + side * h }, cost: costs.offCenter * Math.abs(this.#x(2 * cell) - box.x) });
      });
    }
    return ports;
  }

  #each(left: number, top: number, right: number, bottom: number, visit: (cell: number) => void): void {
    const [i0, i1] = between(this.#xs, left, right), [j0, j1] = between(this.#ys, top, bottom);
    if (i0 >= 0 && j0 >= 0) for (let j = j0; j <= j1; j++) for (let i = i0; i <= i1; i++) visit(j * this.#xs.length + i);
  }
}

/** Routes the links that have no route in kept. */
export function route(places: ReadonlyMap<string, Rect>, links: readonly Link[], kept: ReadonlyMap<string, Route> = new Map()): Map<string, Route> {
  return new Map([...kept, ...routeEach(places, links, kept)]);
}

/** Like route, but one link at a time. The shortest go first, so that they get the straight lanes. */
export function* routeEach(places: ReadonlyMap<string, Rect>, links: readonly Link[], kept: ReadonlyMap<string, Route> = new Map()): Generator<[id: string, route: Route]> {
  if (links.every((l) => kept.has(l.id))) return;
  const grid = new Grid([...places.values()]);
  for (const r of kept.values()) grid.occupy(r);
  const open = links.flatMap(({ id, from, to }) => {
    const a = places.get(from), b = places.get(to);
    return a && b && !kept.has(id) ? [{ id, a, b, length: Math.abs(a.x - b.x) + Math.abs(a.y - b.y) }] : [];
  });
  for (const { id, a, b } of open.sort((p, q) => p.length - q.length)) {
    const found = grid.find(a, b);
    grid.occupy(found);
    yield [id, found];
  }
}

/** The SVG path of a route, with rounded corners. It stops short of its last point, where the arrowhead is. */
export function pathOf(points: Route): string {
  const toward = (p: Point, q: Point, most: number): string => {
    const length = Math.hypot(q.x - p.x, q.y - p.y) || 1, share = Math.min(most, length / 2) / length;
    return `${p.x + (q.x - p.x) * share} ${p.y + (q.y - p.y) * share}`;
  };
  return points.map((p, i) => {
    const previous = points[i - 1], next = points[i + 1];
    return !previous ? `M${p.x} ${p.y}` : next ? `L${toward(p, previous, 8)}Q${p.x} ${p.y} ${toward(p, next, 8)}` : `L${toward(p, previous, 4)}`;
  }).join("");
}
