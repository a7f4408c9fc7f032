// Replaces a figure's run with a variation of it. This module loads on demand.

import { restTime } from "../console/rest";
import { Refused } from "../engine/failures";
import type { Session } from "../engine/session";
import type { SandboxState, Variation } from "../engine/story";
import { elapsed } from "../engine/time";
import type { Notice } from "../figure/notice";
import type { OpenedRun } from "../figure/open-run";
import type { FigureOptions } from "../figure/options";
import type { Player } from "../figure/player";
import * as Say from "../words/story";
import { Words } from "../words/story";
import type { Totals } from "./paced";

/** What this module needs from the figure. */
interface Host {
  readonly options: FigureOptions;
  readonly notice: Notice;
  /** The name of the built-in scenario that the run comes from; "" if the reader supplied it. */
  readonly origin: string;
  playerOf(session: Session): Player;
  put(text: string, own: boolean, seek: (session: Session) => Promise<Player>): Promise<OpenedRun | undefined>;
}

/** The verbs that put load on a cluster. Any other action is a fault or its repair. */
const isFault = (session: Session, k: number): boolean => !/^(load|run|seed)\b/.test(session.run.event(k)?.x ?? "");

/** The totals with their running clocks read at time t. */
function stopped(totals: Totals, t: number): Totals {
  const counters = totals.counters?.map((c) => (c.since === undefined ? c : { ...c, value: elapsed(c.since, t) }));
  return counters ? { ...totals, counters } : totals;
}

/**
 * vary reruns the same faults with other settings, and plays from the first of them. Without any, it stays at the current moment.
 * So does a sandbox with consoles, whose transcripts show what has changed.
 */
export async function vary(host: Host, old: Player, settings: string): Promise<void> {
  const { session: before, t, playing } = old, end = old.teller?.story?.end;
  if (before.deadline !== undefined) throw new Refused({ line: 0, text: Words.cannotVary });
  const { text, dropped } = await before.ask<Variation>(`vary ${before.id}`, settings);
  const was = end === undefined ? undefined : stopped(await before.frame(before.run.countAt(end)), end);
  const typed = host.options.sandbox && (await before.frame(old.k)).stage?.consoles !== undefined, finished = before.run.actions.every((k) => k <= old.k);
  let plays = playing;
  const opened = await host.put(text, host.origin === "", async (session) => {
    await session.reachScriptEnd();
    const { run } = session, player = host.playerOf(session), fault = run.actions.find((k) => isFault(session, k));
    if (player.teller) player.teller.was = was;
    if (typed || (fault === undefined && end === undefined)) {
      // With the new settings, the last statement may take longer.
      const to = typed && finished && !playing ? Math.max(t, await restTime(session, run.timeOf(run.actions.at(-1) ?? 0))) : t;
      await session.reach(to);
      player.seek(to);
    } else {
      player.show(fault ?? 0);
      plays = true;
    }
    return player;
  });
  if (plays) opened?.player.play();
  if (dropped?.length) host.notice.show(Say.dropped(dropped, text), false);
}

/** startOver plays the page's scenario from its start. A sandbox keeps its settings, and skips its warm-up. */
export async function startOver(host: Host, { session: before, k }: Player): Promise<void> {
  const { sandbox, text } = host.options, settings = (sandbox && before.decl.sandbox?.settings) || [];
  const valuesOf = async (session: Session, at: number): Promise<string[]> => (settings.length ? (await session.ask<SandboxState>(`sandbox ${session.id} ${at}`)).values : []);
  const values = await valuesOf(before, k), opened = await host.put(text, false, async (session) => {
    const player = host.playerOf(session), start = (sandbox && session.decl.sandbox?.warmup) || 0;
    await session.reach(start);
    if (start) player.seek(start);
    return player;
  });
  if (!opened) return;
  const { player } = opened, defaults = await valuesOf(player.session, player.k);
  const changed = settings.flatMap((s, i) => (values[i] === defaults[i] ? [] : [`${s.param}=${values[i]}`]));
  player.play();
  if (changed.length) await vary(host, player, changed.join(" "));
}
