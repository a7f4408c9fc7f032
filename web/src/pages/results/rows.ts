// Arranges a source's students as the grid's rows.

import * as Say from "../../base/words/results";
import type { Cell, Column, Source } from "./model";

export interface Row {
  /** One of the source's names. It must stay out of the DOM. */
  readonly key: string;
  /** The name or, while names are hidden, the alias. */
  readonly shown: string;
  readonly aliased?: boolean;
}

export interface Table {
  readonly rows: readonly Row[];
  readonly columns: readonly Column[];
}

/** Returns a number for each key, the same on every call. */
export type Numbering = (keys: readonly string[]) => readonly number[];

/** Rows are sorted by name or, given a numbering, by the aliases that replace the names. */
export function tableOf({ names, labels, columns }: Source, numbering?: Numbering): Table {
  const numbers = numbering?.(names), collator = new Intl.Collator(undefined, { numeric: true });
  const rows = names.map((key, i): Row =>
    (numbers ? { key, shown: Say.alias(numbers[i] ?? 0), aliased: true } : { key, shown: labels?.get(key) ?? key }));
  return { rows: rows.sort((a, b) => collator.compare(a.shown, b.shown)), columns };
}

export const cellOf = (row: Row, column: Column): Cell | string => column.cell(row.key, row.aliased);

/** Changes whenever the cell looks different. */
export const lookOf = (cell: Cell | string): string =>
  typeof cell === "string" ? cell : [cell.verdict, cell.text, cell.aside, cell.score?.points, cell.score?.of, cell.tone, cell.commented].join("\n");
