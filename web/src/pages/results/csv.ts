// Writes the grid as a CSV file for spreadsheets. Like a student's name in `quorumlab grade`, text that would become a number or a date gets
// an apostrophe.

import { csvField } from "../../features/share/csv-field";
import { Words } from "../../base/words/results";
import { cellOf, type Table } from "./rows";

/** Booleans and error values. */
const constant = /^\s*(true|false|#[a-z/\d]+[!?]?)\s*$/i;

/** The letter in 1e5, 3 p or 2026-01-02T10:00Z. */
const unitLetter = /(\d)\s*[aeptz](?!\p{L})/giu;

const wordsIn = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{M}]+/gu) ?? [];

/** The words that can be part of a number, date or time, in English and in the browser's language. */
function dateWords(): Set<string> {
  const words = new Set(["am", "pm", "sept", "年", "月", "日", "時", "分", "秒", "년", "월", "일"]);
  for (const locale of ["en", undefined]) {
    for (const length of ["long", "short"] as const) {
      const format = new Intl.DateTimeFormat(locale, { weekday: length, day: "numeric", month: length });
      for (let month = 0; month < 12; month++) for (const word of wordsIn(format.format(new Date(2001, month, 1)))) words.add(word);
    }
  }
  return words;
}

function field(value: string | number | undefined, dates: ReadonlySet<string>): string {
  if (typeof value !== "string") return csvField(value ?? "");
  const converted = constant.test(value) || (/\p{Nd}/u.test(value) && wordsIn(value.replace(unitLetter, "$1")).every((word) => dates.has(word)));
  return csvField(converted && !value.startsWith("'") ? `'${value}` : value);
}

/** Missing work is blank. Excel needs the byte order mark to recognize UTF-8. */
export function csvOf({ rows, columns }: Table): string {
  const dates = dateWords(), lines = [
    [Words.name, ...columns.flatMap((column) => column.headings)],
    ...rows.map((row) => [row.shown, ...columns.flatMap((column) => {
      const cell = cellOf(row, column);
      return column.headings.map((_, i) => (typeof cell === "string" ? undefined : cell.values[i]));
    })]),
  ];
  return `\ufeff${lines.map((line) => `${line.map((value) => field(value, dates)).join(",")}\r\n`).join("")}`;
}
