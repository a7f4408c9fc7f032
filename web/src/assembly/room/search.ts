// Counterexample search inside a room. The search runs locally, and only this user sees the result. A user who may branch
// can show it to the room, like a challenge attempt. A result with an injected bug or a different cluster is a new
// scenario.

import type { At } from "../../base/bridge/schema";
import { Alone, type Company, type Leaves, type Place } from "../../figure/executor";
import { withoutDescription } from "../../model/engine/rerun";
import type { Session } from "../../model/engine/session";
import { scenarioOf } from "../../model/engine/program";
import { parseMoment } from "../../model/engine/time";
import type { Figure } from "../../figure/figure";
import type { Player } from "../../model/playback/player";
import { Words } from "../../base/words/room";
import type { Append } from "../../clients/room-client/frames";
import { main } from "../../clients/room-client/mirror";
import type { Done, May } from "../../clients/room-client/model";
import type { RoomState } from "../../clients/room-client/state";

/** The part of the room that a search uses. */
export interface SearchHost {
  readonly state: RoomState;
  readonly may: May;
  /** The branch point for what the figure currently shows. */
  readonly fork: Place;
  readonly do: Append;
  /** Switches the room to another scenario, positioned after its last action. */
  goOnWith(scenario: string): Done;
  /** Replaces the room's run in the figure. The room's run is restored if put returns an error message. */
  instead(put: () => Done): Done;
  searches(on: boolean): void;
  follow(): void;
}

export class RoomSearch implements Company {
  #player: Player | undefined;

  constructor(private readonly room: SearchHost, private readonly figure: Figure) {}

  /** Whether the figure shows a run from this user's search. */
  get shown(): boolean {
    return this.#player !== undefined && this.#player === this.figure.player;
  }

  get place(): Place {
    const { from, upto } = this.room.fork;
    return { from, upto };
  }

  searches(on: boolean): void {
    this.room.searches(on);
  }

  async aside(text: string, seek: (session: Session) => Promise<Player>): Promise<void> {
    const { figure } = this, hands = Object.assign(new Alone(figure), { refuses: Words.oneRun, company: this });
    const why = await this.room.instead(() => figure.opener.put(text, false, seek, hands).then((made) => void (this.#player = made?.player), (e: unknown) => (e as Error).message));
    if (why) throw new Error(why);
  }

  back(): void {
    if (this.shown) this.room.follow();
  }

  forbids(another: boolean): string | undefined {
    const { teach, drive, act, lock, net } = this.room.may;
    if (teach) return undefined;
    if (another) return Words.foundAnother;
    return drive && act && !lock.length && net === undefined ? undefined : Words.foundAlone;
  }

  async present(scenario: string, leaves: Leaves | undefined): Promise<{ branch?: string; why?: string }> {
    const { room } = this, why = await (leaves ? room.do("branch", { from: leaves.from, upto: leaves.upto, ...branchFor(scenario, leaves) }) : room.goOnWith(titled(scenario)));
    if (why !== undefined) return { why };
    room.follow();
    return { branch: leaves ? `b${room.state.b}` : main };
  }
}

const timedActions = (scenario: string): { line: string; t: number }[] =>
  [...scenarioOf(scenario).matchAll(/^at (\S+) .+$/gm)].map(([line, at = ""]) => ({ line, t: parseMoment(at)?.t ?? 0 }));

/**
 * Returns the start position and actions of a branch that reproduces the run. The branch starts just before the fork time:
 * the room's log only knows that an action at that time came after all its events, while the run knows the exact event.
 */
function branchFor(scenario: string, { fork, text }: Leaves): { at: At; acts: string[] } {
  const t = parseMoment(fork)?.t ?? 0, all = timedActions(scenario), had = timedActions(text).length;
  if (t > 0 || !had) return { at: t ? [t - 1] : [0, 0], acts: all.filter((a) => a.t >= t).map((a) => a.line) };
  // Nothing precedes time 0, so the room's actions there are kept and the run's actions follow them.
  return { at: [0], acts: all.slice(had).map((a) => (a.t ? a.line : a.line.replace(/^at \S+ /, ""))) };
}

/** Replaces the scenario's opening comment, which the room uses as the run's name. */
const titled = (scenario: string): string => `# ${Words.foundRun}\n${withoutDescription(scenario)}`;
