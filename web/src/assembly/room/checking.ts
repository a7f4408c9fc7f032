// What people say of their attempts is hollow until it is checked: the teacher's browser runs each that is said to have reached the
// goal once more, one after the other, while the room goes on.

import type { Asks, ModuleName } from "../../base/bridge/ask";
import { Refused } from "../../model/engine/failures";
import { judge } from "../../model/engine/check-attempt";
import type { FromClient } from "../../clients/room-client/frames";
import { Attempt } from "../../clients/room-client/mirror";
import type { May, Try } from "../../clients/room-client/model";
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

export class Checking {
  /** Everybody's attempts, by challenge. What is checked takes the place of what was said. */
  readonly tries = new Map<number, readonly Try[]>();
  /** The one that is being checked. */
  #now: { readonly c: number; readonly t: Try } | undefined;
  /** Those of which nothing can be said. */
  readonly #unknown = new WeakSet<Try>();

  constructor(private readonly room: Tried, private readonly engine: Asks, private readonly send: (frame: FromClient) => boolean, private readonly changed: () => void) {}

  /** The server tells of those of whom there is something new. */
  told(c: number, fresh: readonly Try[]): void {
    this.tries.set(c, [...(this.tries.get(c) ?? []).filter((t) => !fresh.some((n) => n.p === t.p)), ...fresh]);
    this.next();
  }

  /** Asks for the next that is to be checked, if the log is here up to its challenge. */
  next(): void {
    if (this.#now || !this.room.may.teach) return;
    for (const [c, all] of this.tries) {
      const t = c <= this.room.state.challenges.length ? all.find((t) => t.goal && !t.checked && !this.#unknown.has(t)) : undefined;
      if (!t) continue;
      if (this.send({ m: "open", c, p: t.p })) this.#now = { c, t };
      return;
    }
  }

  /** The server does not answer any more: it is asked again once it tells of attempts. */
  cut(): void {
    this.#now = undefined;
  }

  /** It does not have this one. Tells whether it was asked for here. */
  refused(c: number): boolean {
    const now = this.#now;
    if (now?.c !== c) return false;
    this.#unknown.add(now.t);
    this.#now = undefined;
    this.next();
    return true;
  }

  /** What somebody did. */
  async check(c: number, p: number, text: string): Promise<void> {
    const now = this.#now;
    if (now?.c !== c || now.t.p !== p) return;
    const goal = await reaches(this.engine, this.room, c, text);
    if (goal === undefined) this.#unknown.add(now.t);
    else this.tries.set(c, (this.tries.get(c) ?? []).map((t) => (t === now.t ? { ...t, goal, checked: true } : t)));
    if (this.#now === now) this.#now = undefined;
    this.changed();
    this.next();
  }
}
