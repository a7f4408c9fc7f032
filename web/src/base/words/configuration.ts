// The words of the "Paste configuration" dialog. Settings are in backticks.

import { number } from "./numbers";

export enum Words {
  title = "Paste configuration",
  privacy = "The text stays in this browser and is not saved. Links and rooms get only the applied settings.",
  openFiles = "Open files",
  orDrop = "or drop them here",
  clear = "Clear",
  files = "Files",
  pastedText = "Pasted text",
  addedLines = "Added lines",
  report = "Report",
  loading = "Loading the configuration reader…",
  emptyReport = "The report appears here: which lines are applied, which are not modeled and which are invalid.",
  tryAgain = "Try again",
  invalid = "Invalid",
  invalidNote = "The run ignores these lines.",
  important = "Not modeled, and may change the result",
  warnings = "Check these lines before you trust the results",
  unsafe = "Unsafe settings",
  notSet = "Not set",
  applied = "Applied",
  assumed = "Assumed",
  assumedNote = "Your text doesn’t set these.",
  notModeled = "Not modeled",
  otherNotModeled = "Other keys that are not modeled",
  apply = "Apply",
  applyAndRun = "Apply and run all incidents",
  applying = "Applying…",
  notApplied = "These settings have not been applied yet.",
  inEffect = "The sandbox has these settings.",
}

const anyOf = (names: readonly string[]): string => names.join(", ").replace(/, (?!.*, )/, " or ");

export const accepts = (names: readonly string[]): string => `Paste ${anyOf(names)}, whole or in part.`;
export const placeholder = (names: readonly string[]): string => `Paste ${names[0] ?? "the text"} here`;
export const counts = (system: string, applied: number, notModeled: number, invalid: number): string =>
  `${system}: ${number(applied)} applied, ${number(notModeled)} not modeled, ${number(invalid)} invalid`;
export const counted = (title: string, n: number): string => `${title} (${number(n)})`;
export const sourced = (reason: string, source: string): string => `${reason} (Source: ${source})`;
export const more = (n: number): string => `and ${number(n)} more`;
export const forOther = (title: string): string => `This configuration is for another sandbox: ${title}.`;
export const openOther = (title: string): string => `Open the ${title} sandbox in a new tab, and paste it there`;
export const failed = (why: string): string => `Can’t read the configuration: ${why}`;
export const remove = (name: string): string => `Remove ${name}`;
export const tooLarge = (name: string, megabytes: number): string => `${name} was not opened: it is larger than ${megabytes} MB.`;
export const tooMany = (name: string, max: number): string => `${name} was not opened: the limit is ${max} files.`;
export const unreadable = (name: string): string => `${name} can’t be read. If it is a folder, open the files in it.`;

/** file is undefined if there is only one, and empty for pasted text. Line 0 is the whole file. */
export function place(file: string | undefined, line: number): string {
  if (file === undefined) return `Line ${line}`;
  return line ? `${file || Words.pastedText}, line ${line}` : file || Words.pastedText;
}

/** It follows a place. made: the change has been made. */
export const change = (from: string, to: string, made: boolean): string =>
  to ? `: ${made ? "changed" : "change"} \`${from}\` to \`${to}\`` : `: ${made ? "removed" : "remove"} \`${from}\``;
export const addAbove = (line: string, made: boolean): string => (made ? `: added \`${line}\`` : `: add \`${line}\` above it`);
export const add = (line: string, file: string, made: boolean): string => `${made ? "Added" : "Add"} \`${line}\` to ${file}`;
export const elsewhere = (setting: string, where: string): string => `In ${where}: \`${setting}\``;
