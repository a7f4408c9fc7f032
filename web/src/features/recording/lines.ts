// Describes an event of a recording as lines: what began it, and then what the host did.

import type { RunEvent, Send } from "../../base/bridge/schema";
import type { RunModel } from "../../model/engine/run";
import { Words } from "../../base/words/recording";
import * as Say from "../../base/words/recording";

export interface Line {
  /** transport: a TCP or control message, or a step's start, which says nothing about the program. */
  readonly kind: "message" | "transport" | "log" | "operation" | "fault" | "failure";
  readonly verb: string;
  /** A message's name. */
  readonly name?: string;
  /** The recorded text. */
  readonly text?: string | undefined;
  readonly note?: string;
  readonly lost?: boolean;
}

/** A time with the recording's own precision, so that it can be found in the file. */
export const timestamp = (us: number): string => `${(us / 1e6).toFixed(6)}s`;

/** The event that first sent a message, if e sends it again. */
const firstSend = (e: RunEvent | undefined): number | undefined => (e?.k === "timer" ? e.c : undefined);

const kindOf = ({ intent }: Send): Line["kind"] => (intent === "beat" ? "transport" : "message");

function messageLine(verb: string, send: Send, peer: string, sender: RunEvent | undefined, run: RunModel): Line {
  const first = firstSend(sender), note = first ? Say.firstSent(peer, timestamp(run.timeOf(first))) : peer;
  return { kind: kindOf(send), verb, name: send.kind, text: send.arg, note };
}

function causeLine(e: RunEvent, headline: string, run: RunModel): Line | undefined {
  const message = e.m ? run.message(e.m) : undefined;
  if (message && e.k === "lost") return { kind: kindOf(message.send), verb: Words.lost, text: headline, lost: true };
  if (message) return messageLine(Words.receives, message.send, Say.from(message.from), run.event(message.sent), run);
  if (e.k === "action") return { kind: "fault", verb: e.x === "end" ? "" : Words.fault, text: headline };
  if (e.k === "start") return { kind: "transport", verb: Words.starts };
  return e.c ? undefined : { kind: "transport", verb: Words.wakes, note: Words.noKnownCause };
}

/** The engine begins each kind of note with the host's name and one of these. */
const noteKinds = [[" logs: ", "log", Words.logsVerb], [": ", "log", Words.shows], ["'s ", "operation", Words.operation]] as const;

function noteLine(note: string, host: string): Line {
  const [prefix, kind = "operation", verb = ""] = noteKinds.find(([start]) => note.startsWith(host + start)) ?? [];
  return { kind, verb, text: prefix ? note.slice(host.length + prefix.length) : note };
}

/** It returns nothing for the events that only set up the replay. */
export function linesOf(event: number, run: RunModel): Line[] {
  const e = run.event(event), [headline, ...notes] = [...(e?.asides ?? []), ...(e?.notes ?? [])];
  if (!e || !headline) return [];
  const lines: (Line | undefined)[] = [
    causeLine(e, headline, run),
    ...notes.map((note) => noteLine(note, e.n)),
    ...(e.sends ?? []).map((send) => messageLine(firstSend(e) ? Words.resends : Words.sends, send, Say.to(send.to), e, run)),
    e.bad && { kind: "failure", verb: Words.fails, text: e.bad.text },
  ];
  return lines.filter((line) => line !== undefined);
}
