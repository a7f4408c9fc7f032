// What people say of their attempts is hollow until it is checked: the teacher's browser runs each that is said to have reached the
// goal once more, one after the other, while the room goes on.

import { best } from "../../base/attempts";
import type { Asks, ModuleName } from "../../base/bridge/ask";
import { Refused } from "../../model/engine/failures";
import { judge } from "../../model/engine/check-attempt";
import type { FromClient } from "../../clients/room-client/frames";
import { Attempt } from "../../clients/room-client/mirror";
import type { May, Try } from "../../clients/room-client/model";
import { attemptsOf, worthChecking, type Reported, type ReportedAttempt } from "../../clients/room-client/reported-attempts";
import type { RoomState } from "../../clients/room-client/state";

interface Tried {
  readonly id: number;
  readonly module: ModuleName;
  readonly state: RoomState;
  readonly may: May;
}

/** Replays an attempt at challenge c, and reports whether it reaches the goal. Returns undefined if the engine could not tell. */
export async function reaches(engine: Asks, room: Omit<Tried, "may">, c: number, text: string): Promise<boolean | undefined> {
  const session = new Attempt(engine, room.module, () => undefined, () => undefined, c, 0);
  try {
    await session.start(room.id, text);
    return (await judge(session, session.run.count)).reached;
  } catch (e) {
    // An engine that has restarted does not know the room yet.
    return e instanceof Refused && room.state.n > 0 ? false : undefined;
  } finally {
    session.close();
  }
}

/** A claim of participant p at challenge c. */
interface Claim {
  readonly c: number;
  readonly p: number;
  readonly digest: string;
}

const keyOf = ({ c, p, digest }: Claim): string => `${c} ${p} ${digest}`;

export class Checking {
  /** By challenge and participant. */
  readonly #reported = new Map<number, Map<number, Reported>>();
  /** Whether each claim is true; undefined if nothing can be said of it. */
  readonly #results = new Map<string, boolean | undefined>();
  /** The one that is being checked. */
  #now: Claim | undefined;

  constructor(private readonly room: Tried, private readonly engine: Asks, private readonly send: (frame: FromClient) => boolean, private readonly changed: () => void) {}

  /** Everybody's attempt that counts, by challenge. */
  get tries(): ReadonlyMap<number, readonly Try[]> {
    return new Map([...this.#reported].map(([c, all]) => [c, [...all.values()].flatMap((reported): Try | [] => {
      const counts = best(this.#attemptsOf(c, reported));
      if (!counts) return [];
      const { actions, outcome, claimed, digest } = counts;
      return { p: reported.p, acts: actions, goal: outcome !== "wrong", digest, ...(claimed && outcome !== "unknown" && { checked: true }) };
    })]));
  }

  #attemptsOf(c: number, reported: Reported): ReportedAttempt[] {
    return attemptsOf(reported, (digest) => this.#results.get(keyOf({ c, p: reported.p, digest })));
  }

  /** The server tells of those of whom there is something new. */
  told(c: number, fresh: readonly Reported[]): void {
    const all = this.#reported.get(c) ?? new Map<number, Reported>();
    this.#reported.set(c, all);
    for (const reported of fresh) {
      all.set(reported.p, reported);
      for (const { digest, outcome } of this.#attemptsOf(c, reported)) if (outcome === "unknown") this.#results.delete(keyOf({ c, p: reported.p, digest }));
    }
    this.next();
  }

  /** Asks for the next that is to be checked, if the log is here up to its challenge. */
  next(): void {
    if (this.#now || !this.room.may.teach) return;
    const claims = [...this.#reported].filter(([c]) => c <= this.room.state.challenges.length).flatMap(([c, all]) =>
      [...all.values()].flatMap((reported) => worthChecking(this.#attemptsOf(c, reported)).map(({ digest }) => ({ c, p: reported.p, digest }))));
    const claim = claims.find((open) => !this.#results.has(keyOf(open)));
    if (claim && this.send({ m: "open", ...claim })) this.#now = claim;
  }

  /** The server does not answer any more: it is asked again once it tells of attempts. */
  cut(): void {
    this.#now = undefined;
  }

  /** It does not have this one. Tells whether it was asked for here. */
  refused(c: number): boolean {
    const now = this.#now;
    if (now?.c !== c) return false;
    this.#results.set(keyOf(now), undefined);
    this.#now = undefined;
    this.next();
    return true;
  }

  /** What somebody did. */
  async check(claim: Claim, text: string): Promise<void> {
    const now = this.#now;
    if (!now || keyOf(now) !== keyOf(claim)) return;
    this.#results.set(keyOf(now), await reaches(this.engine, this.room, now.c, text));
    if (this.#now === now) this.#now = undefined;
    this.changed();
    this.next();
  }
}
