// Tells the room how fast its run plays. The pace follows from the story, which only a page can compute, so a driver's page writes it
// to the log and every clock follows it. The author of the last change writes at once; other drivers step in if that page is gone.

import { smallMax, spanMsMax, spansMax } from "../../base/bridge/room-rules";
import type { Pace } from "../../base/bridge/schema";
import { speedOf, type Player } from "../../model/playback/player";
import { cruise, cruisingSpeed } from "../../model/playback/cruise";
import type { Stretch } from "../../model/view/paced";
import type { Append } from "../../clients/room-client/frames";
import type { Mirror } from "../../clients/room-client/mirror";
import type { RoomState } from "../../clients/room-client/state";

/** How long other drivers leave the pace to the author: at least this many ms, and at most twice as many. */
const graceMs = 500;
/** A run without an end is paced this far ahead, in steps, in ms. */
const cruiseMs = 10_000, stepMs = 100;
/** The share of such a pace that plays before the next is written. */
const renewAfter = 0.6;

export interface PacerHost {
  readonly state: RoomState;
  /** Whether this user made the last change to the run. */
  readonly author: boolean;
  readonly do: Append;
}

/** The moment that the display shows. */
export interface Playhead {
  readonly t: number;
  readonly playing: boolean;
}

type Part = Pick<Stretch, "from" | "to" | "ms">;

/** Returns stretches as a pace entry has them: whole µs and whole ms in turn. Neighbors with the same speed become one. */
export function spansOf(stretches: readonly Part[]): number[] {
  const merged: Part[] = [];
  for (const s of stretches) {
    const last = merged.at(-1), ratio = last ? ((last.to - last.from) * s.ms) / ((s.to - s.from) * last.ms) : 0;
    if (last && Math.abs(ratio - 1) < 0.01) merged[merged.length - 1] = { from: last.from, to: s.to, ms: last.ms + s.ms };
    else merged.push(s);
  }
  return merged.flatMap(({ from, to, ms }) => {
    const length = Math.round(to) - Math.round(from), pieces = Math.min(length, Math.ceil(Math.max(length / smallMax, ms / spanMsMax, 1)));
    return Array.from({ length: pieces }, (_, i) => [Math.floor((length * (i + 1)) / pieces) - Math.floor((length * i) / pieces), Math.max(1, Math.round(ms / pieces))]).flat();
  });
}

const covers = ({ from, to, stops }: Pace, t: number): boolean => t >= from && t < (stops ? to : from + renewAfter * (to - from));

export class Pacer {
  #busy = false;

  constructor(private readonly room: PacerHost, private readonly mirror: Mirror, private readonly player: Player, private readonly playhead: () => Playhead | undefined) {}

  /** Writes a pace if the room needs one. It is cheap if not. */
  update(): void {
    if (this.#busy || !this.#needed()) return;
    this.#busy = true;
    // A failed request means that the run has changed or the engine has died, which the figure reports.
    const write = (): void => void this.#write().catch(() => undefined).then((refused) => setTimeout(() => (this.#busy = false), refused ? graceMs : stepMs));
    setTimeout(write, this.room.author ? 0 : graceMs * (1 + Math.random()));
  }

  /** Which kind of pace the room lacks, if this page knows the whole run. */
  #needed(): "story" | "cruise" | "none" | undefined {
    const { mirror, player: { teller, gate } } = this, { pace, auto, until, ended, b, last = 0 } = this.room.state, now = this.playhead();
    if (!now || !teller?.current || gate || until || ended || mirror.begins || mirror.branch !== mirror.named(b) || mirror.upto < last) return undefined;
    if (pace && covers(pace, now.t)) return undefined;
    if (now.t < (teller.story?.stretches.at(-1)?.to ?? 0)) return "story";
    if (!now.playing || !auto || mirror.ended) return undefined;
    return teller.telling.sandbox ? "cruise" : pace ? undefined : "none";
  }

  /** Returns why the room refused the pace, if it did. */
  async #write(): Promise<string | undefined> {
    const { mirror, room } = this, kind = this.#needed(), t = Math.floor(this.playhead()?.t ?? 0), { edits, upto } = mirror, { b } = room.state;
    if (!kind) return undefined;
    const all = kind === "story" ? this.#story(t) : kind === "cruise" ? await this.#cruise(t) : [], spans = spansOf(all);
    if (edits !== mirror.edits) return undefined;
    return room.do("pace", { b, upto, at: [Math.round(all[0]?.from ?? t)], spans: spans.slice(0, 2 * spansMax), hold: kind === "story" && spans.length <= 2 * spansMax });
  }

  /** The story's stretches. All of them if they fit, so that a seek needs no other pace. */
  #story(t: number): Part[] {
    const all = this.player.teller?.story?.stretches ?? [], [first, ...rest] = all.length > spansMax ? all.filter((s) => s.to > t) : all;
    if (!first) return [];
    const from = Math.min(first.from, t);
    return [{ from, to: first.to, ms: (first.ms * (first.to - from)) / (first.to - first.from) }, ...rest];
  }

  /** What a player by itself would do over the next seconds. */
  async #cruise(start: number): Promise<Part[]> {
    const { mirror } = this, speed = cruisingSpeed(mirror.run, speedOf(mirror.decl)), parts: Part[] = [];
    for (let from = start; parts.length * stepMs < cruiseMs; ) {
      const { t: to, wanted } = cruise(mirror.run, mirror.now, from, stepMs, speed);
      if (Math.max(wanted, to) > mirror.now && !mirror.ended) {
        const was = mirror.now;
        await mirror.reach(Math.max(wanted, to));
        if (mirror.now > was) continue;
      }
      // Nothing is to come for a long time.
      if (wanted) return [...parts, { from, to: from + 1000 * speed * cruiseMs, ms: cruiseMs }];
      parts.push({ from, to, ms: stepMs });
      from = to;
    }
    return parts;
  }
}
