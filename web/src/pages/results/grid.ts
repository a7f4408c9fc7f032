// Draws the table as an ARIA grid. An update touches only the cells that changed, so focus and scroll position survive it.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { drawSign } from "../../drawing/draw/icon";
import * as Say from "../../base/words/results";
import { Words } from "../../base/words/results";
import { verdictMark } from "./detail";
import type { Cell, Column } from "./model";
import { cellOf, lookOf, type Table } from "./rows";

/** A row's key, and a column's ID or "" for the name. */
export interface Place {
  readonly row: string;
  readonly column: string;
}

interface DrawnCell {
  readonly element: HTMLElement;
  look?: string;
}

interface DrawnRow {
  readonly element: HTMLElement;
  readonly cells: Map<string, DrawnCell>;
}

/** How many rows Page Up and Page Down move by. */
const pageRows = 10;
const commentSign = "M4 4H16V13H9L6 16V13H4Z";

function meter(share: number): HTMLElement {
  const element = h("i", { class: "ql-share-bar" });
  element.style.setProperty("--share", `${Math.round(100 * Math.min(share || 0, 1))}%`);
  return element;
}

function drawHeading(element: HTMLElement, { kind, title, summary, share, actions }: Column): void {
  // The actions stay in place, since they may have the focus.
  for (const child of Array.from(element.childNodes)) if (child !== actions) child.remove();
  element.prepend(h("small", {}, kind), " ", h("b", { title, dir: "auto" }, title), " ",
    actions ? "" : meter(share), h("small", {}, summary));
  if (actions && actions.parentNode !== element) element.append(actions);
}

function drawCell(element: HTMLElement, cell: Cell | string): void {
  setAttr(element, "data-verdict", typeof cell === "string" ? undefined : cell.verdict);
  setAttr(element, "data-tone", typeof cell === "string" ? undefined : cell.tone);
  if (typeof cell === "string") return fill(element, h("small", {}, cell));
  const { verdict, text, score, aside } = cell, remark = aside && h("small", { class: "aside" }, ` ${aside}`);
  if (score) fill(element, h("b", {}, String(score.points)), h("small", {}, ` ${Say.outOf(score.of, score.unit)}`), !score.unit && meter(score.points / score.of), remark);
  else fill(element, ...verdictMark(verdict), h("span", { dir: "auto" }, text), remark);
  if (cell.commented) element.append(drawSign(commentSign), h("span", { class: "ql-vh" }, Words.commented));
}

/** Makes these the parent's children, moving as few as it can. */
function arrange(parent: Element, children: readonly Element[]): void {
  const wanted = new Set(children);
  for (const child of Array.from(parent.children)) if (!wanted.has(child)) child.remove();
  let next = parent.firstElementChild;
  for (const child of children) {
    if (child === next) next = child.nextElementSibling;
    else parent.insertBefore(child, next);
  }
}

/** Removes the entries that aren't wanted, and returns them. */
function prune<T>(drawn: Map<string, T>, wanted: ReadonlySet<string>): T[] {
  return [...drawn].filter(([key]) => !wanted.has(key) && drawn.delete(key)).map(([, value]) => value);
}

export class Grid {
  readonly #head: DrawnRow = { element: h("tr", { role: "row" }), cells: new Map() };
  readonly #body = h("tbody", { role: "rowgroup" });
  // The roles are explicit because the styles change these elements' display, which drops them in Safari.
  readonly element = h("div", { class: "ql-grid" },
    h("table", { role: "grid", "aria-label": Words.results, "aria-readonly": "true" }, h("thead", { role: "rowgroup" }, this.#head.element), this.#body));
  readonly #rows = new Map<string, DrawnRow>();
  readonly #places = new WeakMap<Element, Place>();
  /** Only the names in view are sticky. Each sticky element is a compositor layer, and a frame's cost grows with the square of their number. */
  readonly #inView = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) target.classList.toggle("far", !isIntersecting);
  }, { root: this.element, rootMargin: "100px 0px" });
  /** The one cell that Tab stops at. */
  #current: HTMLElement | undefined;
  #selected: HTMLElement | undefined;

  constructor(private readonly open: (place: Place) => void) {
    this.element.addEventListener("click", (e) => this.#activate(this.#cellAt(e)));
    this.element.addEventListener("focusin", (e) => this.#makeCurrent(this.#cellAt(e)));
    this.element.addEventListener("keydown", (e) => this.#key(e));
  }

  update({ rows, columns }: Table): void {
    const focused = this.element.contains(document.activeElement), ids = new Set(["", ...columns.map(({ id }) => id)]);
    const position = Array.prototype.indexOf.call(this.#body.children, this.#current?.parentElement);
    this.element.style.setProperty("--columns", String(columns.length));
    const corner = this.#cell(this.#head, undefined, "");
    setText(corner.element, Say.students(rows.length));
    for (const column of columns) {
      const drawn = this.#cell(this.#head, undefined, column.id), look = [column.kind, column.title, column.summary, column.share].join("\n");
      if (drawn.look !== look) drawHeading(drawn.element, column);
      drawn.look = look;
    }
    this.#arrangeCells(this.#head, ids);

    for (const { element } of prune(this.#rows, new Set(rows.map(({ key }) => key)))) this.#inView.unobserve(element);
    arrange(this.#body, rows.map((row) => {
      const line = this.#row(row.key), name = this.#cell(line, row.key, "");
      if (name.look !== row.shown) fill(name.element, h("span", { dir: "auto" }, row.shown));
      name.look = row.shown;
      for (const column of columns) {
        const drawn = this.#cell(line, row.key, column.id), cell = cellOf(row, column), look = lookOf(cell);
        if (drawn.look !== look) drawCell(drawn.element, cell);
        drawn.look = look;
      }
      this.#arrangeCells(line, ids);
      return line.element;
    }));

    if (!this.element.contains(this.#current ?? null)) {
      const row = this.#body.children[Math.max(0, Math.min(position, rows.length - 1))];
      this.#makeCurrent(row?.querySelector<HTMLElement>("th") ?? corner.element);
    } else if (this.#current === corner.element && !focused) {
      this.#makeCurrent(this.#body.querySelector("th") ?? undefined);
    }
    if (focused && !this.element.contains(document.activeElement)) this.#current?.focus({ preventScroll: true });
  }

  /** Marks the cell whose details are open. */
  select(place: Place | undefined): void {
    const cell = place && this.#rows.get(place.row)?.cells.get(place.column)?.element;
    if (cell === this.#selected) return;
    this.#selected?.removeAttribute("aria-selected");
    cell?.setAttribute("aria-selected", "true");
    cell?.scrollIntoView({ block: "nearest", inline: "nearest" });
    this.#selected = cell;
  }

  /** Scrolls to a column, if there is one with that ID. */
  reveal(column: string): void {
    if (column) this.#head.cells.get(column)?.element.scrollIntoView({ block: "nearest", inline: "nearest" });
  }

  focus(): void {
    this.#current?.focus();
  }

  #row(key: string): DrawnRow {
    let drawn = this.#rows.get(key);
    if (drawn) return drawn;
    drawn = { element: h("tr", { role: "row" }), cells: new Map() };
    this.#rows.set(key, drawn);
    this.#inView.observe(drawn.element);
    return drawn;
  }

  /** Finds or creates a cell. row is undefined for the headings. */
  #cell(line: DrawnRow, row: string | undefined, column: string): DrawnCell {
    let drawn = line.cells.get(column);
    if (drawn) return drawn;
    drawn = { element: row === undefined ? h("th", { role: "columnheader" }) : column ? h("td", { role: "gridcell" }) : h("th", { role: "rowheader" }) };
    line.cells.set(column, drawn);
    if (row !== undefined) this.#places.set(drawn.element, { row, column });
    return drawn;
  }

  #arrangeCells(line: DrawnRow, ids: ReadonlySet<string>): void {
    if (line.cells.size > ids.size) prune(line.cells, ids);
    arrange(line.element, [...ids].flatMap((id) => line.cells.get(id)?.element ?? []));
  }

  /** A control in a heading handles its own events. */
  #cellAt(e: Event): HTMLElement | undefined {
    if ((e.target as Element).closest("a, button")) return undefined;
    return (e.target as Element).closest<HTMLElement>("td, th") ?? undefined;
  }

  #makeCurrent(cell: HTMLElement | undefined): void {
    if (!cell || cell === this.#current) return;
    this.#current?.setAttribute("tabindex", "-1");
    cell.setAttribute("tabindex", "0");
    this.#current = cell;
  }

  #activate(cell: HTMLElement | undefined): void {
    this.#makeCurrent(cell);
    cell?.focus({ preventScroll: true });
    const place = cell && this.#places.get(cell);
    if (place) this.open(place);
  }

  #key(e: KeyboardEvent): void {
    const cell = this.#cellAt(e), line = cell?.parentElement;
    if (!cell || !line || e.altKey) return;
    if (e.key === "Enter" || e.key === " ") {
      e.preventDefault();
      return this.#activate(cell);
    }
    const lines = [this.#head.element, ...this.#body.children], y = lines.indexOf(line), x = [...line.children].indexOf(cell), far = e.ctrlKey || e.metaKey;
    const moves: Readonly<Record<string, readonly [number, number]>> = {
      ArrowLeft: [x - 1, y], ArrowRight: [x + 1, y], ArrowUp: [x, y - 1], ArrowDown: [x, y + 1], PageUp: [x, y - pageRows], PageDown: [x, y + pageRows],
      Home: [0, far ? 0 : y], End: [Infinity, far ? Infinity : y],
    };
    const move = moves[e.key], at = <T>(all: ArrayLike<T>, i: number): T | undefined => all[Math.max(0, Math.min(i, all.length - 1))];
    if (!move) return;
    e.preventDefault();
    const target = at(at(lines, move[1])?.children ?? [], move[0]) as HTMLElement | undefined;
    this.#makeCurrent(target);
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }
}
