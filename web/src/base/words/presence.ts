// Who did what in a room, and what others have selected.

import { value, words } from "../syntax/scenario-lines";
import { plural, type Put } from "./put";
import { deed, type Messages } from "./sentences";

export enum Words {
  yourInitial = "Y",
  you = "You",
  actions = "Who did what",
  paused = "paused",
  resumed = "resumed",
  moved = "moved here",
  viewing = "viewing",
  hiddenByPoll = "What happens next is hidden until the poll closes",
  pausedForPoll = "Paused for the poll",
}

/** Wraps a name in plain text, so that its writing direction can't affect its neighbors. */
const isolated = (name: string): string => `\u2068${name}\u2069`;

export const did = (name: string, what: string): string => `${isolated(name)} ${what}`;
export const earlier = (n: number): string => `${n} earlier ${plural(n, "action", "actions")}`;
export const areViewing = (names: readonly string[], node: Put): string =>
  `${new Intl.ListFormat("en").format(names.map(isolated))} ${plural(names.length, "is", "are")} viewing ${node}`;

/** The verbs that begin actions and incidents. Each maps to its past tense. */
const pastTenses: ReadonlyMap<string, string> = new Map([
  ..."add block bypass cancel capture change confuse crash cross delay delete deliver destroy disconnect duplicate edit erase fail fill fire flood forge heal isolate kill leak order overload partition pause place preempt prepare propose reboot release remove reorder repair replace replay restart restore resume schedule skew slow stall start wipe"
    .split(" ").map((verb) => [verb, verb.replace(/e?$/, "ed")] as const),
  ...Object.entries({
    break: "broke", cut: "cut", drop: "dropped", empty: "emptied", flip: "flipped", freeze: "froze", hang: "hung", hold: "held", let: "let", make: "made", read: "read",
    rebuild: "rebuilt", run: "ran", scan: "scanned", send: "sent", set: "set", skip: "skipped", speed: "sped", split: "split", stop: "stopped", take: "took", write: "wrote",
  }),
]);

/** Puts an imperative into the past tense: "Kill the leader" becomes "killed the leader". Undefined if its verb is unknown. */
function inThePast(imperative: string): string | undefined {
  const [verb = ""] = imperative.split(" ", 1), past = pastTenses.get(verb.toLowerCase());
  return past && past + imperative.slice(verb.length);
}

/** Matches titles that have a second verb, or no object: "Crash and partition", "Kill after deciding". */
const notVerbAndObject = /,| and |^\S+( (after|at|before|during|in|mid|on|too)\b|$)/;

/** What a person did by starting an incident, to follow their name. */
export const incidentPhrase = (title: string): string => (notVerbAndObject.test(title) ? undefined : inThePast(title)) ?? `triggered “${title}”`;

/** What a person did with an action, to follow their name: "crashed n1". */
export function actionPhrase(line: string, run: Messages): string {
  const all = words(line), [verb, node, command = ""] = all, key = value(all, "key"), written = value(all, "value");
  switch (verb) {
    case "partition":
      return "partitioned the network";
    case "reseed":
      return "changed the seed";
    case "load":
      return "started a workload";
    case "command":
      if (key && written && /^(put|set|write)$/.test(command)) return `wrote ${key}=${written}`;
      return key && /^(get|read)$/.test(command) ? `read ${key}` : `sent ${node} the command “${command}”`;
    default:
      return inThePast(deed(line, run, true).slice(Words.you.length + 1, -1)) ?? `ran “${line}”`;
  }
}
