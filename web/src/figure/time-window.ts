// The visible time window. It follows the playhead unless the user has moved it.

import type { Move } from "../model/view/view";
import type { Player } from "../model/playback/player";

/** The shortest window, in µs. */
const minLength = 2000;
const secondsScaleLength = 2_000_000;

export class TimeWindow {
  /** The window's start and length, in µs. Both are 0 before the first render. */
  from = 0;
  length = 0;
  #narrow = false;
  #zoomed = false;
  /** The playhead's time when the user last moved the window. */
  #movedAt: number | undefined;

  constructor(
    /** The length that the author set for wide screens, in µs. By default it depends on the message latency. */
    private readonly authorLength: number | undefined,
  ) {}

  /** Resets the window for a new run. */
  reset(): void {
    [this.from, this.#zoomed, this.length] = [0, false, 0];
  }

  /** Sets the window, as if the user had zoomed to it. */
  set(from: number, length: number): void {
    [this.from, this.#zoomed, this.length] = [from, true, Math.max(minLength, length)];
  }

  /** Switches between the narrow and wide layouts. A zoom set by the user is kept. */
  turn(narrow: boolean): void {
    this.#narrow = narrow;
    if (!this.#zoomed) this.length = 0;
  }

  /** Scrolls the window when the playhead nears an edge. */
  follow(player: Player, how: Move): void {
    if (!this.length) this.length = this.#defaultLength(player);
    const { t } = player, at = (t - this.from) / this.length;
    // A window that the user has moved stays put until the playhead moves.
    if (this.#movedAt !== t) this.#movedAt = undefined;
    if (this.#movedAt !== undefined) {
      // Leave it where it is.
    } else if (player.playing || how === "film") {
      if (at > 0.6) this.from = t - 0.6 * this.length;
      else if (at < 0.1) this.from = t - 0.1 * this.length;
    } else if (at < 0.05 || at > 0.95) {
      this.from = t - 0.6 * this.length;
    }
    this.from = Math.max(0, this.from);
    // Compute ahead by up to one window, so that the cached drawing data stays valid for a while.
    const to = this.from + this.length;
    if (player.session.now < to) player.session.computeTo(to + Math.min(this.length, this.#defaultLength(player)));
  }

  /** Scales the length by factor, keeping the time anchor in place. */
  zoom(player: Player, factor: number, anchor = player.t): void {
    const at = Math.min(1, Math.max(0, (anchor - this.from) / this.length));
    // Don't zoom out much beyond the end of the run.
    const longest = Math.max(64 * player.session.run.usualFlight, 1.3 * Math.max(player.session.wanted, player.t));
    this.length = Math.min(Math.max(this.length * factor, minLength), longest);
    this.from = Math.max(0, anchor - at * this.length);
    this.#zoomed = true;
    this.#movedAt = player.t;
  }

  /** Moves the window by this many µs. Without an argument, it follows the playhead again. */
  pan(player: Player, by?: number): void {
    this.#movedAt = by === undefined ? undefined : player.t;
    // Keep some of the computed run in view.
    if (by !== undefined) this.from = Math.min(Math.max(0, this.from + by), Math.max(player.session.now, player.t) - 0.2 * this.length);
  }

  // A narrow screen shows a shorter window at about the same scale.
  #defaultLength({ session }: Player): number {
    return Math.max(minLength, this.authorLength ? this.authorLength * (this.#narrow ? 0.6 : 1) : Math.max(session.run.usualFlight * (this.#narrow ? 9 : 16), session.decl.minutes ? 20 * secondsScaleLength : session.decl.seconds ? secondsScaleLength : 0));
  }
}
