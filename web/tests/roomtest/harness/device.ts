// A participant's browser, without a DOM unless viewer.ts adds one. Each device has its own copy of the site's code, storage, sockets and WebAssembly
// engines, and talks to a real server. All run in one thread, so a test reads and calls their clients directly.
// runWithDevices in harness_test.go starts a script that uses them.

import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import type { RoomClient } from "../../../src/clients/room-client/room-client";
import type { Pass, Screen } from "../../../src/clients/room-client/model";
import { commonGlobals, InlineWorker, MemoryStorage } from "./globals";
import type * as Page from "./page";
import { Socket, type Network } from "./socket";

const [serverAddress = "", control = "", pageFile = "", ...scriptArgs] = process.argv.slice(2);
const pageCode = readFileSync(pageFile, "utf8");

/** The address of the server. */
export const server = serverAddress;

/** The arguments that the Go test passed. */
export const args: readonly string[] = scriptArgs;

/** Returns the text of one of the server's pages. */
export const pageText = async (path: string): Promise<string> => (await fetch(server + path)).text();

/** Kills the server with SIGKILL, and starts it again with the same address and data. */
export async function restartServer(): Promise<void> {
  const response = await fetch(control, { method: "POST" });
  if (!response.ok) throw new Error(await response.text());
}

export class Device {
  readonly network: Network = { online: true, drops: () => false, alters: (frame) => frame, onTraffic: () => undefined, requests: 0, connections: 0 };
  /** The engine failures that this device's clients have reported. */
  readonly failures: { readonly why: unknown; readonly retry: () => void }[] = [];
  readonly #storage = { localStorage: new MemoryStorage(), sessionStorage: new MemoryStorage() };
  #window = new EventTarget();
  #unloaded = new AbortController();
  #sleptMs = 0;
  readonly #sockets = new Set<Socket>();
  /** The code of the page that is loaded now. */
  page: typeof Page;

  /** moreGlobals: what its pages get besides, or instead of, the usual globals. */
  constructor(private readonly moreGlobals: object = {}) {
    this.page = this.#load();
  }

  /** Connects a client of a class from this.page, and waits until it has folded the log. */
  async enter<C extends RoomClient>(
    Client: new (...parameters: ConstructorParameters<typeof RoomClient>) => C,
    pass: Pass | Screen,
  ): Promise<C> {
    const client = new Client(pass, new this.page.Engine(), (why, retry) => this.failures.push({ why, retry }));
    const earlier = this.failures.length;
    await until("the client has folded the log", () => {
      const failure = this.failures[earlier];
      if (failure) throw failure.why;
      return client.current || client.state.ended;
    });
    return client;
  }

  setOnline(online: boolean): void {
    this.network.online = online;
    this.#window.dispatchEvent(new Event(online ? "online" : "offline"));
  }

  /** Breaks its connections, and refuses new ones until mend. Unlike with setOnline, the page is not told. */
  cut(): void {
    this.network.online = false;
    for (const socket of this.#sockets) socket.close();
  }

  mend(): void {
    this.network.online = true;
  }

  /** Moves the device's clock forward, as sleep does. No timer fires early. */
  sleep(ms: number): void {
    this.#sleptMs += ms;
  }

  /** Leaves the page, which disconnects its clients and stops its code, and loads another with the same storage. */
  reload(): void {
    this.#window.dispatchEvent(new Event("pagehide"));
    this.#unloaded.abort();
    this.#window = new EventTarget();
    this.#unloaded = new AbortController();
    this.page = this.#load();
  }

  /** A request that has left reaches the server, even if the device goes offline or leaves the page before the response. */
  async #fetch(path: string, init: RequestInit | undefined, unloaded: AbortSignal): Promise<Response> {
    const { network } = this;
    let response: Response | undefined;
    if (network.online && !unloaded.aborted) {
      network.requests++;
      const sent = fetch(new URL(path, server), init);
      network.onTraffic();
      response = await sent.catch(() => undefined);
      network.requests--;
      network.onTraffic();
    }
    if (unloaded.aborted) return new Promise(() => undefined);
    if (!response || !network.online) throw new TypeError("Failed to fetch");
    return response;
  }

  #load(): typeof Page {
    const { network } = this, sockets = this.#sockets, { signal } = this.#unloaded, address = new URL(server);
    const now = (): number => Date.now() + this.#sleptMs;
    return runInNewContext(`${pageCode}; page`, {
      ...commonGlobals(address, signal),
      fetch: (path: string, init?: RequestInit) => this.#fetch(path, init, signal),
      ...this.#storage,
      self: { origin: address.origin },
      document: Object.assign(new EventTarget(), { hidden: false, documentElement: { dataset: {} } }),
      addEventListener: this.#window.addEventListener.bind(this.#window),
      removeEventListener: this.#window.removeEventListener.bind(this.#window),
      requestAnimationFrame: (callback: () => void) => setTimeout(callback),
      Date: class extends Date {
        static override now = now;
      },
      WebSocket: class extends Socket {
        constructor(url: string, protocol: string) {
          super(url, protocol, network);
          sockets.add(this);
        }
      },
      Worker: class extends InlineWorker {
        constructor(path: string) {
          super(new URL(path, address));
          if (signal.aborted) this.terminate();
          signal.addEventListener("abort", () => this.terminate());
        }
      },
      ...this.moreGlobals,
    }, pageFile) as typeof Page;
  }
}

/** Waits until a condition is truthy, and throws after a minute. */
export async function until(what: string, holds: () => unknown): Promise<void> {
  const deadline = performance.now() + 60_000;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`timed out waiting until ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

/** Compares as JSON, because each device has its own Object and Array. */
export function expect(what: string, got: unknown, want: unknown): void {
  const gotText = JSON.stringify(got), wantText = JSON.stringify(want);
  if (gotText !== wantText) throw new Error(`${what}: got ${gotText}, want ${wantText}`);
}

/** Runs a script's test, and exits: the clients' timers would keep Node running. */
export async function run(test: () => Promise<void>, timeoutMs = 180_000): Promise<never> {
  setTimeout(() => {
    throw new Error("the test timed out, probably on a command that never settled");
  }, timeoutMs);
  await test();
  return process.exit(0);
}
