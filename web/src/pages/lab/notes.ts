// What the editor shows on and beside lines. Lines are numbered from 1.

import type { ExecutedLine } from "../../base/bridge/schema";

export interface Problem {
  readonly line: number;
  readonly text: string;
}

/** Splits the problem of a program with several errors, each further one on a line "line N: text". */
export function eachError({ line, text }: Problem): Problem[] {
  const [first = "", ...rest] = text.split(/\nline (\d+): /), all = [{ line, text: first }];
  for (let i = 0; i < rest.length; i += 2) all.push({ line: Number(rest[i]), text: rest[i + 1] ?? "" });
  return all;
}

export interface Notes {
  readonly executed: readonly ExecutedLine[];
  /** The line that a failed check points at, or 0. */
  readonly suspect: number;
  readonly problem: Problem | undefined;
}
