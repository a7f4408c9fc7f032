// What a browser gives a page and its workers, as far as the room client and the engines need it.

import { runInNewContext } from "node:vm";
import { cachedFetch, cachingWebAssembly } from "./engine-cache";

/** The globals that pages and workers share. Their timers stop when `closed` is aborted. */
export function commonGlobals(address: URL, closed: AbortSignal): object {
  return {
    AbortController, Headers, ReadableStream, Response, TextDecoder, TextEncoder, URL, URLSearchParams, Uint8Array, WebAssembly,
    clearInterval, clearTimeout, console, crypto, performance, queueMicrotask,
    location: address,
    navigator: { userAgent: "Node" },
    setTimeout: (callback: () => void, ms?: number) => setTimeout(() => closed.aborted || callback(), ms),
    setInterval: (callback: () => void, ms?: number) => {
      const timer = setInterval(() => (closed.aborted ? clearInterval(timer) : callback()), ms);
      return timer;
    },
  };
}

/** As in a browser, the items are the object's own properties. */
export class MemoryStorage {
  getItem(key: string): string | null {
    return Object.hasOwn(this, key) ? String(Reflect.get(this, key)) : null;
  }

  setItem(key: string, value: string): void {
    Reflect.set(this, key, value);
  }

  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

const message = (data: unknown): Event => Object.assign(new Event("message"), { data });

/** Runs a worker's script in this thread, with globals of its own. It downloads even while offline, as if from a cache. */
export class InlineWorker extends EventTarget {
  readonly #inside = new EventTarget();
  readonly #started: Promise<void>;
  readonly #terminated = new AbortController();

  constructor(address: URL) {
    super();
    this.#started = this.#start(address);
  }

  async #start(address: URL): Promise<void> {
    const response = await cachedFetch(address);
    if (!response.ok) throw new Error(`${address.href}: status ${response.status}`);
    const { signal } = this.#terminated;
    runInNewContext(await response.text(), {
      ...commonGlobals(address, signal),
      WebAssembly: cachingWebAssembly,
      fetch: (path: string) => cachedFetch(new URL(path, address)),
      addEventListener: this.#inside.addEventListener.bind(this.#inside),
      postMessage: (data: unknown) => setTimeout(() => signal.aborted || this.dispatchEvent(message(data))),
    }, address.href);
  }

  postMessage(data: unknown): void {
    void this.#started.then(() => this.#inside.dispatchEvent(message(data)));
  }

  terminate(): void {
    this.#terminated.abort();
  }
}
