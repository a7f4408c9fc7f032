// Which hosts of a recording have a row in the diagram, and how high the rows are.

import type { OutcomeStep } from "../../base/bridge/schema";
import type { View } from "../../model/view/view";

/** Servers that no citation names keep their rows while there are at most this many rows in all. */
const rowsMax = 10;

/** Servers come before clients. */
export function allRows({ frame: { nodes } }: View): string[] {
  return [...nodes.filter((n) => !n.outside), ...nodes.filter((n) => n.outside)].map((n) => n.id);
}

/** The hosts at either end of a cited message, and the other servers if they all fit. */
export function citedRows(view: View, citations: readonly OutcomeStep[]): string[] {
  const cited = new Set(citations.flatMap((step) => step.pins));
  const withServers = new Set([...cited, ...view.frame.nodes.filter((n) => !n.outside).map((n) => n.id)]);
  const shown = withServers.size <= rowsMax ? withServers : cited;
  return allRows(view).filter((id) => shown.has(id));
}

/** In px. Rows that explain a failure take more of the window, and get tighter so that none has to be scrolled to. They leave room for logs. */
export function rowHeight(rows: number, cited: boolean, withLogs: boolean): number {
  const [share, least] = withLogs ? [0.22, 24] : cited ? [0.4, 20] : [0.3, 30];
  return Math.round(Math.max(least, Math.min(64, (share * innerHeight) / rows)));
}

/** A text of at most so many characters. It keeps both ends, since names often differ only in their last characters. */
export function shortened(text: string, most: number): string {
  const tail = Math.floor(most / 3);
  return text.length > most ? `${text.slice(0, most - tail - 1)}…${text.slice(-tail)}` : text;
}
