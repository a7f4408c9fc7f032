// The side panel, which is a sheet on a phone: the details of one cell, or the controls for one student.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { Words } from "../../base/words/results";
import { detail, part } from "./detail";
import type { Place } from "./grid";
import type { Column, Source } from "./model";
import { cellOf, lookOf, type Row, type Table } from "./rows";

interface Contents {
  /** The contents are rebuilt only if this changes. */
  readonly version: string;
  readonly editor?: HTMLElement | undefined;
  build(): HTMLElement;
}

function studentContents(source: Source, { key, shown }: Row): Contents {
  return {
    version: JSON.stringify([shown, key, source.studentRevision?.(key)]),
    build: () => detail(Words.student, shown, [], source.studentControls(key, shown) ?? part("", "", h("p", {}, Words.noControls))),
  };
}

function cellContents(row: Row, column: Column): Contents {
  const cell = cellOf(row, column), { kind, title } = column;
  if (typeof cell === "string") return { version: JSON.stringify([row.shown, cell]), build: () => detail(kind, `${row.shown}: ${cell}`, [title]) };
  return { version: JSON.stringify([row.shown, lookOf(cell), cell.values, cell.revision]), editor: cell.editor?.(), build: () => cell.detail(row.shown) };
}

function contentsAt(source: Source, table: Table, place: Place): Contents | undefined {
  const row = table.rows.find(({ key }) => key === place.row), column = table.columns.find(({ id }) => id === place.column);
  if (!row) return undefined;
  return place.column ? column && cellContents(row, column) : studentContents(source, row);
}

export class Panel {
  readonly #body = h("div");
  readonly element = h("aside", { class: "ql-results-panel", "aria-label": Words.details, tabindex: -1, hidden: true });
  #version = "";
  #editor: HTMLElement | undefined;

  constructor(private readonly source: Source, close: () => void) {
    this.element.append(h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: close }, icon("no")), this.#body);
  }

  /** Shows what is at a place, or hides the panel if there is nothing. Returns whether the panel is open. */
  show(table: Table, place: Place | undefined): boolean {
    const contents = place && contentsAt(this.source, table, place), version = contents ? JSON.stringify([place, contents.version]) : "";
    this.element.hidden = !contents;
    if (version !== this.#version) {
      const focused = this.#body.contains(document.activeElement), index = this.#controls().findIndex((e) => e === document.activeElement);
      this.#version = version;
      fill(this.#body, contents?.build());
      if (focused && contents) (this.#controls()[index] ?? this.#heading()).focus({ preventScroll: true });
    }
    if (contents?.editor !== this.#editor) {
      this.#editor?.remove();
      this.#editor = contents?.editor;
      if (this.#editor) this.element.append(this.#editor);
    }
    return contents !== undefined;
  }

  focus(): void {
    this.element.scrollTop = 0;
    this.#body.scrollTop = 0;
    this.#heading().focus({ preventScroll: true });
  }

  #controls(): HTMLElement[] {
    return [...this.#body.querySelectorAll<HTMLElement>("a, button, input, select, summary, textarea")];
  }

  #heading(): HTMLElement {
    const heading = this.#body.querySelector("h2") ?? this.element;
    heading.tabIndex = -1;
    return heading;
  }
}
