// Whether this screen shows the same run as the others: all say now and then which hash theirs has.

import type { FromClient } from "../../clients/room-client/frames";
import type { Mirror } from "../../clients/room-client/mirror";
import type { Agreement } from "../../clients/room-client/model";

/** Everybody compares at the same events: at some of each so many-th, and where the room stands. */
const stride = 4096;
/** Between two of them, in ms. */
const pause = 2000;
/** So many of the last comparisons are remembered. */
const chainMax = 64;

export interface Compared {
  readonly b: number;
  readonly ev: number;
  readonly x: string;
  readonly others?: string;
}

/**
 * The event to compare at, of those since the last look: that which most powers of two divide. So screens that look at other moments
 * than each other, while a run races, still come to the same ones.
 */
export function common(since: number, k: number): number {
  let n = Math.floor(k / stride);
  while ((n & (n - 1)) * stride > since) n &= n - 1;
  return n * stride;
}

export class Agreeing {
  now: Agreement = { hash: "", is: "same" };
  /** What was compared: this screen's hashes, and those that others had instead. */
  readonly chain: Compared[] = [];
  #last = "";
  #next = 0;
  /** Where the display was when it was compared last. */
  #since = 0;
  #differs: { readonly b: number; readonly ev: number; readonly others: string } | undefined;

  #later: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly send: (frame: FromClient) => boolean,
    private readonly changed: () => void,
    /** Has the display say again where it is. */
    private readonly look: () => void,
  ) {}

  /** The display stands at event k, or runs through it. */
  async at(mirror: Mirror, k: number, stands: boolean): Promise<void> {
    if (k < this.#since) this.#since = 0;
    const ev = stands ? k : common(this.#since, k), key = `${mirror.id} ${mirror.branch} ${mirror.acts.length} ${ev}`;
    if (!ev || key === this.#last) return;
    const wait = this.#next - performance.now();
    if (wait > 0) {
      clearTimeout(this.#later);
      this.#later = setTimeout(this.look, wait);
      return;
    }
    [this.#last, this.#next, this.#since] = [key, performance.now() + pause, k];
    const hash = await mirror.hashAt(ev), differs = this.#differs;
    if (differs && hash.b === differs.b && k >= differs.ev) await this.#judge(mirror, differs);
    this.now = { ...this.now, hash: hash.x };
    this.#note(hash);
    this.send({ m: "hash", ...hash });
    this.changed();
  }

  /** Others have something else. True: the run is to be computed anew. */
  differ(b: number, ev: number, others: string): boolean {
    const first = this.now.is === "same" || this.now.is === "healed";
    this.#differs = { b, ev, others };
    this.#last = "";
    this.now = { ...this.now, is: first ? "checking" : "apart" };
    this.changed();
    return first;
  }

  #note({ b, ev, x, others }: Compared): void {
    this.chain.push({ b, ev, x, ...(others ? { others } : {}) });
    if (this.chain.length > chainMax) this.chain.shift();
  }

  async #judge(mirror: Mirror, { b, ev, others }: { b: number; ev: number; others: string }): Promise<void> {
    if (mirror.branch !== mirror.named(b)) return;
    const { x } = await mirror.hashAt(ev);
    this.#differs = undefined;
    if (x !== others) this.#note({ b, ev, x, others });
    this.now = { hash: x, is: x === others ? "healed" : "apart" };
  }
}
