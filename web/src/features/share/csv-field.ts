// Writes one field of a CSV file, like CSVField in protocols/analysis/export. The cases of both are in its testdata/spreadsheet-cells.json.

/** Where a formula could start: at the start of a cell, or of what is a cell or a row to a spreadsheet that doesn't expect commas. */
const formulaStart = /(?:^|[;\t\r\n])(?=(?:"|[^\S\t\r\n])*[-=+@＝＋－＠])/g;
const leadingBreak = /^[\s"]*[\t\r\n]/;

/** Text gets an apostrophe before each formula, and before a leading tab or line break. A number stays a number. */
export function csvField(value: string | number): string {
  if (typeof value === "number") return String(value);
  const text = (leadingBreak.test(value) ? "'" : "") + value.replace(formulaStart, "$&'");
  return /[",;\t\r\n]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
