// Pauses the home page's figure, which starts by itself, after it has played untouched for a minute.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import type { Player } from "../../model/playback/player";
import type { Part, View } from "../../model/view/view";
import { Words } from "../../base/words/sandbox";

const idleMs = 60_000;

interface IdleHost {
  readonly element: HTMLElement;
  readonly player: Player | undefined;
}

/** The timer, and the message that explains the pause. The figure has the class "idle" while the message shows. */
export class IdlePause implements Part {
  readonly element = h("div", { class: "idle-pause", role: "status" });
  /** Runs while the figure plays, until the reader takes control. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #controlled = false;

  constructor(private readonly host: IdleHost) {
    // A click or a key leaves playback to the reader from then on. Pointing at the figure or scrolling over it restarts the minute.
    for (const type of ["click", "keydown"]) host.element.addEventListener(type, () => this.#handOver(), { capture: true });
    for (const type of ["pointerdown", "pointermove", "focusin"]) host.element.addEventListener(type, () => this.#timer && this.#restart(), { capture: true });
  }

  update({ playing }: View): void {
    if (!playing) return this.#stop();
    if (this.element.firstChild) this.#explain(false);
    if (!this.#timer && !this.#controlled) this.#restart();
  }

  #handOver(): void {
    this.#controlled = true;
    this.#stop();
    this.#explain(false);
  }

  #restart(): void {
    this.#stop();
    this.#timer = setTimeout(() => {
      this.#stop();
      this.host.player?.pause();
      this.#explain(true);
    }, idleMs);
  }

  #stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #explain(shown: boolean): void {
    this.host.element.classList.toggle("idle", shown);
    fill(this.element, shown && h("div", { class: "ql-toast" }, icon("pause"), h("p", {}, Words.idlePause)));
  }
}
