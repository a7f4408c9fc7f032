// Reads a scenario's cluster line.

import { clusterLineOf, editScenario } from "./program";
import { words } from "../../base/syntax/scenario-lines";

const clusterWords = (text: string): string[] => words(clusterLineOf(text));

/** Splits a word such as acks=all into its name and its unquoted value. A word without "=" has no value. */
function parseSetting(word: string): [name: string, value: string | undefined] {
  const [, name = word, value] = /^([^=]+)=(.*)$/.exec(word) ?? [];
  return [name, value && /^".*"$/.test(value) ? (JSON.parse(value) as string) : value];
}

/** The unquoted value of a setting in the cluster line. */
export const clusterSetting = (text: string, name: string): string | undefined => clusterWords(text).map(parseSetting).find(([n, value]) => n === name && value !== undefined)?.[1];

/** The settings that turn one scenario's cluster line into another's, for the settings attribute. */
export function changedSettings(from: string, to: string): string {
  const before = clusterWords(from), after = clusterWords(to), kept = new Set(after.map((w) => parseSetting(w)[0]));
  const removed = before.map((w) => parseSetting(w)[0]).filter((name) => !kept.has(name)).map((name) => `${name}=`);
  return [...after.filter((w) => !before.includes(w)), ...removed].join(" ");
}

/** Removes the opening comment, which describes the original run and may be wrong for a modified one. */
export const withoutDescription = (text: string): string => editScenario(text, (scenario) => scenario.replace(/^(?:#.*\n)+/, ""));
