// Keeps the Class drawer's requests to join up to date. They are the class's, so the room's connection doesn't bring them.

import { roster } from "../../clients/class-client/api";
import { membership, remember, type Membership } from "../../clients/class-client/keys";
import type { Roster } from "../../clients/class-client/model";
import { JoinRequests } from "../class-ui/requests";

const pollEachMs = 3000;

export class WaitingStudents {
  readonly element: HTMLElement;
  count = 0;
  readonly #requests: JoinRequests;
  readonly #timer = setInterval(() => void this.#poll(), pollEachMs);
  /** Counts the rosters shown. A poll that an answer has overtaken would bring its card back. */
  #shown = 0;
  #closed = false;

  constructor(private readonly teacher: Membership, private readonly changed: () => void) {
    this.#requests = new JoinRequests(teacher, (now) => this.#show(now));
    this.element = this.#requests.element;
    void this.#poll();
  }

  async #poll(): Promise<void> {
    if (document.hidden) return;
    const before = this.#shown;
    // The room's status already says when the server can't be reached.
    const now = await roster(this.teacher).catch(() => undefined);
    if (now && before === this.#shown) this.#show(now);
  }

  #show(now: Roster): void {
    if (this.#closed) return;
    this.#shown++;
    this.#requests.update(now);
    // The projector's tab finds the class by its code, which may have been changed on another computer.
    const stored = membership("teacher", now.id);
    if (stored && stored.code !== now.code) remember({ ...stored, code: now.code });
    if (now.requests.length === this.count) return;
    this.count = now.requests.length;
    this.changed();
  }

  close(): void {
    this.#closed = true;
    clearInterval(this.#timer);
  }
}
