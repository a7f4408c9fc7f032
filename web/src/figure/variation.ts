// Replaces a figure's run with a variation of it. This module loads on demand.

import type { ShownRun } from "./current-run";
import { quoted } from "../base/syntax/scenario-lines";
import { restTime } from "../model/engine/rest";
import { Refused } from "../model/engine/failures";
import { Session } from "../model/engine/session";
import { otherSettingsOf } from "../model/engine/settings";
import type { Notice } from "./notice";
import type { Revision } from "./executor";
import type { OpenedRun } from "./open-run";
import type { FigureOptions } from "./options";
import type { Player } from "../model/playback/player";
import * as Say from "../base/words/story";
import { Words } from "../base/words/story";

/** What this module needs from the figure. */
interface Host {
  readonly options: FigureOptions;
  readonly notice: Notice;
  readonly current: Pick<ShownRun, "origin" | "executor">;
  readonly opener: {
    playerOf(session: Session): Player;
    revise(text: string, revision: Revision, seek: (session: Session) => Promise<Player>): Promise<OpenedRun | undefined>;
  };
  play(): void;
}

/** The verbs that put load on a cluster. Any other action is a fault or its repair. */
const isFault = (session: Session, k: number): boolean => !/^(load|run|seed)\b/.test(session.run.event(k)?.x ?? "");

/**
 * vary reruns the same faults with other settings, and plays from the first of them. Without any, it stays at the current moment.
 * So does a sandbox with consoles, whose transcripts show what has changed.
 */
export async function vary(host: Host, old: Player, settings: string): Promise<void> {
  const { session: before, t, playing } = old, end = old.teller?.story?.end;
  if (before.deadline !== undefined) throw new Refused({ line: 0, text: Words.cannotVary });
  const { basis } = host.current.executor, { text, dropped, who } = await before.ask(`vary ${before.id}`, settings);
  const was = await old.teller?.totals();
  const typed = host.options.sandbox && (await before.frame(old.k)).stage?.consoles !== undefined, finished = before.run.actions.every((k) => k <= old.k);
  let plays = playing;
  const opened = await host.opener.revise(text, { own: host.current.origin === "", basis, who, settings }, async (session) => {
    await session.reachScriptEnd();
    const { run } = session, player = host.opener.playerOf(session), fault = run.actions.find((k) => isFault(session, k));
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
  if (plays && opened) host.play();
  if (dropped?.length) host.notice.show(Say.dropped(dropped, text), false);
}

/** watch plays a run of the sandbox from its first fault, or else from the end of its warm-up. */
export async function watch(host: Host, text: string): Promise<void> {
  const opened = await host.opener.revise(text, { own: host.current.origin === "", basis: host.current.executor.basis }, async (session) => {
    await session.reachScriptEnd();
    const player = host.opener.playerOf(session), fault = session.run.actions.find((k) => isFault(session, k)), warmup = session.decl.sandbox?.warmup ?? 0;
    await session.reach(warmup);
    if (fault === undefined) player.seek(warmup);
    else player.show(fault);
    return player;
  });
  if (opened) host.play();
}

/** startOver plays the page's scenario from its start. A sandbox keeps its settings, and skips its warm-up. */
export async function startOver(host: Host, { session: before, k }: Player): Promise<void> {
  const { sandbox } = host.options, { basis } = host.current.executor, text = sandbox ? await withSettingsOf(before, k, host.options.text) : host.options.text;
  const opened = await host.opener.revise(text, { basis, afresh: true }, async (session) => {
    const player = host.opener.playerOf(session), start = (sandbox && session.decl.sandbox?.warmup) || 0;
    await session.reach(start);
    if (start) player.seek(start);
    return player;
  });
  if (opened) host.play();
}

/** Returns a sandbox's scenario with the settings that a run of the same protocol has after event k. */
async function withSettingsOf(run: Session, k: number, text: string): Promise<string> {
  const settings = run.decl.sandbox?.settings ?? [], fresh = new Session(run.engine, run.module, () => undefined, () => undefined);
  const valuesOf = async (session: Session, at: number): Promise<string[]> => (await session.ask(`sandbox ${session.id} ${at}`)).values;
  if (!settings.length) return text;
  try {
    await fresh.open(text);
    if (fresh.decl.name !== run.decl.name) return text;
    const values = await valuesOf(run, k), defaults = await valuesOf(fresh, 0);
    const changed = settings.flatMap((s, i) => (values[i] === defaults[i] ? [] : [`${s.param}=${values[i]}`]));
    // Settings without a control, such as those from a pasted file, stay too. Injected bugs and the seed don't.
    for (const s of otherSettingsOf(run.decl, text, run.text)) if (s.shown && s.group !== "bugs" && s.group !== "seed") changed.push(`${s.name}=${quoted(s.shown)}`);
    if (!changed.length) return text;
    await fresh.reachScriptEnd();
    return (await fresh.ask(`vary ${fresh.id}`, changed.join(" "))).text;
  } catch (e) {
    // The reader has loaded a protocol from another module.
    if (e instanceof Refused && !fresh.decl) return text;
    throw e;
  } finally {
    fresh.close();
  }
}
