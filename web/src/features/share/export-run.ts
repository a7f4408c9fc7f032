// Asks the engine for the branch shown, in a text format.

import type { Exported } from "../../base/bridge/schema";
import { moment, stretch } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import type { Teller } from "../../model/playback/teller";
import * as Say from "../../base/words/share";
import type { ExportFields, TimeRange } from "./export-fields";

export type Format = "mermaid" | "shiviz" | "otlp" | "perfetto" | "csv";

/** Where playback stops. That is later than the reader's last action, so that its effects show. */
async function storyEnd(teller: Teller): Promise<number> {
  let pending;
  while (teller.stale && (pending = teller.refresh(undefined, false))) await pending;
  return teller.story?.end ?? 0;
}

/** The time up to which a run is exported, in µs. */
async function endOf({ session, t }: View, teller: Teller | undefined): Promise<number> {
  // A room computes ahead of what it shows, and the rest of its scenario is hidden.
  if (session.shared) return Math.floor(t);
  await session.reachScriptEnd();
  const end = Math.floor(Math.max(session.wanted, t, session.deadline ?? (teller ? await storyEnd(teller) : 0)));
  await session.reach(end);
  return end;
}

/** The space-time diagram's window, up to end. If the reader has panned beyond that, a window of the same length before it. */
function visibleRange({ from, to, run }: View, end: number): [number, number] {
  const start = from < end ? from : Math.max(0, end - (to - from)), stop = Math.min(Math.ceil(to), end);
  // The engine refuses a range without events, so include at least the latest one.
  return [Math.floor(Math.min(start, run.timeOf(run.countAt(stop)))), stop];
}

function within({ from = 0, to = Infinity }: TimeRange, end: number): [number, number] {
  if (from >= end) throw new Error(Say.pastTheEnd(moment(end)));
  return [from, Math.min(to, end)];
}

/** The view with the space-time diagram's window set to a range, and the playhead at its end so that nothing is faded. */
export async function windowed(view: View, teller: Teller | undefined, range: TimeRange): Promise<View> {
  const [from, to] = within(range, await endOf(view, teller));
  return { ...view, from, to, t: to };
}

/** The words that a request has after its range. */
function requestOptions(format: Format, omitHeartbeats: boolean): string {
  if (format === "otlp") return ` start=${Date.now()}000`;
  return format === "mermaid" && omitHeartbeats ? " no-heartbeats" : "";
}

/**
 * Exports a range or the whole run. If the whole run is too large for the target tool, it exports the visible part. warning says what is
 * missing, if anything.
 */
export async function exportRun(view: View, teller: Teller | undefined, format: Format, fields: ExportFields): Promise<{ text: string; warning: string | undefined }> {
  const range = fields.range(), options = requestOptions(format, fields.omitHeartbeats), { session } = view, end = await endOf(view, teller);
  const ask = (from: number, to: number): Promise<Exported> => session.ask(`export ${session.id} ${format} from=${from} to=${to}${options}`);
  const [start, stop] = range ? within(range, end) : [0, end], { text, from, to, limit, warning } = await ask(start, stop);
  if (!limit) return { text, warning };
  if (range) return { text, warning: `${Say.startOfRange(limit, stretch(from, to, end))} ${warning ?? ""}`.trim() };
  const part = await ask(...visibleRange(view, end)), say = part.limit ? Say.startOfVisiblePart : Say.visiblePart;
  return { text: part.text, warning: `${say(limit, stretch(part.from, part.to, end))} ${part.warning ?? ""}`.trim() };
}
