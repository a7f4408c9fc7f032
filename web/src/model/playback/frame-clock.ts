// A figure's animation frames. The playhead and the renderer share them, so that capped playback leaves the frames in between idle.

/** Capped playback gets 30 frames a second. The 1.3 ms of slack allow for rounded timestamps. */
const cappedIntervalMs = 32;
/** How long after a frame the next one is requested, in ms. Even an empty animation frame costs CPU time, so a timer covers the wait. */
const idleMs = 24;

export class FrameClock {
  readonly #callbacks = new Set<FrameRequestCallback>();
  #frameRequest = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether a waiting callback needs the very next frame. */
  #urgent = false;
  #lastFrame = -Infinity;

  /** capped: whether requests that aren't urgent are limited to 30 frames a second. */
  constructor(private readonly capped = false) {}

  /** Calls back once, however often it is requested. An urgent request gets the next animation frame, and takes the others along. */
  request(callback: FrameRequestCallback, urgent: boolean): void {
    this.#callbacks.add(callback);
    this.#urgent ||= urgent || !this.capped;
    const wait = this.#urgent ? 0 : this.#lastFrame + idleMs - performance.now();
    if (wait <= 0) this.#requestFrame();
    else if (!this.#frameRequest) this.#timer ??= setTimeout(() => this.#requestFrame(), Math.min(wait, idleMs));
  }

  cancel(callback: FrameRequestCallback): void {
    this.#callbacks.delete(callback);
  }

  #requestFrame(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#frameRequest ||= requestAnimationFrame((now) => this.#onFrame(now));
  }

  #onFrame(now: number): void {
    this.#frameRequest = 0;
    if (!this.#urgent && now - this.#lastFrame < cappedIntervalMs) return this.#requestFrame();
    this.#urgent = false;
    this.#lastFrame = now;
    // What a callback requests waits for another frame, and its failure doesn't stop the others.
    for (const callback of Array.from(this.#callbacks)) {
      try {
        if (this.#callbacks.delete(callback)) callback(now);
      } catch (e) {
        queueMicrotask(() => {
          throw e;
        });
      }
    }
  }
}
