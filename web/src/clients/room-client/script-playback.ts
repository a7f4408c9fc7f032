// Plays a part of a class plan up to its outcome. Before version 5 a room's log has only the actions up to its opening, so there the
// teacher's page also submits each remaining action at its time. After any unscripted action, the run plays on.

import type { EngineRequest, EngineResponse } from "../../base/bridge/ask";
import type { Clock } from "./clock";
import { ofKind, type Append, type Entry } from "./frames";
import type { Done } from "./model";
import { readyFor, type Script } from "./ready";
import type { RoomState } from "./state";

/** The goal to run until between actions. Every run stops at an invariant violation anyway. */
const cond = "violated";
/** Interval between checks of the room's position, in ms. */
const pollIntervalMs = 40;

/** The part of the room that script playback uses. */
interface PlaybackHost {
  readonly id: number;
  readonly code: string;
  readonly state: RoomState;
  readonly pulse: Clock;
  request<R extends EngineRequest>(request: R): Promise<EngineResponse<R>>;
  readonly do: Append;
}

export class ScriptPlayback {
  constructor(private readonly room: PlaybackHost, private readonly log: () => readonly Entry[]) {}

  /** Continues the script. Returns undefined if there is none, it has finished or the run has diverged from it. */
  play(): Done | undefined {
    const { state: { at: [now], b } } = this.room, script = this.#script, done = this.#acts(b);
    if (!script || now >= script.until || done.some((line, i) => line !== script.lines[i]?.do)) return undefined;
    return this.#advance(script, done.length, now, b);
  }

  /** The script for the run that the room shows, if any. */
  get #script(): Script | undefined {
    const { code, state: { branches, b } } = this.room, begun = this.log().findLast((e) => e.is === "open" || e.is === "scenario"), { script } = readyFor(code);
    return script && ofKind(begun, "open", "scenario")?.scenario === script.scenario && b === branches.findLastIndex(({ of }) => of < 0) ? script : undefined;
  }

  #acts(b: number): string[] {
    return this.log().flatMap((e) => (e.is === "act" && (e.b ?? 0) === b ? [e.do ?? ""] : []));
  }

  /** Submits the script's actions for the current time, then runs the room to the next action. */
  #advance(script: Script, done: number, now: number, b: number): Done {
    const { lines, until } = script, later = lines.findIndex((l, i) => i >= done && l.at > now), next = later < 0 ? lines.length : later, to = lines[next]?.at ?? until;
    let soughtPlace: number | undefined; // the room stops after all events at this time, but a script may act between them
    for (const { at, place = 0, do: line } of lines.slice(done, next)) {
      if (at === now && place !== soughtPlace) void this.room.do("seek", { at: [at, (soughtPlace = place)] });
      void this.room.do("act", { b, do: line });
    }
    // If the outcome is at the current time, play the remaining events at that time.
    if (to <= now) return soughtPlace === undefined ? Promise.resolve(undefined) : this.room.do("seek", { at: [now] });
    const running = this.room.do("until", { cond, limit: to - now });
    void running.then(async (why) => why === undefined && next < lines.length && (await this.#reached(to, b)) && this.#advance(script, next, to, b));
    return running;
  }

  /** Waits until the room reaches time `to`. Returns false if it was stopped or moved elsewhere first. */
  async #reached(to: number, b: number): Promise<boolean> {
    const { room } = this;
    for (;;) {
      const { state: { until, b: shown } } = room;
      if (shown !== b || until?.cond !== cond || until.found || until.limit[0] !== to) return false;
      const { at } = await room.request(`shown ${room.id} ${Math.floor(room.pulse.horizon)}`);
      if (at[0] >= to) return true;
      await new Promise((go) => setTimeout(go, pollIntervalMs));
    }
  }
}
