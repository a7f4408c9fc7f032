// Reads and edits one branch in the text of a figure's scenario.

import { escaped } from "../../base/syntax/patterns";

/** The text on both sides of a value. */
export interface Context {
  readonly before: string;
  readonly after: string;
}

/** A branch's own lines, from its `branch` line on. It is empty for the main branch, which has no such line. */
function sectionOf(scenario: string, branch: string): string {
  const [script = ""] = scenario.split("\n----\n", 1);
  return script.split(/^(?=branch )/m).find((section) => /^branch +(\S+)/.exec(section)?.[1] === branch) ?? "";
}

/** The lines of a branch, without their times. */
export const linesOfBranch = (scenario: string, branch: string): string[] =>
  sectionOf(scenario, branch).split("\n").map((line) => line.replace(/^at \S+/, "").trim()).filter(Boolean);

/** Matches up to the last value in a context, which is at the start of a line or in a `set` line. */
const valuePattern = ({ before, after }: Context): RegExp => new RegExp(`^((?:.*\\n)*(?:set (?:.* )?)?${escaped(before)})(\\S+)(?=${escaped(after)})`);

/** The value that a branch has in a context, if it has one. */
export const valueInBranch = (scenario: string, branch: string, context: Context): string | undefined =>
  valuePattern(context).exec(sectionOf(scenario, branch))?.[2];

/** The scenario, with that value replaced. */
export function withValueInBranch(scenario: string, branch: string, context: Context, value: string): string {
  const section = sectionOf(scenario, branch);
  return scenario.replace(section, () => section.replace(valuePattern(context), (_, lead: string) => lead + value));
}
