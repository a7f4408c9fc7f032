// Narration for events: the engine's notes, or a generic description if it has none.

import type { RunEvent } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import { named, type Nodes } from "./names";
import type { RunModel } from "./run";
import { hms, time } from "../../base/words/numbers";
import { deed, plain } from "../../base/words/sentences";

/** An event's narration, as one or more sentences. */
export function sentence(e: RunEvent, run: RunModel, mine: boolean, nodes?: Nodes): string {
  const said = (e.notes ?? e.asides ?? []).map(ended).join(" "), notes = nodes?.verbatim ? said : readableTimes(said);
  return notes || (e.k === "action" ? deed(e.x ?? "", run, mine) : plain(e, run));
}

const notation = /(?<![\w=.-])(\d+(?:\.\d+)?)(µs|ms|s)\b/g;
const micros = (n = "", unit = ""): number => Math.round(Number(n) * (unit === "s" ? 1e6 : unit === "ms" ? 1e3 : 1));

/**
 * Turns scenario notation such as "2148.5ms" into "2.14 s", with a non-breaking space. Settings such as timeout=1500ms stay as they are.
 * If two different times would read the same, all keep their digits.
 */
export function readableTimes(text: string): string {
  const all = [...new Set([...text.matchAll(notation)].map(([, n, unit]) => micros(n, unit)))];
  const exact = new Set(all.map((us) => time(us))).size < all.length;
  return text.replace(notation, (_, n: string, unit: string) => {
    const us = micros(n, unit);
    return (!exact && us >= 10_000 ? time(us) : us < 1e6 ? `${us / 1000} ms` : hms(us, 6)).replaceAll(" ", "\u00a0");
  });
}

/** Adds a period unless the note already ends in punctuation. */
export const ended = (note: string): string => (/[.!?…:]$/.test(note) ? note : `${note}.`);

/** Renders text with its node IDs styled, or replaced with their names. */
export function prose(text: string, nodes: Nodes): DocumentFragment {
  const out = document.createDocumentFragment();
  if (nodes.verbatim) {
    out.append(text);
    return out;
  }
  for (const part of named(readableTimes(text), nodes).split(/(?<![\w.])([a-z]\d+|[a-z][\w-]*\.[a-z]?\d+)(?![\w])/)) {
    if (nodes.has(part)) out.append(h("span", { class: "ql-n" }, part));
    else if (part) out.append(part);
  }
  return out;
}
