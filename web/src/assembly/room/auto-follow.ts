// Moves a student's view to a poll when it opens, and to the run when it starts to show the outcome. An owner moves to their
// node when it is assigned, and when the room starts to wait for owners. A student who is typing is not interrupted.

import { waitsForOwners } from "./assign";
import type { RoomBase } from "../../clients/room-client/room-base";
import { latestPoll } from "../../clients/room-client/state";

/** Time without input after which the user has stopped typing, in ms. */
const typingIdleMs = 4000;

export class AutoFollow {
  readonly #listening = new AbortController();
  /**
   * The last poll that this view moved to, and the last whose run it moved to.
   */
  #lastPoll: number;
  #lastRun: number;
  /** The last poll whose answer this view moved to. */
  #lastAnswer: number;
  #nodes: readonly string[];
  /** Whether the room was waiting for this owner. */
  #needed = false;
  #lastInput = -Infinity;
  #pending: (() => void) | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly room: RoomBase, private readonly to: { question(): void; run(): void; node(): void }) {
    const { signal } = this.#listening, q = room.questions.at(-1);
    this.#nodes = room.people[room.me - 1]?.nodes ?? [];
    // On a slow device, a poll can start between joining and the creation of this view.
    this.#lastPoll = q && !room.polledSinceJoining ? q.q : 0;
    this.#lastRun = q && q.is !== "open" ? q.q : 0;
    this.#lastAnswer = q?.right === undefined ? 0 : q.q;
    document.addEventListener("input", (e) => (this.#lastInput = isText(e.composedPath()[0]) ? performance.now() : this.#lastInput), { capture: true, signal });
    document.addEventListener("focusout", () => {
      this.#lastInput = -Infinity;
      this.#flush();
    }, { signal });
  }

  update(): void {
    this.#followPoll();
    this.#followNode();
    this.#flush();
  }

  #followNode(): void {
    const { people, me, may, questions } = this.room, nodes = people[me - 1]?.nodes ?? [], q = questions.at(-1);
    const needed = nodes.length > 0 && may.own && waitsForOwners(this.room) && !(q?.is === "open" && (q.mine === undefined || q.pending));
    if (nodes.some((node) => !this.#nodes.includes(node)) || (needed && !this.#needed)) this.#pending = () => this.to.node();
    [this.#nodes, this.#needed] = [nodes, needed];
  }

  #followPoll(): void {
    const { questions, clock } = this.room, q = latestPoll(questions);
    if (!q) return;
    if (q.is === "open" && q.q !== this.#lastPoll && q.mine === undefined) {
      this.#lastPoll = q.q;
      this.#pending = () => this.to.question();
    } else if (q.right !== undefined && q.q !== this.#lastAnswer && !q.past) {
      this.#lastAnswer = this.#lastRun = q.q;
      this.#pending = () => this.to.run();
    } else if (q.is !== "open" && q.q !== this.#lastRun && !q.past && (clock.playing || q.ran)) {
      this.#lastRun = q.q;
      if (!this.#needed) this.#pending = () => this.to.run();
    }
  }

  #flush(): void {
    clearTimeout(this.#timer);
    const pending = this.#pending, left = this.#lastInput + typingIdleMs - performance.now();
    if (!pending) return;
    if (left > 0) {
      this.#timer = setTimeout(() => this.#flush(), left);
      return;
    }
    this.#pending = undefined;
    pending();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#listening.abort();
  }
}

const isText = (e: EventTarget | undefined): boolean => e instanceof HTMLElement && e.matches("textarea, input:not([type=radio], [type=checkbox], [type=range])");
