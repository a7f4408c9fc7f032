// Keeps an assignment's roster up to date. It polls while the tab is visible, and keeps trying while the server is down.

import type { Refusal } from "../../room/model";
import { roster, type Roster, type TeacherKey } from "../api";
import { remember } from "./keys";

const pollMs = 4000;

export class LiveRoster {
  /** After "deleted", the roster has no students. */
  state: "live" | "offline" | "deleted" = "live";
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
    const same = this.state === "live" && JSON.stringify({ ...next, now: 0 }) === JSON.stringify({ ...this.now, now: 0 });
    this.#version++;
    if (next.due !== this.now.due) remember(this.key, next);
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
      this.state = "offline";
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
