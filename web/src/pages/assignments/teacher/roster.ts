// Keeps an assignment's roster up to date. It polls while the tab is visible, and keeps trying while the server is down.

import type { Refusal } from "../../../clients/room-client/model";
import { roster, type Roster, type TeacherKey } from "../api";
import { remember } from "./keys";

const pollMs = 4000;

const withoutClock = (r: Roster): string => JSON.stringify({ ...r, now: 0, deletesMax: 0 });

/** How many submissions the server has lost. */
export const damagedCount = ({ students }: Roster): number => students.flatMap((s) => [s.onTime, s.late]).filter((r) => r?.damaged).length;

/** Fetches a roster with a link's key, which may be a new one, or else with this browser's. Rejects with a Refusal. */
export async function firstRoster(stored: TeacherKey, linked: string): Promise<[TeacherKey, Roster]> {
  const key = { id: stored.id, key: linked || stored.key };
  try {
    return [key, await roster(key)];
  } catch (e) {
    if ((e as Refusal).code !== "pass" || key.key === stored.key) throw e;
    return [stored, await roster(stored)];
  }
}

export class LiveRoster {
  /** After "deleted", the roster has no students. "revoked": the administrator has replaced the key. */
  state: "live" | "offline" | "revoked" | "deleted" = "live";
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Counts the rosters shown, so that a slow poll can't undo the teacher's change. */
  #version = 0;
  #polling = false;
  readonly #closed = new AbortController();

  constructor(readonly key: TeacherKey, public now: Roster, private readonly changed: () => void) {
    remember(key, now);
    document.addEventListener("visibilitychange", () => void this.poll(), { signal: this.#closed.signal });
    this.#schedule();
  }

  /** Takes the roster that a request returned. */
  set(next: Roster): void {
    const same = this.state === "live" && withoutClock(next) === withoutClock(this.now);
    this.#version++;
    if (next.due !== this.now.due || next.deletes !== this.now.deletes) remember(this.key, next);
    [this.now, this.state] = [next, "live"];
    if (!same) this.changed();
  }

  deleted(): void {
    this.close();
    [this.now, this.state] = [{ ...this.now, students: [] }, "deleted"];
    this.changed();
  }

  async poll(): Promise<void> {
    if (document.hidden || this.#polling || this.#closed.signal.aborted) return;
    const version = this.#version;
    this.#polling = true;
    const answer = await roster(this.key).catch((why: Refusal) => why);
    this.#polling = false;
    if (this.#closed.signal.aborted) return;
    this.#schedule();
    if (version !== this.#version) return;
    if ("students" in answer) this.set(answer);
    else if (answer.code === "gone") this.deleted();
    // Grading can use up the rate limit for a moment.
    else if (answer.code !== "rate") {
      this.state = answer.code === "pass" ? "revoked" : "offline";
      this.changed();
    }
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.poll(), pollMs);
  }

  close(): void {
    this.#closed.abort();
    clearTimeout(this.#timer);
  }
}
