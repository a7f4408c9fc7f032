// Reads and edits a scenario's cluster line.

import { clusterLine, clusterLineOf, editScenario } from "./program";
import { words, quoted } from "../syntax/scenario-lines";

const clusterWords = (text: string): string[] => words(clusterLineOf(text));

/** Splits a word such as acks=all into its name and its unquoted value. A word without "=" has no value. */
function parseSetting(word: string): [name: string, value: string | undefined] {
  const [, name = word, value] = /^([^=]+)=(.*)$/.exec(word) ?? [];
  return [name, value && /^".*"$/.test(value) ? (JSON.parse(value) as string) : value];
}

/** The settings in a line such as "acks=all nodes=5". */
export const settingsIn = (line: string): Map<string, string | undefined> => new Map(words(line).map(parseSetting));

/** The unquoted value of a setting in the cluster line. */
export const clusterSetting = (text: string, name: string): string | undefined => clusterWords(text).map(parseSetting).find(([n, value]) => n === name && value !== undefined)?.[1];

/** The settings that turn one scenario's cluster line into another's, as a line for settingsIn. */
export function changedSettings(from: string, to: string): string {
  const before = clusterWords(from), after = clusterWords(to), kept = new Set(after.map((w) => parseSetting(w)[0]));
  const removed = before.map((w) => parseSetting(w)[0]).filter((name) => !kept.has(name)).map((name) => `${name}=`);
  return [...after.filter((w) => !before.includes(w)), ...removed].join(" ");
}

/** Returns the scenario with these settings in its cluster line. An empty value removes a setting. */
export function withSettings(text: string, values: ReadonlyMap<string, string>): string {
  const kept = clusterWords(text).filter((w) => !values.has(w.split("=", 1)[0] ?? "")), seed = kept.findIndex((w) => w.startsWith("seed="));
  const more = [...values].filter(([, v]) => v).map(([name, v]) => `${name}=${quoted(v)}`);
  // Keep the seed last, as the engine prints it.
  kept.splice(seed < 0 ? kept.length : seed, 0, ...more);
  return editScenario(text, (scenario) => scenario.replace(clusterLine, () => kept.join(" ")));
}

/** Removes the opening comment, which describes the original run and may be wrong for a modified one. */
export const withoutDescription = (text: string): string => editScenario(text, (scenario) => scenario.replace(/^(?:#.*\n)+/, ""));
