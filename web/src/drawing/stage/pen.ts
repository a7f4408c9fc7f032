// Drawing primitives. They measure text by table, so the stage can be drawn at build time too.

import type { Chip, Mark, Shape } from "../../base/bridge/schema";
import { epochClass } from "../draw/ink";
import { textWidth } from "../draw/measure";
import { shapePath } from "../draw/shapes";
import { make, r1, set, setText } from "../draw/svg";
import type { Density } from "./compact";
import { xy, type Point, type Rect } from "./geometry";

/** Card icons on a grid of 20 units, by engine.Icon. */
const icons: Readonly<Record<string, string>> = {
  client: "M4.5 4.5h11v8h-11ZM2 15.5h16",
  users: "M7 4a2.7 2.7 0 1 0 .01 0ZM2 16.5q0-5 5-5t5 5M13.5 5a2.2 2.2 0 1 1-.5 4.4M14 11.7q4 .3 4 4.8",
  server: "M3 3.5h14v5.5H3ZM3 11h14v5.5H3ZM6 6.2h1M6 13.7h1",
  database: "M4 5a6 2.3 0 1 0 12 0A6 2.3 0 1 0 4 5v10a6 2.3 0 0 0 12 0V5M4 10a6 2.3 0 0 0 12 0",
  proxy: "M2 10h15.5M6.5 10l5-6h6M6.5 10l5 6h6M16 2.5 17.5 4 16 5.5M16 8.5l1.5 1.5-1.5 1.5M16 14.5l1.5 1.5-1.5 1.5",
  cache: "M12 2 4.5 11H10l-2 7 7.5-9H10Z",
  queue: "M2 6h16v8H2M6.5 6v8M10.3 6v8M14.2 6v8",
  controller: "M6 3h8l4 7-4 7H6l-4-7ZM10 7.8a2.2 2.2 0 1 0 .01 0Z",
  worker: "M5 5h10v10H5ZM8 2v3M12 2v3M8 15v3M12 15v3M2 8h3M2 12h3M15 8h3M15 12h3",
  breaker: "M1 13h3M16 13h3M5.5 11.5a1.5 1.5 0 1 0 .01 0ZM14.5 11.5a1.5 1.5 0 1 0 .01 0ZM6.6 12 14 5",
  eye: "M2 10q8-10 16 0-8 10-16 0ZM10 7.7a2.3 2.3 0 1 0 .01 0Z",
  lock: "M4.5 9h11v8h-11ZM7 9V6a3 3 0 0 1 6 0v3",
  threat: "M10 3l8 13.5H2ZM10 8v3.5M10 14h.01",
};

const fontSizes: Readonly<Record<string, number>> = { "t-xs": 11, "t-s": 11.5, "t-h": 13.5, "t-l": 21, "t-serif": 20 };

/** The width of a text in the style that its classes give it. */
export function widthOf(text: string, style = ""): number {
  const classes = style.split(" ");
  return textWidth(text, fontSizes[classes[0] ?? ""] ?? 12.5, classes.includes("t-b"));
}

/** The width of room for so many characters. */
export const charsWidth = (chars: number, compact?: Density): number => chars * (compact ? 6.3 : 7.2);

function shortened(text: string, style: string, room: number): string {
  if (widthOf(text, style) <= room) return text;
  const chars = Array.from(text).slice(0, Math.max(0, Math.ceil(room / 3)));
  while (chars.length && widthOf(`${chars.join("")}…`, style) > room) chars.pop();
  return chars.length ? `${chars.join("").trimEnd()}…` : "";
}

export type Anchor = "start" | "middle" | "end";

/** A status mark: a shape, or a cross for a node that is down. */
export type Sign = Shape | "down";

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** An element that a pen has drawn, and what it was last given. */
interface Drawn {
  readonly tag: keyof SVGElementTagNameMap;
  readonly element: SVGElement;
  attributes?: Attributes;
  /** The pen of a group. */
  pen?: Pen;
}

/** Draws into one SVG group. After a sweep it draws over its own elements, so the browser restyles only what has changed. */
export class Pen {
  /** In the order of root's children. The first #used belong to the current drawing, and the rest to the one before. */
  readonly #drawn: Drawn[] = [];
  #used = 0;

  constructor(readonly root: SVGElement = make("g")) {}

  /** Ends a drawing, and removes what is left of the one before. */
  sweep(): void {
    for (const { element } of this.#drawn.splice(this.#used)) element.remove();
    for (const { pen } of this.#drawn) pen?.sweep();
    this.#used = 0;
  }

  /** Reuses the next element if it has this tag, and otherwise inserts one. Numbers are rounded to tenths. */
  #draw(tag: Drawn["tag"], classes: string, attributes: Attributes): Drawn {
    let drawn = this.#drawn[this.#used];
    if (drawn?.tag !== tag) {
      drawn = { tag, element: this.root.insertBefore(make(tag), drawn?.element ?? null) };
      this.#drawn.splice(this.#used, 0, drawn);
    }
    this.#used++;
    set(drawn.element, "class", classes || undefined);
    for (const name in { ...drawn.attributes, ...attributes }) set(drawn.element, name, attributes[name]);
    drawn.attributes = attributes;
    return drawn;
  }

  /** A nested group with these classes, whose origin is at x, y. */
  group(classes: string, x = 0, y = 0, attributes?: Attributes): Pen {
    const drawn = this.#draw("g", classes, { transform: x || y ? `translate(${xy({ x, y })})` : undefined, ...attributes });
    return (drawn.pen ??= new Pen(drawn.element));
  }

  path(classes: string, d: string): void {
    this.#draw("path", classes, { d });
  }

  rect(classes: string, { x, y, w, h }: Rect, rx = 0): void {
    this.#draw("rect", classes, { x, y, width: Math.max(0, w), height: Math.max(0, h), rx: rx || undefined });
  }

  circle(classes: string, { x, y }: Point, r: number): void {
    this.#draw("circle", classes, { cx: x, cy: y, r });
  }

  /** Writes text on the baseline y, shortened to fit room. style's first class may set the size. Returns the width. */
  text(style: string, x: number, y: number, text: string | undefined, room = Infinity, anchor: Anchor = "start"): number {
    const shown = shortened(text ?? "", style, room);
    if (!shown) return 0;
    setText(this.#draw("text", style, { x, y, "text-anchor": anchor === "start" ? undefined : anchor }).element, shown);
    return widthOf(shown, style);
  }

  icon(name: string, x: number, y: number, path = icons[name], scale = 0.9): void {
    this.#draw("path", "sg-icon", { d: path ?? "", transform: `translate(${xy({ x, y })}) scale(${scale})` });
  }

  /** A status mark around x, y. */
  sign(sign: Sign, x: number, y: number, epoch = 0, r = 4.6): void {
    const g = this.group(`sg-sign is-${sign}${epochClass(epoch)}`, x, y);
    if (sign === "down") g.path("", `M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`);
    else if (sign === "double") {
      g.circle("sg-hole", { x: 0, y: 0 }, r * 1.2);
      g.circle("", { x: 0, y: 0 }, r * 0.6);
    } else {
      g.path("", shapePath(sign === "pill" ? "circle" : sign, sign === "octagon" ? r * 1.2 : r));
      if (sign === "octagon") g.path("sg-dash", `M${r1(-r * 0.65)} 0H${r1(r * 0.65)}`);
    }
  }

  /** A cell of a log, a queue or a table. */
  cell({ text, mark, epoch }: Chip, box: Rect): void {
    const g = this.group(`sg-cell is-${mark || "open"}${mark === "lost" ? "" : epochClass(epoch)}`);
    g.rect("", { x: box.x + 0.5, y: box.y + 0.5, w: box.w - 1, h: box.h - 1 });
    g.text(mark === "lost" || mark === "doubt" ? "t-xs t-b" : "t-xs", box.x + box.w / 2, box.y + box.h / 2 + 4, text, box.w - 1, "middle");
  }

  /** An arrowhead whose tip is at p. */
  arrow(classes: string, p: Point, ux: number, uy: number, size = 7): void {
    const back = (side: number): string => xy({ x: p.x - ux * size - (uy * size * side) / 2, y: p.y - uy * size + (ux * size * side) / 2 });
    this.path(`sg-tip ${classes}`, `M${xy(p)}L${back(1)}L${back(-1)}Z`);
  }
}

/** The text style for a status with this sign. */
export function statusStyle(sign: Sign | undefined): string {
  return sign === "down" || sign === "octagon" ? "t-b t-fault" : sign === "diamond" ? "t-b t-doubt" : sign === "double" ? "t-b" : "t-dim";
}

/** The text style for a value with this mark. */
export function markStyle(mark: Mark | undefined): string {
  return mark === "undone" || mark === "lost" ? "t-fault" : mark === "doubt" || mark === "caution" ? "t-doubt" : "";
}
