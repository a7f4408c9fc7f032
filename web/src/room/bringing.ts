// Everybody in a class is brought to what is asked, when it is asked, and to the run that answers it, when that begins: wherever on the
// page they read, and whatever moment they look at. Whoever types is brought once they have stopped.

import type { Room } from "./model";

/** Whoever has typed nothing for so long, in ms, has stopped. */
const pause = 4000;

export class Bringing {
  readonly #listening = new AbortController();
  /** The last question to which, and to whose run, this reader was brought. What was asked before they came waits at its tab. */
  #asked: number;
  #ran: number;
  #typed = -Infinity;
  #due: (() => void) | undefined;
  #later: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly room: Room, private readonly to: { question(): void; run(): void }) {
    const { signal } = this.#listening, q = room.questions.at(-1);
    this.#asked = q?.q ?? 0;
    this.#ran = q && q.is !== "open" ? q.q : 0;
    document.addEventListener("input", (e) => (this.#typed = isText(e.composedPath()[0]) ? performance.now() : this.#typed), { capture: true, signal });
    document.addEventListener("focusout", () => {
      this.#typed = -Infinity;
      this.#go();
    }, { signal });
  }

  update(): void {
    const { questions, clock } = this.room, q = questions.at(-1);
    if (!q) return;
    if (q.is === "open" && q.q !== this.#asked && q.mine === undefined) {
      this.#asked = q.q;
      this.#due = () => this.to.question();
    } else if (q.is !== "open" && q.q !== this.#ran && !q.past && (clock.playing || q.ran || q.right !== undefined)) {
      this.#ran = q.q;
      this.#due = () => this.to.run();
    }
    this.#go();
  }

  #go(): void {
    clearTimeout(this.#later);
    const due = this.#due, left = this.#typed + pause - performance.now();
    if (!due) return;
    if (left > 0) {
      this.#later = setTimeout(() => this.#go(), left);
      return;
    }
    this.#due = undefined;
    due();
  }

  close(): void {
    clearTimeout(this.#later);
    this.#listening.abort();
  }
}

const isText = (e: EventTarget | undefined): boolean => e instanceof HTMLElement && e.matches("textarea, input:not([type=radio], [type=checkbox], [type=range])");
