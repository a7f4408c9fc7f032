// Poll answers and challenge attempts. The server stores the latest of each beside the log, and solutions too. This browser stores
// them as well, and resends each until the server has accepted or refused it.

import { Words } from "../../base/words/room";
import { fits, isTemporary, retryAfter, type FromClient, type No } from "./frames";
import type { Stored } from "./stored";

export type Submitted = Extract<FromClient, { m: "vote" | "try" }>;

export interface Submission<F extends Submitted = Submitted> {
  /** The latest version. */
  readonly frame: F;
  readonly is: "pending" | "saved" | "refused";
  /** The last version that the server confirmed. */
  readonly saved?: F | undefined;
}

/** The poll or the challenge that a frame is about. */
interface Subject {
  readonly q?: number;
  readonly c?: number;
}

export type Submissions = Record<string, Submission>;

const keyOf = ({ q, c }: Subject): string => (q ? `q${q}` : `c${c ?? 0}`);
/** A challenge's best solution is stored beside its latest attempt. */
const slotOf = (frame: Submitted): string => (frame.m === "try" && frame.earlier ? `s${frame.c}` : keyOf(frame));
const same = (a: Submitted | undefined, b: Submitted): boolean => JSON.stringify(a) === JSON.stringify(b);

export class Submitter {
  #all: Submissions = {};
  #stored: Stored<Submissions> | undefined;
  /** Frames that await a response, by poll or challenge. The server responds in order. */
  readonly #inFlight = new Map<string, Submitted[]>();
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly send: (frame: Submitted) => boolean, private readonly refused: (frame: Submitted, why: string) => void) {}

  vote(q: number): Submission<Extract<Submitted, { m: "vote" }>> | undefined {
    return this.#all[keyOf({ q })] as ReturnType<Submitter["vote"]>;
  }

  attempt(c: number): Submission<Extract<Submitted, { m: "try" }>> | undefined {
    return this.#all[keyOf({ c })] as ReturnType<Submitter["attempt"]>;
  }

  solution(c: number): ReturnType<Submitter["attempt"]> {
    return this.#all[`s${c}`] as ReturnType<Submitter["attempt"]>;
  }

  /** Stores a version that the server has already. */
  adopt(frame: Submitted): void {
    this.#set(slotOf(frame), { frame, is: "saved", saved: frame });
  }

  /** Stores a new version. The next flush sends it. */
  put(frame: Submitted): void {
    const key = slotOf(frame), was = this.#all[key];
    if (was?.is !== "refused" && same(was?.frame, frame)) return;
    this.#set(key, { frame, is: "pending", saved: was?.saved });
  }

  /** Sends every pending version that is not in flight. */
  flush(): void {
    for (const [key, { frame, is }] of Object.entries(this.#all)) {
      const inFlight = this.#inFlight.get(keyOf(frame)) ?? [];
      if (is !== "pending" || same(inFlight.findLast((sent) => slotOf(sent) === key), frame)) continue;
      if (!fits(frame)) this.#refuse(key, Words.tooLarge);
      else if (this.send(frame)) this.#inFlight.set(keyOf(frame), [...inFlight, frame]);
    }
  }

  /** Storage wins over memory, because another tab may have been used since. */
  connected(stored: Stored<Submissions>): void {
    this.#stored = stored;
    this.#all = stored.read() ?? this.#all;
    this.flush();
  }

  cut(): void {
    clearTimeout(this.#retry);
    this.#inFlight.clear();
  }

  /** Takes the server's response, which is `no` if it refused. */
  answered(about: Subject, no?: No): void {
    const [frame, ...later] = this.#inFlight.get(keyOf(about)) ?? [];
    if (!frame) return;
    this.#inFlight.set(keyOf(about), later);
    const key = slotOf(frame), now = this.#all[key];
    if (!now) return;
    const latest = !later.some((sent) => slotOf(sent) === key) && same(frame, now.frame);
    if (!no) this.#set(key, { ...now, saved: frame, is: latest ? "saved" : "pending" });
    else if (isTemporary(no)) {
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => this.flush(), retryAfter);
    } else if (latest) this.#refuse(key, no.say);
  }

  /** Refuses everything that is pending, because nothing more can be sent. */
  close(why: string): void {
    for (const [key, { is }] of Object.entries(this.#all)) if (is === "pending") this.#refuse(key, why);
  }

  #refuse(key: string, why: string): void {
    const now = this.#all[key];
    if (!now) return;
    this.#set(key, { ...now, is: "refused" });
    this.refused(now.frame, why);
  }

  #set(key: string, submission: Submission): void {
    this.#all = { ...this.#all, [key]: submission };
    this.#stored?.write(this.#all);
  }
}
