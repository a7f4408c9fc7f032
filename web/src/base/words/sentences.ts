// What happened, in sentences: what a hand did, and events of which no engine says why. A language has its own order of words,
// so these are put together here.

import { value, words } from "../syntax/scenario-lines";
import { timed } from "./numbers";

/** What a sentence needs from a run: its messages, by ID. */
export interface Messages {
  message(id: string): { from: string; send: { kind: string; to: string } } | undefined;
}

/** A message's kind, sender and receiver for its id; the id itself where the run does not know it. */
function messageName(run: Messages, m: string): string {
  const message = run.message(m);
  return message ? `${message.send.kind} from ${message.from} to ${message.send.to}` : m;
}

function ruleName(all: readonly string[]): string {
  const kind = `every ${value(all, "kind") ?? "message"}`, from = value(all, "from"), to = value(all, "to");
  return kind + (from ? ` from ${from}` : "") + (to ? ` to ${to}` : "");
}

/** How a clock is set: an offset is added to what it shows, whether that was right or wrong. */
function clock(all: readonly string[]): string {
  const rate = value(all, "rate"), offset = value(all, "offset");
  return [offset && `${timed(offset.replace("-", ""))} ${offset.startsWith("-") ? "back" : "forward"}`, rate && `to ${rate} of real-time speed`].filter(Boolean).join(" and ");
}

/** settings turns "loss=5% latency=20ms" into "loss is 5% and latency is 20 ms". */
const settings = (text: string, verb: string): string => timed(words(text).map((w) => w.replace("=", ` ${verb} `)).join(" and "));

/** counted spells out a workload's counter: "value=v%" as "value=v1, v2 …". */
const counted = (what: string): string => what.replace(/([^\s=]*)%(\S*)/g, "$11$2, $12$2 …");

/** The link that an action is about: from n1 to n2, or between n1 and n2. */
function linkName(all: readonly string[]): string {
  const [, a, b] = all;
  return value(all, "both") === "true" ? `the link between ${a} and ${b}` : `the link from ${a} to ${b}`;
}

/** What is so on a link: latency 80 ms, loss 10%, for Write. */
const onLink = (all: readonly string[]): string =>
  all.slice(3).filter((w) => !w.startsWith("both=")).map((w) => timed(w.replace(/^kind=/, "for ").replace("=", " "))).sort((a, b) => +a.startsWith("for ") - +b.startsWith("for ")).join(", ");

const atStart = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** What an action does, said of a hand ("You crash n3") or, where nobody did it now, of the thing ("n3 crashes"). */
export function deed(line: string, run: Messages, mine: boolean): string {
  const all = words(line), [verb = "", a = "", b = ""] = all;
  const rest = all.slice(1).join(" ");
  // How often a load gives it, and until when, the diagram shows.
  const what = all.slice(2).filter((w) => verb !== "load" || !/^(every|until|count|think)=/.test(w)).join(" ");
  const say = (you: string, it: string): string => (mine ? `You ${you}.` : `${it}.`);
  switch (verb) {
    case "crash":
      return say(`crash ${a}`, `${a} crashes`);
    case "restart":
      return say(`restart ${a}`, `${a} restarts`);
    case "pause": {
      const length = value(all, "for"), span = length ? ` for ${timed(length)}` : "";
      return say(`pause ${a}${span}`, `${a} pauses${span}`);
    }
    case "isolate":
      return say(`isolate ${a}`, `${a} is isolated`);
    case "resume":
      return say(`resume ${a}`, `${a} resumes`);
    case "lose":
      return say(`wipe ${a}’s disk`, `${a} loses its disk`);
    case "skew":
      return say(`set ${a}’s clock ${clock(all)}`, `${a}’s clock is set ${clock(all)}`);
    case "slow": {
      const speed = value(all, "speed") ?? "100%";
      return speed === "100%" ? say(`restore ${a} to normal speed`, `${a} returns to normal speed`) : say(`set ${a} to ${speed} of normal speed`, `${a} and its disk now run at ${speed} of normal speed`);
    }
    case "manual":
      return b === "off" ? say(`let ${a} run automatically`, `${a} runs automatically again`) : say(`take manual control of ${a}`, `${a} is now under manual control`);
    case "fire":
      return say(`fire ${a}’s “${b}” timer`, `${a}’s “${b}” timer is triggered`);
    case "choose":
      return say(`set ${a}’s next random choices to ${what}`, `${a}’s next random choices are set to ${what}`);
    case "decide": {
      const about = value(all, "about"), decision = `next “${b}” decision${about ? ` about ${about}` : ""}`;
      return say(`set ${a}’s ${decision} to “${all[3]}”`, `${a} will choose “${all[3]}” in its ${decision}`);
    }
    case "cut":
      return say(`cut ${linkName(all)}`, `${atStart(linkName(all))} is cut`);
    case "partition": {
      const sides = rest.split("|").map((s) => s.trim().split(/\s+/).join(", "));
      return say(`partition the network: ${sides.join(" | ")}`, `The network is partitioned: ${sides.join(" | ")}`);
    }
    case "heal":
      return b ? say(`heal the link between ${a} and ${b}`, `The link between ${a} and ${b} heals`) : say("heal the network", "The network heals");
    case "link":
      return say(`change ${linkName(all)}: ${onLink(all)}`, `${atStart(linkName(all))} changes: ${onLink(all)}`);
    case "hold":
      return say(`hold ${ruleName(all)}`, `From now on, ${ruleName(all)} is held`);
    case "release":
      return say("release the held messages", "The held messages are released");
    case "deliver":
      return say(`deliver ${messageName(run, a)}`, `${messageName(run, a)} is delivered`);
    case "drop":
      return a === "held" ? say("drop the held messages", "The held messages are dropped") : say(`drop ${messageName(run, a)}`, `${messageName(run, a)} is dropped`);
    case "duplicate":
      return say(`duplicate ${messageName(run, a)}`, `${messageName(run, a)} is duplicated`);
    case "delay":
      return say(`delay ${messageName(run, a)} by ${timed(value(all, "by"))}`, `${messageName(run, a)} is delayed by ${timed(value(all, "by"))}`);
    case "command":
      return say(`send ${a} the command “${what}”`, `${a} gets the command “${what}”`);
    case "set":
      return say(`set ${settings(rest, "to")}`, `From now on, ${settings(rest, "is")}`);
    case "reseed":
      return "The run continues with a new seed.";
    case "load": {
      const clients = a.replaceAll(",", ", ");
      return say(`start a workload on ${clients}: “${counted(what)}”`, `A workload starts on ${clients}: “${counted(what)}”`);
    }
    case "fail": {
      const nodes = a.replaceAll(",", ", ");
      return say(`schedule crashes for ${nodes}`, `Crashes are scheduled for ${nodes}`);
    }
    case "add": {
      const region = value(all, "region"), where = region ? ` in ${region}` : "";
      return say(`add another ${a}${where}`, `Another ${a} joins${where}`);
    }
    case "region": {
      const nodes = all.slice(2).join(", ");
      return say(`place ${nodes} in ${a}`, `${nodes} ${all.length > 3 ? "are" : "is"} placed in ${a}`);
    }
    case "remove":
      return say(`remove ${a}`, `${a} is removed`);
    default:
      return say(`run “${line}”`, line);
  }
}

export function plain(e: { k: string; n: string; x?: string; from?: string; m?: string }, run: Messages): string {
  const kind = (e.x ?? "").split(" ", 1)[0];
  switch (e.k) {
    case "start":
      return `${e.n} starts.`;
    case "recv":
      return `${e.n} receives ${kind} from ${e.from}.`;
    case "lost": {
      const to = e.m && run.message(e.m)?.send.to;
      return `${kind || "A message"} from ${e.from} does not reach ${to || e.n || "its destination"}.`;
    }
    case "timer":
      return `${e.n}’s timer fires: ${e.x}.`;
    case "command":
      return `${e.n} runs “${e.x}”.`;
    case "return":
      return `${e.n}’s request returns: ${e.x}.`;
    default:
      return `${e.x}.`;
  }
}
