// The moment, on the log's clock, that a display shows. It lags a little behind what the server last said, by as much as frames
// from there come late now and then: so what others do arrives before the display is there, and nothing has to be taken back.
// Times are µs; local ones are of any clock that only goes on.

/** How many frames are looked back on: half a minute of ticks. */
const frames = 256;
const lagMin = 120_000;
const lagMax = 400_000;
/** Ticks come so often: what is between two of them no frame has told. */
const tick = 110_000;
/** The lag grows by so much a frame at most, so that a display slows down rather than stands. */
const growth = 20_000;
/** A display that stands for longer says so. */
const patience = 250_000;

export class Clock {
  /** What the way of each frame took, but for what the clocks differ by. */
  readonly #ways: number[] = [];
  #next = 0;
  #least = 0;
  #horizon = 0;
  #lag = lagMin;
  #shown = 0;
  #stood: number | undefined;

  /** A frame has said that the log is complete up to h. */
  heard(local: number, h: number): void {
    // A server's clock that goes back has nothing to do with what frames said before.
    if (h < this.#horizon) this.reset();
    this.#horizon = h;
    this.#ways[this.#next] = local - h;
    this.#next = (this.#next + 1) % frames;
    const sorted = Float64Array.from(this.#ways).sort(), least = sorted[0] ?? 0, late = sorted[Math.floor((sorted.length - 1) * 0.98)] ?? 0;
    this.#least = least;
    const wanted = Math.min(Math.max(late - least + tick, lagMin), lagMax);
    this.#lag = wanted > this.#lag ? Math.min(wanted, this.#lag + growth) : Math.max(wanted, this.#lag * 0.99);
  }

  /** Forgets what it has heard: another connection, another way. */
  reset(): void {
    this.#ways.length = this.#next = this.#horizon = this.#shown = 0;
    this.#stood = undefined;
  }

  /** The log is complete up to here. */
  get horizon(): number {
    return this.#horizon;
  }

  /** The moment to be shown; it never passes the horizon, and never goes back. */
  at(local: number): number {
    const wanted = local - this.#least - this.#lag, at = Math.max(this.#shown, Math.min(wanted, this.#horizon));
    this.#stood = wanted > this.#horizon ? (this.#stood ?? local) : undefined;
    return (this.#shown = at);
  }

  /** Whether the display has stood for so long that a reader wonders. It matters only while the room runs. */
  waits(local: number): boolean {
    return this.#stood !== undefined && local - this.#stood > patience;
  }
}
