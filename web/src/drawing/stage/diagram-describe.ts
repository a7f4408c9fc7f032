// The text form of a diagram's widgets, for screen readers.

import type { Chip, StageLine, Widget } from "../../base/bridge/schema";
import { Words } from "../../base/words/stage";
import * as Say from "../../base/words/stage";
import { list } from "./list";

/** How many entries of a numbered line are read out. */
const maxEntries = 6;

const chipText = ({ text, note, mark }: Chip): string => list([text, note, mark && Words.marks[mark]], " ");

function lineText(w: Widget, { name, role, chips = [], cells, bar, tag, note }: StageLine): string {
  const numbered = w.kind === "grid" && !w.columns, column = ({ at = 0 }: Chip): string | undefined => (numbered ? list([w.name, String(at)], " ") : w.columns?.[at]?.name);
  const values = (numbered ? chips.slice(-maxEntries) : chips).map((c) => c.text && list([column(c), chipText(c), numbered && c.at !== undefined && bar !== undefined && c.at >= bar && Words.pastBar], " "));
  const totals = cells.map((c, i) => c.text && list([w.totals?.[i]?.text, w.totals?.[i]?.note, c.text], " "));
  return list([list([name, role], " "), list([...values, ...totals, tag, note])], ": ");
}

export function widgetText(w: Widget): string {
  if (w.kind === "text" || w.kind === "footer") return list([w.name, w.text], w.kind === "text" ? " " : ", ");
  if (w.kind === "steps") return list([w.name, list((w.steps ?? []).map((s) => list([s.label, s.text ?? String(s.value), s.expected && Words.expected], " ")))], ": ");
  return list([w.kind === "rows" ? w.name : w.label, ...(w.lines ?? []).map((line) => lineText(w, line)), !w.lines && w.text, w.more && Say.more(w.more)], "; ");
}
