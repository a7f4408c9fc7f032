// What a browser gives a page and its workers, as far as the room client and the engines need it.

import { runInNewContext } from "node:vm";

/** The globals that pages and workers share. URLs are relative to address. */
export function commonGlobals(address: URL, online: () => boolean): object {
  return {
    AbortController, Headers, ReadableStream, Response, TextDecoder, TextEncoder, URL, Uint8Array, WebAssembly,
    clearInterval, clearTimeout, console, crypto, performance, queueMicrotask, setInterval, setTimeout,
    location: address,
    navigator: { userAgent: "Node" },
    fetch: (path: string, init?: RequestInit) =>
      online() ? fetch(new URL(path, address), init) : Promise.reject(new TypeError("offline")),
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
  #terminated = false;

  constructor(address: URL) {
    super();
    this.#started = this.#start(address);
  }

  async #start(address: URL): Promise<void> {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`${address.href}: status ${response.status}`);
    runInNewContext(await response.text(), {
      ...commonGlobals(address, () => true),
      addEventListener: this.#inside.addEventListener.bind(this.#inside),
      postMessage: (data: unknown) => setTimeout(() => this.#terminated || this.dispatchEvent(message(data))),
    }, address.href);
  }

  postMessage(data: unknown): void {
    void this.#started.then(() => this.#inside.dispatchEvent(message(data)));
  }

  terminate(): void {
    this.#terminated = true;
  }
}
