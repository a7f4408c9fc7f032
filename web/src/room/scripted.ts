// A room that was opened amid a scenario has only what was done by then. What the scenario does next is done by the page of the teacher
// who opened it there: the room runs up to that very moment, stands for it, and goes on, until the run has answered. Once somebody has
// done something else, it is another run, and just goes on.

import type { Clock } from "./clock";
import type { At, Entry } from "./frames";
import type { Done } from "./model";
import { readyFor, type Script } from "./ready";
import type { RoomState } from "./state";

/** What the room runs for meanwhile: where an invariant breaks, every run ends. */
const cond = "violated";
/** How often it is looked whether the room has come there, in ms. */
const lookEach = 40;

/** What it needs of the room. */
interface Told {
  readonly id: number;
  readonly code: string;
  readonly state: RoomState;
  readonly pulse: Clock;
  request<T>(request: string): Promise<T>;
  do(is: string, members: Omit<Entry, "is">): Done;
}

export class Scripted {
  constructor(private readonly room: Told, private readonly log: () => readonly Entry[]) {}

  /** Lets the run go on as its scenario has it; undefined where that does nothing more. */
  play(): Done | undefined {
    const { state: { at: [now], b } } = this.room, script = this.#script, done = this.#acts(b);
    if (!script || now >= script.until || done.some((line, i) => line !== script.lines[i]?.do)) return undefined;
    return this.#goOn(script, done.length, now, b);
  }

  /** That of the run which the room shows. */
  get #script(): Script | undefined {
    const { code, state: { branches, b } } = this.room, begun = this.log().findLast((e) => e.is === "open" || e.is === "scenario"), { script } = readyFor(code);
    return script && begun?.["scenario"] === script.scenario && b === branches.findLastIndex(({ of }) => of < 0) ? script : undefined;
  }

  #acts(b: number): unknown[] {
    return this.log().filter((e) => e.is === "act" && (e["b"] ?? 0) === b).map((e) => e["do"]);
  }

  /** Does what the script has for this moment, and has the room run to the next. */
  #goOn(script: Script, done: number, now: number, b: number): Done {
    const { lines, until } = script, later = lines.findIndex((l, i) => i >= done && l.at > now), next = later < 0 ? lines.length : later, to = lines[next]?.at ?? until;
    let stood: number | undefined; // the room stands where all of its moment has happened, and a script may act before
    for (const { at, place = 0, do: line } of lines.slice(done, next)) {
      if (at === now && place !== stood) void this.room.do("seek", { at: [at, (stood = place)] });
      void this.room.do("act", { b, do: line });
    }
    // Where it answers by what is done at its last moment, the rest of that moment follows.
    if (to <= now) return stood === undefined ? Promise.resolve(undefined) : this.room.do("seek", { at: [now] });
    const goes = this.room.do("until", { cond, limit: to - now });
    void goes.then(async (why) => why === undefined && next < lines.length && (await this.#reached(to, b)) && this.#goOn(script, next, to, b));
    return goes;
  }

  /** Waits until the room stands there; false when it was turned elsewhere, or stopped. */
  async #reached(to: number, b: number): Promise<boolean> {
    const { room } = this;
    for (;;) {
      const { state: { until, b: shown } } = room;
      if (shown !== b || until?.cond !== cond || until.found || until.limit[0] !== to) return false;
      const { at } = await room.request<{ at: At }>(`shown ${room.id} ${Math.floor(room.pulse.horizon)}`);
      if (at[0] >= to) return true;
      await new Promise((go) => setTimeout(go, lookEach));
    }
  }
}
