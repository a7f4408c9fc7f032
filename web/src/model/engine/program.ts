// Separates a text's program from its scenario. It mirrors CutProgram in protocols/scenario.

import { etcdPart, ignoredInNames, own, systemRaft } from "../../base/bridge/modules";

// The names of modules. scripted is also the name of every protocol that a program declares. own has a site's own Go protocols, which
// can have a built-in one's name, so only the module says what a session runs. systemRaft is `system` with the etcd part.
export { own, recorded, scripted, systemRaft } from "../../base/bridge/modules";

/** Whether a text is a recording: its first line that is not blank or a comment says so. */
export const isRecording = (text: string): boolean => /^recording[ \t]+\d/.test(/^[ \t\uFEFF]*([^#\s].*)/m.exec(text)?.[1] ?? "");

export const isSystem = (module: string): boolean => module === "system" || module === systemRaft;

/** Whether a module is a starter, which has only a few protocols of a full module: see wasm/modules/starters.go. */
export const isStarter = (module: string | undefined): boolean => module?.endsWith("-starter") ?? false;

/** The smaller module that runs a system's text. Names ignore case and separators. */
export const systemModuleOf = (text: string): "system" | typeof systemRaft =>
  (etcdPart.test(text.replace(ignoredInNames, "")) ? systemRaft : "system");

/** Whether "Find a bad run" can search a session. A system has too many states, and the model checker's modules have only built-in engines. */
export const searchable = ({ module }: { module: string }): boolean => !isSystem(module) && module !== own;

/** Splits a text after its line "====". The first part is "" if there is no program, and the second if there is no scenario. */
export function cutProgram(text: string): [program: string, scenario: string] {
  if (/^(?:\s*#.*\n)*\s*cluster(?!\S)(?![ \t]*=)/.test(text.replaceAll("\r", "\n"))) return ["", text];
  const end = /^\uFEFF?====[ \t]*(?:\r\n?|\n|$)/m.exec(text), at = end ? end.index + end[0].length : /^\uFEFF?class /m.test(text) ? text.length : 0;
  return [text.slice(0, at), text.slice(at)];
}

/** A text without its program. */
export const scenarioOf = (text: string): string => cutProgram(text)[1];

export const clusterLine = /^[ \t]*(?:cluster|system)\b.*$/m;

/** A text's cluster line, without any trailing comment. */
export const clusterLineOf = (text: string): string => (clusterLine.exec(scenarioOf(text))?.[0] ?? "").replace(/\s#.*$/, "");

/** Applies a change to a text's scenario, and leaves its program as it is. */
export function editScenario(text: string, edit: (scenario: string) => string): string {
  const [program, scenario] = cutProgram(text);
  return program + edit(scenario);
}
