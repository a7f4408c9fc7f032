// Incidents, settings and "Start over" on a class plan's run. Its future stays hidden, so there is no story to pace it or to
// end it: each change plays for a fixed time instead.

import type { At, IncidentPlace, Variation } from "../../base/bridge/schema";
import { Refused } from "../../model/engine/failures";
import { horizonOf } from "../../model/engine/rest";
import type { PlannedControls } from "../../model/engine/session";
import type { Basis } from "../../figure/executor";
import type { Notice } from "../../figure/notice";
import * as Say from "../../base/words/playing";
import { authorsMax, type Driver } from "./driver";
import type { Entry } from "../../clients/room-client/frames";
import { Mirror } from "../../clients/room-client/mirror";
import type { Done } from "../../clients/room-client/model";
import { fraction } from "./pace";
import type { PacerHost } from "./pacer";

/** The longest real time that a change plays for, in µs. */
const maxPlayTime = 12_000_000;

export interface PlannedRunHost extends Pick<PacerHost, "state" | "do"> {
  readonly id: number;
  /** The moment that everyone sees. */
  readonly room: { readonly t: number } | undefined;
  arrive(): Promise<void>;
  follow(): void;
}

async function accepted(done: Done): Promise<void> {
  const why = await done;
  if (why) throw new Refused({ line: 0, text: why });
}

export class PlannedRun implements PlannedControls {
  /** opening: the entry that began the run, before any revision. */
  constructor(
    private readonly room: PlannedRunHost,
    private readonly mirror: Mirror,
    private readonly opening: Entry<"open" | "scenario">,
    private readonly driver: Pick<Driver, "forbidsChanges">,
    private readonly notice: Notice,
  ) {}

  get refuses(): string | undefined {
    return this.driver.forbidsChanges;
  }

  get awaitsPoll(): boolean {
    const { running, at, questions, branches } = this.room.state;
    const openedBy = branches[this.mirror.root]?.n ?? 0;
    return !running && at[0] <= this.#start[0] && !questions.some(({ closed = 0 }) => closed > openedBy);
  }

  get #start(): At {
    return this.opening.at ?? [0];
  }

  /** An incident that waits for its phase is in the log before the mirror has come to it. */
  get #basis(): Basis {
    return { b: this.mirror.numberOf(this.mirror.branch), upto: Math.max(this.mirror.upto, this.room.state.last ?? 0) };
  }

  async incident(index: number, k: number, t: number): Promise<number | undefined> {
    const { room, mirror } = this, basis = this.#basis;
    const { at, rewound } = (await mirror.ask(`incident ${mirror.id} ${k} ${Math.floor(t)} ${index} planned`)) as IncidentPlace;
    await accepted(room.do("incident", { ...basis, do: mirror.decl.sandbox?.incidents[index]?.name, at }));
    room.follow();
    await this.#playTo(at[0] + horizonOf(mirror.decl));
    return rewound;
  }

  /** Replays from the plan's moment up to the room's, and never beyond it. */
  async vary(settings: string): Promise<void> {
    const { room } = this, basis = this.#basis;
    const reached = Math.floor(room.room?.t ?? 0);
    const { text, who, dropped = [] } = await this.#variation(basis.b, settings);
    const at: At = reached < this.#start[0] ? [reached] : this.#start;
    await accepted(room.do("revise", { ...basis, scenario: text, at, hold: true, who: who?.slice(0, authorsMax), do: settings }));
    await room.arrive();
    await this.#playTo(reached);
    // Quoting the lines would tell what is to come.
    if (dropped.length) this.notice.show(Say.actionsAffected(dropped.length), false);
  }

  async startOver(): Promise<void> {
    const { room, opening } = this;
    await accepted(room.do("revise", { ...this.#basis, scenario: opening.scenario, at: this.#start, hold: true, again: true }));
    await accepted(room.do("speed", { num: opening.num ?? 1, den: opening.den ?? 1 }));
    await room.arrive();
  }

  /** Varying computes the whole run, so it takes a mirror that nobody sees. */
  async #variation(b: number, settings: string): Promise<Variation> {
    const { engine, module, root } = this.mirror;
    const unseen = new Mirror(engine, module, () => undefined, () => undefined);
    try {
      await unseen.join(this.room.id, b, root);
      return await unseen.ask(`vary ${unseen.id} planned`, settings);
    } finally {
      unseen.close();
    }
  }

  /** Plays up to a time, or to a violation before it. */
  async #playTo(end: number): Promise<void> {
    const { room } = this, { at, num, den } = room.state;
    const limit = end - at[0];
    if (limit <= 0) return;
    await accepted(room.do("until", { cond: "violated", limit }));
    const speed = limit / maxPlayTime;
    if (speed > num / den) await accepted(room.do("speed", fraction(speed)));
  }
}
