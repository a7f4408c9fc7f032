// A resumable download. If the connection stalls or breaks, it continues with the missing part.
// An exported site stores modules gzipped under their usual names, so that they are small on any host. They are inflated here.

import * as Say from "../../base/words/player";
import { receivePreload, type Fetched } from "./preload";

/** Download progress. */
export interface Coming {
  /** Bytes received and total bytes, both as compressed sizes. */
  readonly have: number;
  readonly of: number;
  /** The download has stalled. */
  readonly stands: boolean;
}

/** Seconds without data before reporting a stall, and before aborting the request to resume with a new one. */
const stallSeconds = 5;
const abortSeconds = 20;
/** The maximum backoff between attempts, in ms. */
const maxBackoffMs = 8000;

/** A permanent HTTP error, which is not retried. */
class PermanentError extends Error {}

/** Whether a request that failed with this status is worth retrying. */
const isTransient = (status: number): boolean => status >= 500 || status === 408 || status === 429;

export class Download {
  /** The file itself is gzipped, so it is on a static host. That ignores `?part=`, so every attempt starts at the beginning. */
  #gzipped = false;
  /** Bytes received so far, after decompression. */
  #received = 0;
  /** The total compressed size. */
  #compressedSize: number;
  /** Seconds without data. They are counted by a timer, so time spent asleep is excluded. */
  #idleSeconds = 0;

  /** size: the uncompressed size, or 0 to take it from the response. preload: the page's response, used for the first attempt. */
  constructor(private readonly url: string, private size: number, private preload?: MessagePort) {
    this.#compressedSize = size;
  }

  get coming(): Coming {
    return { have: Math.floor((this.#received / (this.size || Infinity)) * this.#compressedSize), of: this.#compressedSize, stands: this.#idleSeconds >= stallSeconds };
  }

  /** The whole file as a single stream. */
  get body(): ReadableStream<Uint8Array> {
    const chunks = this.#chunks();
    return new ReadableStream({
      // Ignore backpressure, which would cost a busy device one event loop turn per chunk.
      async start(to) {
        for await (const chunk of chunks) to.enqueue(chunk);
        to.close();
      },
    });
  }

  async *#chunks(): AsyncGenerator<Uint8Array, void> {
    for (let tries = 0; !this.size || this.#received < this.size; ) {
      const had = this.#received;
      try {
        yield* this.#request(this.#gzipped ? 0 : Math.floor(had / __PART_SIZE__));
      } catch (e) {
        if (e instanceof PermanentError) throw e;
      }
      tries = this.#received > had ? 0 : tries + 1;
      if (tries) await new Promise((go) => setTimeout(go, Math.min(250 * 2 ** tries, maxBackoffMs)));
    }
  }

  /** Yields the new bytes of one response. Part 0 requests the whole file; later parts are used to resume. */
  async *#request(part: number): AsyncGenerator<Uint8Array, void> {
    const controller = new AbortController(), watchdog = setInterval(() => ++this.#idleSeconds % abortSeconds || controller.abort(), 1000);
    try {
      const { ok, status, headers, body } = await this.#fetch(part, controller.signal);
      if (!ok && !isTransient(status)) throw new PermanentError(Say.answered(this.url, status));
      if (!ok || !body) return;
      this.size ||= Number(headers.get("Quorumlab-Size"));
      if (!part) this.#compressedSize = Number(headers.get("Content-Length")) || this.size;
      const reader = (part ? body : await this.#inflated(body)).getReader();
      for (let at = part * __PART_SIZE__, chunk = await reader.read(); chunk.value; chunk = await reader.read()) {
        const fresh = chunk.value.subarray(Math.max(0, this.#received - at));
        at += chunk.value.length;
        this.#received += fresh.length;
        this.#idleSeconds = 0;
        if (fresh.length) yield fresh;
      }
      if (this.#gzipped) this.size = this.#received; // inflating a truncated file would have thrown
    } finally {
      clearInterval(watchdog);
      controller.abort();
    }
  }

  #fetch(part: number, signal: AbortSignal): Promise<Fetched> {
    const { preload } = this;
    this.preload = undefined;
    return preload ? receivePreload(preload, signal) : fetch(part ? `${this.url}?part=${part}` : this.url, { signal });
  }

  /** Inflates a whole file if it starts like gzip. A module starts with 0. */
  async #inflated(body: ReadableStream<Uint8Array<ArrayBuffer>>): Promise<ReadableStream<Uint8Array>> {
    const [start, whole] = body.tee(), reader = start.getReader(), { value } = await reader.read();
    reader.cancel().catch(() => undefined); // an error also reaches the other branch
    this.#gzipped ||= value?.[0] === 0x1f;
    return this.#gzipped ? whole.pipeThrough(new DecompressionStream("gzip")) : whole;
  }
}
