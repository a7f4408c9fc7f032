// A student's own solutions to a room's challenges. Every version of an attempt is noted in this browser until it has been checked, so a
// solution counts even if the student starts over, leaves or reloads before that. The best one goes to the server, which keeps it.

import { best, type Attempt } from "../../base/attempts";
import type { Solution } from "./model";
import type { Stored } from "./stored";
import type { Submitter } from "./submissions";

/** One version of an attempt at challenge c: its actions, one per line. */
export interface Version {
  readonly c: number;
  readonly text: string;
}

/** Whether a version reaches the goal, or undefined if the engine can't tell. */
export type Replay = (version: Version) => Promise<boolean | undefined>;

/** The checks keep up with a student, so this limit only matters if they fail. */
const uncheckedMax = 100;

export const actionsIn = (text: string): number => text.split("\n").filter(Boolean).length;

const same = (a: Version, b: Version | undefined): boolean => a.c === b?.c && a.text === b.text;
const asSuccess = (text: string): Attempt => ({ own: true, outcome: "right", actions: actionsIn(text) });
const frameOf = ({ c, text }: Version) => ({ m: "try", c, text, acts: actionsIn(text), goal: true, earlier: true }) as const;

export class Solutions {
  #unchecked: readonly Version[] = [];
  #stored: Stored<readonly Version[]> | undefined;
  /** This page could not check these. They stay stored for the next. */
  readonly #undecided: Version[] = [];
  #checking = false;

  constructor(private readonly submitter: Submitter, private readonly changed: () => void) {}

  connected(stored: Stored<readonly Version[]>): void {
    this.#stored = stored;
    this.#unchecked = stored.read() ?? this.#unchecked;
  }

  /** The one that counts, as far as this device knows. */
  at(c: number): Solution | undefined {
    const { frame, is } = this.submitter.solution(c) ?? {};
    return frame && { text: frame.text, acts: frame.acts, saved: is === "saved" };
  }

  /** The student has made a version. */
  note(version: Version): void {
    if (!this.#wouldCount(version) || this.#unchecked.some((other) => same(other, version))) return;
    this.#store([...this.#unchecked, version].slice(-uncheckedMax));
  }

  /** Takes the result of replaying one of the student's versions. The next flush sends it, if it is their best. */
  checked(version: Version, reached: boolean): void {
    if (reached && this.#wouldCount(version)) this.submitter.put(frameOf(version));
    this.#store(this.#unchecked.filter((other) => !same(other, version)));
  }

  /** The server has a solution, perhaps from another device. */
  told(version: Version): void {
    if (this.#wouldCount(version)) this.submitter.adopt(frameOf(version));
  }

  /** Checks and sends what is left unchecked, except the version that is open, which its page checks. */
  async check(replay: Replay, open: () => Version | undefined): Promise<void> {
    if (this.#checking) return;
    this.#checking = true;
    const isDue = (version: Version): boolean => !same(version, open()) && !this.#undecided.some((other) => same(other, version));
    for (let version = this.#unchecked.find(isDue); version; version = this.#unchecked.find(isDue)) {
      const reached = this.#wouldCount(version) && (await replay(version).catch(() => undefined));
      if (reached === undefined) this.#undecided.push(version);
      else this.checked(version, reached);
      if (!reached) continue;
      this.submitter.flush();
      this.changed();
    }
    this.#checking = false;
  }

  #wouldCount({ c, text }: Version): boolean {
    const kept = this.submitter.solution(c), attempt = asSuccess(text);
    return !kept || kept.is === "refused" || best([asSuccess(kept.frame.text), attempt]) === attempt;
  }

  #store(versions: readonly Version[]): void {
    this.#unchecked = versions;
    this.#stored?.write(versions.length > 0 ? versions : undefined);
  }
}
