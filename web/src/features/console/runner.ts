// Runs statements: applies each one at the playhead, and moves the playhead on until the run has come to rest.

import type { Notice } from "../../figure/notice";
import type { Player } from "../../model/playback/player";
import type { Hands } from "../../model/view/view";
import * as Say from "../../base/words/console";
import { horizonOf, restTime } from "../../model/engine/rest";

/** What the consoles need from the figure. */
export interface ConsoleHost extends Pick<Hands, "act"> {
  readonly player: Player | undefined;
  readonly notice: Notice;
  /** Moves a paused room on to time t, if the user controls its playback. */
  advanceRoom(t: number): void;
  stopped(): void;
  failed(why: Error): void;
}

/** The real time that the playhead takes from one event to the next, and for all of a statement's events, in ms. */
const minLegMs = 110, maxLegMs = 700, maxMotionMs = 1400;

export class Runner {
  /** Statements take turns, so that a fast typist's next one starts where the last one came to rest. */
  #queue: Promise<unknown> = Promise.resolve();
  /** Ends the motion in progress at once. */
  #finishMotion: (() => void) | undefined;

  constructor(private readonly host: ConsoleHost) {}

  /** Applies an action line for a node's console. Resolves to undefined if it ran, and otherwise to the reason, which may be empty. */
  run(node: string, line: string): Promise<string | undefined> {
    const done = this.#queue.then(() => this.#run(node, line)).catch((e: unknown) => {
      this.host.failed(e as Error);
      return "";
    });
    this.#queue = done;
    return done;
  }

  async #run(node: string, line: string): Promise<string | undefined> {
    const { host } = this, { player } = host;
    if (!player) return "";
    const { session } = player;
    this.#finishMotion?.();
    if (!session.shared) player.pause();
    // At a gate, the lesson asks its question instead.
    if (player.k >= player.last) {
      host.stopped();
      return "";
    }
    const busy = (await session.frame(player.k)).stage?.consoles?.find((c) => c.node === node)?.busy;
    if (busy) {
      if (!session.shared) await this.#moveOn(player, true);
      const still = (await session.frame(player.k)).stage?.consoles?.find((c) => c.node === node)?.busy;
      if (still) return Say.busy(still);
    }
    const refused = await host.act(line);
    if (refused) {
      // The console shows the reason itself.
      host.notice.hide();
      return refused.message;
    }
    if (session.shared) host.advanceRoom(player.t + horizonOf(session.decl));
    else await this.#moveOn(player, player.calm);
    return undefined;
  }

  /** Starts the playhead on its way to where the run rests. It yields to anything else that moves the playhead or replaces the run. */
  async #moveOn(player: Player, atOnce: boolean): Promise<void> {
    const { session } = player, { edits } = session, rest = await restTime(session, player.t);
    const path = pathOf(player, rest), start = performance.now();
    let t = player.t, request = 0;
    const move = (ms: number): void => {
      cancelAnimationFrame(request);
      this.#finishMotion = undefined;
      if (this.host.player !== player || player.playing || player.t !== t || session.edits !== edits) return;
      const to = path(ms);
      player.seek(to);
      ({ t } = player);
      if (to < rest && t === to) {
        request = requestAnimationFrame(() => move(performance.now() - start));
        this.#finishMotion = () => move(Infinity);
      } else if (t < rest || t === session.deadline || (session.deadline !== undefined && session.over(player.k, session.run))) this.host.stopped();
    };
    move(atOnce ? Infinity : 0);
  }
}

/** Returns the virtual time to show after so many real ms. Short waits are slowed down and long ones sped up. */
function pathOf({ session: { run }, k, t }: Player, rest: number): (ms: number) => number {
  const times = [...new Set([t, ...run.events.slice(k, run.countAt(rest)).map((e) => e.t), rest])];
  const legs = times.slice(1).map((to, i) => ({ from: times[i] ?? t, to, ms: Math.min(maxLegMs, Math.max(minLegMs, (to - (times[i] ?? t)) / 1000)) }));
  const haste = Math.max(1, legs.reduce((total, leg) => total + leg.ms, 0) / maxMotionMs);
  return (elapsed) => {
    let left = elapsed * haste;
    for (const { from, to, ms } of legs) {
      if (left < ms) return Math.floor(from + ((to - from) * left) / ms);
      left -= ms;
    }
    return rest;
  };
}
