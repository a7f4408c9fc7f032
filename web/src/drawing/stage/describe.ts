// The text form of cards and widgets, for screen readers.

import type { Card, Cell, StageLine, Widget } from "../../base/bridge/schema";
import { Words } from "../../base/words/stage";
import * as Say from "../../base/words/stage";
import { sum } from "./geometry";
import { diagram, graphText } from "./graph-loader";
import { list } from "./list";

/** How many entries of a log or a queue are read out. */
const maxEntries = 6;

const cellText = ({ text, mark }: Cell): string => list([text, mark && Words.marks[mark]], " ");

function lineText(w: Widget, line: StageLine): string {
  const { cells, cursors = [], length = cells.length } = line, name = list([line.name, line.role], " ");
  switch (w.kind) {
    case "facts": return list([line.name, ...cells.map(cellText)], " ");
    case "table": return list(cells.map((c, i) => c.text && list([w.columns?.[i]?.name, cellText(c)], " ")));
    case "tree": return list([name, Say.level((line.depth ?? 0) + 1), line.tag, line.note]);
    case "queue": return list([Say.entries(length), ...cursors.map((c) => (/\d/.test(c.name) ? c.name : `${c.at} ${c.name}`)), ...cells.slice(0, maxEntries).map(cellText)]);
    case "log": return list([
      name, Say.entries(length), ...cells.slice(-maxEntries).map(cellText), line.bar !== undefined && w.label && `${w.label} ${line.bar}`, line.note,
      ...cursors.map((c) => Say.cursor(c.name, c.at)), ...(line.gone ?? []).slice(0, maxEntries).map(cellText),
    ]);
    default: return list([name, line.note, ...cells.map(cellText)]);
  }
}

function widgetText(w: Widget): string {
  if (diagram?.painters[w.kind]) return diagram.widgetText(w);
  switch (w.kind) {
    case "meter": return list([w.name, w.text, w.label], " ");
    case "bars": return list([w.name, w.text, Say.outcomes(sum((w.buckets ?? []).map((b) => b.succeeded)), sum((w.buckets ?? []).map((b) => b.failed)))]);
    case "graph": return graphText(w);
    case "states": return Say.state(w.lines?.[w.value ?? 0]?.name ?? Words.none);
    default: return list([...(w.lines ?? []).map((line) => lineText(w, line)), !w.lines && w.text, w.more && Say.more(w.more)], "; ");
  }
}

/** Describes what is written beside a large disc. A note that only gives the epoch is left to the node's description. */
export function discText({ ink, note, tally = [] }: Card, epochWord = ""): string {
  const votes = tally.map((line) => list([line.name, line.note, list((line.chips ?? []).map((chip) => chip.text))], ": "));
  return list([ink && note !== `${epochWord} ${ink}` && note, ...votes], "; ");
}

/** Describes everything that a card shows. asks: a prediction is open, so a state machine's status, which gives its reason, is hidden. */
export function cardText(card: Card, asks = false): string {
  const status = !(asks && card.widgets?.some((w) => w.kind === "states")) && card.status;
  const head = list([card.title, card.note, status, card.badge?.text, card.busy && Say.busy(card.busy), card.queued && Say.waiting(card.queued)]);
  return list([head, ...(card.widgets ?? []).map(widgetText), ...(card.parts ?? []).map((part) => cardText(part, asks))], "; ");
}
