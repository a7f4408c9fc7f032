// Defines settled() in a page under test. It wraps the browser's functions before the page's scripts run, so the product has no part in it.

import type { FromClient, FromServer } from "../../../src/clients/room-client/frames";

declare global {
  interface Window {
    /**
     * Resolves after an animation frame in which the page had no work outstanding and began none, or rejects with a list of that work.
     * barrier: first make a round trip to the room's server, so that what others have done so far arrives.
     */
    settled(patienceMs: number, barrier?: boolean): Promise<void>;
  }
}

/** Timers up to this long are debounces and yields. Longer ones are timeouts, retries and reading time. */
const shortTimerMs = 250;
/** The server drops a client that sends more than 50 frames a second. */
const echoIntervalMs = 40;
const pollMs = 5;

interface Work {
  readonly what: string;
  /** Whether playback is a constant source of such work. */
  readonly recurs: boolean;
}

const outstanding = new Set<Work>();
/** Counts all that has begun or arrived, including what was over before anybody looked. */
let activity = 0;

/** Registers work, and returns the function that ends it. */
function begin(what: string, recurs = false): () => void {
  const work = { what, recurs };
  activity++;
  outstanding.add(work);
  return () => {
    if (outstanding.delete(work)) activity++;
  };
}

/** Work that is known by a key. */
class Pending<Key> {
  readonly #ends = new Map<Key, () => void>();

  begin(key: Key, what: string, recurs = false): void {
    this.end(key);
    this.#ends.set(key, begin(what, recurs));
  }

  end(key: Key): void {
    this.#ends.get(key)?.();
    this.#ends.delete(key);
  }

  endAll(): void {
    for (const key of this.#ends.keys()) this.end(key);
  }
}

type Method<Self> = (this: Self, ...args: unknown[]) => unknown;

/** Replaces a method. The wrapper gets the receiver, the arguments, and a function that calls the original with them. */
function wrap<Self extends object>(owner: Self, name: string, wrapper: (self: Self, args: unknown[], call: () => unknown) => unknown): void {
  const methods = owner as Record<string, Method<Self>>, original = methods[name] as Method<Self>;
  methods[name] = function (...args) {
    return wrapper(this, args, () => original.apply(this, args));
  };
}

function trackCallbacks(request: string, cancel: string, describe: (ms: number) => string | undefined): void {
  const pending = new Pending<unknown>();
  wrap(window, request, (_, args, call) => {
    const [callback, ms] = args, what = describe(Number(ms ?? 0));
    if (!what || typeof callback !== "function") return call();
    args[0] = (...given: unknown[]): void => {
      pending.end(id);
      callback(...given);
    };
    const id = call();
    pending.begin(id, what, true);
    return id;
  });
  wrap(window, cancel, (_, [id], call) => {
    pending.end(id);
    return call();
  });
}

function trackFetches(): void {
  const track = <Self extends object>(owner: Self, name: string, describe: (self: Self, first: unknown) => string): void =>
    wrap(owner, name, (self, [first], call) => (call() as Promise<unknown>).finally(begin(describe(self, first))));
  track(window, "fetch", (_, address) => `a fetch of ${String(address)}`);
  for (const name of ["text", "json", "blob", "arrayBuffer"]) track(Response.prototype, name, ({ url }) => `the body of ${url}`);
  for (const name of ["text", "arrayBuffer"]) track(Blob.prototype, name, () => "a read of a file");
  track(ReadableStreamDefaultReader.prototype, "read", () => "a read of a stream");
}

/** Returns the first line of a request to an engine, a pool's worker or the search's worker; undefined for other messages. */
function requestIn(message: unknown, to: EventTarget): string | undefined {
  const request = to instanceof Worker && typeof message === "string" ? message : (message as { request?: unknown } | null)?.request;
  const text = request instanceof Uint8Array ? new TextDecoder().decode(request.subarray(0, 80)) : request;
  return typeof text === "string" ? text.slice(0, 80).split("\n")[0] : undefined;
}

/** The workers that try faults on a design. That goes on for minutes after each edit, and no reader waits for it. */
const sweepers = new WeakSet<EventTarget>();

/** Registers a request as work, unless it is part of such a sweep. Returns the function to call at its response. */
function beginRequest(request: string, channel: EventTarget): () => void {
  if (request.startsWith("breaks")) sweepers.add(channel);
  else if (request !== "verdict") sweepers.delete(channel);
  return sweepers.has(channel) ? () => undefined : begin(`the engine request "${request}"`, true);
}

/** Tracks the requests to workers, or to the ports that lead to the engine's frame on other sites. Each gets one response. */
function trackRequests(channels: EventTarget, close: string): void {
  const queues = new WeakMap<EventTarget, (() => void)[]>();
  const endAll = (channel: EventTarget): void => queues.get(channel)?.splice(0).forEach((end) => end());
  const listen = (channel: EventTarget): (() => void)[] => {
    const queue: (() => void)[] = [];
    queues.set(channel, queue);
    channel.addEventListener("error", () => endAll(channel));
    channel.addEventListener("message", (e) => {
      const { data } = e as MessageEvent<object>, isProgress = "coming" in data || "module" in data;
      if (!isProgress) queue.shift()?.();
    });
    return queue;
  };
  wrap(channels, "postMessage", (channel, [message], call) => {
    const request = requestIn(message, channel); // before its buffer is transferred
    call();
    if (request !== undefined) (queues.get(channel) ?? listen(channel)).push(beginRequest(request, channel));
  });
  wrap(channels, close, (channel, _, call) => {
    endAll(channel);
    return call();
  });
}

const sockets = new Set<RoomSocket>();
/** The browser's own method. Tests replace it to drop or change the page's frames. */
const send = Reflect.get(WebSocket.prototype, "send");

/** A connection to a room, which knows what the server still owes it. */
class RoomSocket extends WebSocket {
  readonly #pending = new Pending<string>();
  #welcome: { readonly p?: number; readonly n?: number } | undefined;
  /** How many of the echoes in flight are barriers. The page must not hear those. */
  #barriers = 0;
  #barrierAt = 0;

  constructor(...args: ConstructorParameters<typeof WebSocket>) {
    super(...args);
    sockets.add(this);
    this.#pending.begin("welcome", "the room's welcome");
    this.addEventListener("message", (e: MessageEvent<string>) => this.#hear(JSON.parse(e.data) as FromServer, e));
    this.addEventListener("close", () => this.#forget());
  }

  override close(code?: number, reason?: string): void {
    this.#forget();
    super.close(code, reason);
  }

  sent(frame: FromClient): void {
    if (!sockets.has(this)) return;
    if (frame.m === "do") this.#pending.begin(`do ${frame.k}`, `the room's acknowledgement of "${frame.is}"`, frame.is === "pace");
    if (frame.m === "vote") this.#pending.begin(`vote ${frame.q}`, "the room's acknowledgement of a vote");
    if (frame.m === "try") this.#pending.begin(`try ${frame.c}`, "the room's acknowledgement of an attempt");
  }

  /** The server answers an echo after all that it has queued for this connection. */
  async barrier(): Promise<void> {
    await sleep(Math.max(0, this.#barrierAt + echoIntervalMs - now()));
    if (!this.#welcome || this.readyState !== WebSocket.OPEN) return;
    this.#barrierAt = now();
    this.#barriers++;
    this.#pending.begin("echo", "the room's echo");
    send.call(this, JSON.stringify({ m: "echo" } satisfies FromClient));
  }

  #hear(frame: FromServer, event: Event): void {
    switch (frame.m) {
      case "echo":
        if (!this.#barriers) return;
        event.stopImmediatePropagation();
        if (--this.#barriers === 0) this.#pending.end("echo");
        return;
      case "welcome":
        this.#welcome = frame;
        this.#pending.end("welcome");
        break;
      case "log":
        for (const { by, k } of frame.e ?? []) if (by === this.#welcome?.p) this.#pending.end(`do ${k}`);
        break;
      case "no":
      case "ok":
        if ("k" in frame) this.#pending.end(`do ${frame.k}`);
        this.#pending.end(`vote ${frame.q}`);
        this.#pending.end(`try ${frame.c}`);
        break;
    }
    activity++;
  }

  #forget(): void {
    sockets.delete(this);
    this.#pending.endAll();
  }
}

function trackRooms(): void {
  wrap(WebSocket.prototype, "send", (socket, [text], call) => {
    call();
    if (socket instanceof RoomSocket) socket.sent(JSON.parse(String(text)) as FromClient);
  });
  window.WebSocket = RoomSocket;
}

/** What is read of a <quorum-lab>. */
interface Lab extends Element {
  readonly figure?: { readonly element: HTMLElement; readonly player?: { readonly playing: boolean } };
  readonly room?: { readonly line: { readonly is: string }; readonly state: { readonly running: boolean } };
}

const labs = (): Lab[] => [...document.querySelectorAll("quorum-lab")];
const plays = ({ figure, room }: Lab): boolean => Boolean(figure?.player?.playing || room?.state.running);

/** Describes what is outstanding but has no beginning to wrap. */
function unfinishedStates(): string[] {
  const states: string[] = [];
  if (document.readyState === "loading") states.push("the rest of the document");
  if (document.fonts.status === "loading") states.push("a font");
  for (const lab of labs()) {
    if (plays(lab)) continue;
    const { k, frame } = lab.figure?.element.dataset ?? {};
    if (lab.room?.line.is === "catching") states.push("a room that is catching up");
    if (k !== frame) states.push(`the picture of event ${k}`);
  }
  return states;
}

const later = window.setTimeout.bind(window), now = Date.now;
const sleep = (ms: number): Promise<unknown> => new Promise((resume) => later(resume, ms));

/** requestFrame: the browser's own requestAnimationFrame. */
export function install(requestFrame: typeof requestAnimationFrame): void {
  trackCallbacks("requestAnimationFrame", "cancelAnimationFrame", () => "an animation frame");
  trackCallbacks("setTimeout", "clearTimeout", (ms) => (ms <= shortTimerMs ? `a timer of ${Math.round(ms)} ms` : undefined));
  trackFetches();
  trackRequests(Worker.prototype, "terminate");
  trackRequests(MessagePort.prototype, "close");
  trackRooms();
  addEventListener("scroll", () => activity++, { capture: true, passive: true });

  // Observers and media queries report during a frame or right after it. A page that isn't displayed gets no frames.
  const nextFrame = async (): Promise<void> => {
    if (!document.hidden && innerWidth > 0) await new Promise(requestFrame);
    await sleep(0);
  };

  window.settled = async (patienceMs, barrier = false) => {
    if (barrier) await Promise.all([...sockets].map((socket) => socket.barrier()));
    const deadline = now() + patienceMs;
    // Playback never runs out of work, so of its kinds of work only what was there at first is waited for.
    const atFirst = new Set(outstanding);
    const remaining = (): string[] => {
      const playing = labs().some(plays), awaited = [...outstanding].filter((work) => !(playing && work.recurs) || atFirst.has(work));
      return [...awaited.map(({ what }) => what), ...unfinishedStates()];
    };
    let last: string[] = [];
    while (now() < deadline) {
      const work = remaining(), before = activity;
      if (work.length > 0) {
        last = work;
        await sleep(pollMs);
        continue;
      }
      await nextFrame();
      const wasQuiet = activity === before || labs().some(plays);
      if (wasQuiet && remaining().length === 0) return;
    }
    throw new Error(`the page has not settled; it is waiting for ${[...new Set(last)].join(", ") || "a pause in its activity"}`);
  };
}
