// Reads and changes the value that one branch of a figure's scenario gives to a control.

import { escaped } from "../../base/syntax/patterns";
import { sectionOf } from "./figures";

/** The text on both sides of a value. */
export interface Context {
  readonly before: string;
  readonly after: string;
}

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
