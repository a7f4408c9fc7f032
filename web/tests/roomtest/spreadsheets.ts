// Prints, for each value in a JSON array, the row that the results page and an experiment write for it.

import { csvOf as experimentCSV } from "../../src/pages/lesson/export";
import { csvOf as resultsCSV } from "../../src/pages/results/csv";
import type { Cell, Source } from "../../src/pages/results/model";
import { tableOf } from "../../src/pages/results/rows";

declare const process: { argv: readonly string[] };

const unused = (): never => {
  throw new Error("only a page calls this");
};

/** A student's name, and the same value as the answer. */
function source(value: string | number): Source {
  const cell = (): Cell => ({ verdict: "none", text: "", values: [value], detail: unused });
  const column = { id: "c", kind: "", title: "", summary: "", share: 0, headings: ["Answer"], cell };
  return { names: [typeof value === "string" ? value : "Ann"], columns: [column], studentControls: unused, close: unused };
}

const withoutHeader = (file: string): string => file.slice(file.indexOf("\n") + 1);

console.log(JSON.stringify((JSON.parse(process.argv[2] ?? "[]") as (string | number)[]).map((value) => ({
  results: withoutHeader(resultsCSV(tableOf(source(value)))),
  experiment: withoutHeader(experimentCSV([{ value: String(value), published: -1, own: undefined, done: 0, sample: undefined }])),
}))));
