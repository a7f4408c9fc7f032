// Tries at a challenge of the room. Each is a run of its author's own, in the figure's place, and goes on without a connection;
// what he did is a text, which the server keeps for the teacher and this browser for him.

import type { Deeds } from "../bridge/schema";
import type { ModuleName } from "../bridge/ask";
import { Refused } from "../engine/failures";
import { judge } from "../engine/check-attempt";
import type { Figure } from "../figure/figure";
import { Alone } from "../figure/executor";
import { Words } from "../words/room";
import { Attempt } from "./mirror";
import type { Done, Trying } from "./model";
import type { Submitter } from "../room-client/submissions";

/** What was done is told to the server so long after it, in ms. */
const saveAfter = 1000;

interface Tried {
  readonly id: number;
  readonly code: string;
  readonly me: number;
  readonly module: ModuleName;
}

export class Attempts {
  #now: Omit<Trying, "kept"> | undefined;
  /** How many actions the run had when it was last stored. */
  #actions = 0;
  #session: Attempt | undefined;
  #saving: ReturnType<typeof setTimeout> | undefined;
  #judged: { readonly text: string; readonly goal: boolean } | undefined;

  constructor(private readonly room: Tried, private readonly figure: Figure, private readonly submitter: Submitter, private readonly changed: () => void) {}

  get now(): Trying | undefined {
    const now = this.#now;
    return now && { ...now, kept: now.p !== this.room.me || (this.submitter.attempt(now.c)?.is ?? "saved") === "saved" };
  }

  /** Begins one's own, or goes on with it. */
  begin(c: number): Done {
    return this.show(c, this.room.me, this.submitter.attempt(c)?.frame.text ?? this.#fromEarlierRelease(c));
  }

  #fromEarlierRelease(c: number): string {
    try {
      return localStorage.getItem(`ql-try-${this.room.code}-${c}`) ?? "";
    } catch {
      return "";
    }
  }

  /** Puts an attempt into the figure. */
  async show(c: number, p: number, text: string): Promise<string | undefined> {
    const { room, figure } = this;
    let session: Attempt | undefined;
    try {
      const player = await figure.board(
        (changed, failed) => (session = new Attempt(figure.engine, room.module, () => {
          changed();
          this.#did();
        }, failed, c, p)),
        async () => (await session?.start(room.id, text)) ?? 0,
        Object.assign(new Alone(figure), { refuses: Words.oneRun }),
      );
      if (!player) return Words.notSent;
    } catch (e) {
      if (e instanceof Refused) return e.message;
      throw e;
    }
    [this.#session, this.#judged] = [session, undefined];
    this.#now = { c, p, acts: text.split("\n").filter(Boolean).length, goal: false };
    this.#did();
    this.changed();
    return undefined;
  }

  /** Something may have been done. A new action is stored at once, and sent when it has been checked against the goal. */
  #did(): void {
    const actions = this.#session?.run.actions.length ?? 0;
    if (actions !== this.#actions) void this.#store().catch(() => undefined);
    this.#actions = actions;
    clearTimeout(this.#saving);
    this.#saving = setTimeout(() => this.#send(), saveAfter);
  }

  async #store(): Promise<void> {
    const session = this.#session, now = this.#now;
    if (!session || now?.p !== this.room.me) return;
    const { acts } = await session.deeds(), text = acts.join("\n");
    if (text === (this.submitter.attempt(now.c)?.frame.text ?? "")) return;
    this.submitter.put({ m: "try", c: now.c, text, acts: acts.length, goal: false });
    this.changed();
  }

  #send(): void {
    void this.#judge().catch(() => undefined).then(() => {
      this.submitter.flush();
      this.changed();
    });
  }

  async #judge(): Promise<void> {
    const session = this.#session, now = this.#now;
    if (!session || !now) return;
    const { acts } = await session.deeds(), text = acts.join("\n"), asked = this.#actions, goal = await this.#reaches(session, text);
    // An action during the check has stored a newer text.
    if (session === this.#session && asked !== this.#actions) return;
    if (now.p === this.room.me && (text || goal || this.submitter.attempt(now.c))) this.submitter.put({ m: "try", c: now.c, text, acts: acts.length, goal });
    if (session === this.#session) this.#now = { ...now, acts: acts.length, goal };
  }

  /** Whether what was done leads to the goal: that may take longer than anybody watches, so a fresh world goes on with it. */
  async #reaches(session: Attempt, text: string): Promise<boolean> {
    if (!text && (await session.frame(session.run.count)).challenge?.reached === undefined) return false;
    if (this.#judged?.text !== text) this.#judged = { text, goal: (await judge(session, session.run.count)).reached };
    return this.#judged.goal;
  }

  deeds(): Promise<Deeds> | undefined {
    return this.#session?.deeds();
  }

  leave(): void {
    this.#send();
    this.#now = this.#session = undefined;
  }
}
