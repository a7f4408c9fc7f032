// The words on the stage, and in its text form.

import { number } from "./numbers";

const flags: Readonly<Record<string, string>> = { crashed: "crashed", ended: "exited", paused: "paused", slow: "slow", skewed: "clock skewed", manual: "manual", locked: "locked" };
const marks: Readonly<Record<string, string>> = { doubt: "(in doubt)", undone: "(failed)", locked: "(locked)", lost: "(lost)", struck: "(struck out)" };

export const Words = { flags, marks, empty: "empty", now: "now", none: "none", partition: "network partition", partitionShort: "partition", expected: "(expected)", pastBar: "(uncommitted)" } as const;

export const more = (n: number): string => `+${number(n)} more`;
export const waiting = (n: number): string => `${number(n)} waiting`;
export const busy = (n: number): string => `${number(n)} in progress`;
export const rate = (n: number): string => `${number(n)} req/s`;
/** Follows the lost entries under a log. hidden: how many more there are. */
export const lost = (hidden: number, log = ""): string => `${hidden ? `+${number(hidden)} ` : ""}lost${log && ` from ${log}`}`;
export const endsAt = (index: number): string => `‹ ends at ${index}`;
export const inLog = (name: string): string => `in ${name}`;
export function message(kind: string, argument: string, state: string): string {
  const name = argument.startsWith(kind) ? argument : `${kind} ${argument}`.trim();
  if (!state) return name;
  return /[?!.]$/.test(name) ? `${name} (${state})` : `${name}, ${state}`;
}
export const entries = (n: number): string => (n === 1 ? "1 entry" : `${number(n)} entries`);
export const cutOff = (ids: readonly string[]): string => `cut off: ${ids.length > 5 ? `${number(ids.length)} nodes` : ids.join(", ")}`;
export const onNode = (id: string): string => `on ${id}`;
export const level = (n: number): string => `level ${n}`;
export const cursor = (name: string, at: number): string => `${name} at ${at}`;
export const outcomes = (succeeded: number, failed: number): string => `${number(succeeded)} succeeded, ${number(failed)} failed`;
export const state = (name: string): string => `state: ${name}`;
