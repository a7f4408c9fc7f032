// Merges the students of several sources into the grid's rows.

import * as Say from "../../base/words/results";
import type { Cell, Column, Source } from "./model";

export interface Row {
  /** Identifies the student across updates. It is derived from the name, so it must stay out of the DOM. */
  readonly key: string;
  /** The name or, while names are hidden, the alias. */
  readonly shown: string;
  readonly aliased?: boolean;
  /** The name as each source spells it. */
  readonly names: ReadonlyMap<Source, string>;
}

export interface GridColumn {
  readonly id: string;
  readonly column: Column;
  readonly source: Source;
}

export interface Table {
  readonly rows: readonly Row[];
  readonly columns: readonly GridColumn[];
}

/** Returns a number for each key, the same on every call. */
export type Numbering = (keys: readonly string[]) => readonly number[];

/** Names that differ only in case and spacing share a row. */
const nameKey = (name: string): string => name.normalize("NFKC").toUpperCase().toLowerCase().replace(/\s/gu, "");

function mergeNames(sources: readonly Source[]): Row[] {
  const rows = new Map<string, Row & { readonly names: Map<Source, string> }>();
  for (const source of sources) {
    for (const name of source.names) {
      let key = source.labels ? name : nameKey(name);
      // A source may have two students whose names are equal here. Each needs a row.
      if (rows.get(key)?.names.has(source)) key += ` ${name}`;
      const row = rows.get(key) ?? { key, shown: source.labels?.get(name) ?? name, names: new Map<Source, string>() };
      rows.set(key, row);
      row.names.set(source, name);
    }
  }
  return [...rows.values()];
}

/** Rows are sorted by name or, given a numbering, by the aliases that replace the names. */
export function tableOf(sources: readonly Source[], numbering?: Numbering): Table {
  const merged = mergeNames(sources), numbers = numbering?.(merged.map((row) => row.key));
  const rows = numbers ? merged.map((row, i) => ({ ...row, shown: Say.alias(numbers[i] ?? 0), aliased: true })) : merged;
  const collator = new Intl.Collator(undefined, { numeric: true });
  return {
    rows: rows.sort((a, b) => collator.compare(a.shown, b.shown)),
    columns: sources.flatMap((source, i) => source.columns.map((column) => ({ id: `${i} ${column.id}`, column: { ...column, ...column.forRows?.(rows.length) }, source }))),
  };
}

/** A source is also asked about students whom it doesn't know, since it has the words for missing work. */
export function cellOf(row: Row, { column, source }: GridColumn): Cell | string {
  return column.cell(row.names.get(source) ?? "", row.aliased);
}

/** Changes whenever the cell looks different. */
export const lookOf = (cell: Cell | string): string =>
  typeof cell === "string" ? cell : [cell.verdict, cell.text, cell.aside, cell.score?.points, cell.score?.of, cell.tone, cell.commented].join("\n");
