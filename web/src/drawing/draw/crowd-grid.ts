// Draws a crowd's members in a grid, for when there are too many for a ring with links. Each has the shape of its status.

import type { Decl, NodeFrame } from "../../base/bridge/schema";
import { shapeOf } from "./ink";
import { corners, shapePath } from "./shapes";
import { Keyed, make, moveTo, set, setText, show, size } from "./svg";

/** The maximum cell size, and the minimum size for showing a member's number, in px. */
const MAX_CELL = 36;
const MIN_NUMBERED_CELL = 28;
/** The grid's target height. It grows if cells would otherwise be smaller than MIN_CELL. */
const TARGET_HEIGHT = 330;
const MIN_CELL = 9;

class Member {
  readonly root = make("g");
  private readonly shape = make("path", "s");
  private readonly id = make("text", "id");
  private readonly cross = make("path", "x");
  private key = "";

  constructor() {
    this.root.append(this.shape, this.id, this.cross);
  }

  draw(decl: Decl, { id, status, role, flags }: NodeFrame, x: number, y: number, cell: number): void {
    const crashed = flags?.includes("crashed") ?? false, key = `${status} ${crashed} ${x} ${y} ${cell}`;
    if (key === this.key) return;
    this.key = key;
    const shape = shapeOf(decl, status, role), r = Math.round(cell * 0.72) / 2;
    set(this.root, "class", `n ${shape}${crashed ? " crashed" : ""}${cell < MIN_NUMBERED_CELL ? " dot" : ""}`);
    moveTo(this.root, x, y);
    set(this.shape, "d", shapePath(shape === "pill" ? "circle" : shape, r));
    setText(this.id, cell < MIN_NUMBERED_CELL ? "" : id.slice(1));
    show(this.cross, crashed);
    set(this.cross, "d", corners(r));
  }
}

export class CrowdGridView {
  private readonly layer = make("g");
  private readonly members = new Keyed(this.layer, () => new Member());
  private readonly chosen = make("circle", "sel");
  private cell = MAX_CELL;
  private columns = 1;

  constructor(private readonly svg: SVGSVGElement) {
    svg.classList.add("ql-fig");
    svg.append(this.layer, this.chosen);
  }

  /** chosen: the index of the selected member; -1 for none. */
  draw(decl: Decl, all: readonly NodeFrame[], width: number, chosen: number): void {
    const fits = Math.round(width / Math.min(MAX_CELL, Math.max(MIN_CELL, Math.sqrt((width * TARGET_HEIGHT) / all.length))));
    // Multiples of ten are easy to count.
    this.columns = Math.min(all.length, fits < 10 ? fits : fits - (fits % 10));
    this.cell = Math.min(MAX_CELL, Math.floor(width / this.columns));
    size(this.svg, this.cell * this.columns, this.cell * Math.ceil(all.length / this.columns));
    all.forEach((n, i) => this.members.take(n.id).draw(decl, n, ...this.placeOf(i), this.cell));
    this.members.sweep();
    show(this.chosen, chosen >= 0);
    set(this.chosen, "r", Math.max(6, this.cell / 2 - 1));
    moveTo(this.chosen, ...this.placeOf(Math.max(chosen, 0)));
  }

  /** The center of member i. */
  placeOf(i: number): [number, number] {
    return [((i % this.columns) + 0.5) * this.cell, (Math.floor(i / this.columns) + 0.5) * this.cell];
  }

  /** The index of the member at a point. */
  hit(x: number, y: number): number {
    return Math.floor(y / this.cell) * this.columns + Math.floor(x / this.cell);
  }
}
