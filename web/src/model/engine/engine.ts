// The page's client for the engine worker. Each request returns a promise. Responses arrive in request order, so a session can apply them
// as they come.

import type { Refusal } from "../../base/bridge/schema";
import type { EngineRequest, EngineResponse, ModuleName } from "../../base/bridge/ask";
import { crossOrigin } from "../../base/dom/site";
import { Words } from "../../base/words/player";
import type { Coming } from "./download";
import { Barred, Dead, Refused, Unreachable } from "./failures";
import type { Broken, FromWorker, ToWorker } from "./messages";
import { takePreload } from "./preload";

/** Seconds without a response before the reader is told about the wait. */
const slowSeconds = 3;
/** Seconds without a response before a worker that runs a user's program is terminated. */
const watchdogSeconds = 20;

interface Pending {
  readonly module: ModuleName;
  resolve(answer: unknown): void;
  reject(why: Error): void;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export class Engine {
  /** The engine's build, if it differs from the page's. */
  declare build?: string;
  /** The URL of the worker's script. */
  #workerUrl = __WORKER_URL__;
  #worker: WorkerHandle | undefined;
  #aside: Engine | undefined;
  #isAside = false;
  #lastId = 0;
  readonly #pending = new Map<number, Pending>();
  #waitTimer: ReturnType<typeof setInterval> | undefined;
  /** The progress of a slow module download. */
  coming: Coming | undefined;
  /** Seconds since the last message while a request is pending. A timer counts them, so sleep and clock changes add nothing. */
  silent = 0;

  /** late: called repeatedly during a slow download or a long wait. */
  constructor(private readonly late: (engine: Engine) => void = () => undefined) {}

  /** Whether this browser can run engines at all. */
  static get possible(): boolean {
    return crossOrigin || (typeof WebAssembly === "object" && typeof Worker === "function");
  }

  /** A second worker, for requests that need no session. A worker answers in order, and a download there doesn't hold up any run. */
  get aside(): Engine {
    this.#aside ??= new Engine();
    this.#aside.#isAside = true;
    return this.#aside;
  }

  /** Sends a request and returns the parsed response. */
  ask<R extends EngineRequest>(module: ModuleName, request: R): Promise<EngineResponse<R>> {
    if (module === "config" && !this.#isAside) return this.aside.ask(module, request);
    const id = ++this.#lastId;
    const bytes = encoder.encode(request);
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { module, resolve: resolve as (answer: unknown) => void, reject });
      // The worker of another build needs that build's module.
      const preload = this.#workerUrl === __WORKER_URL__ ? takePreload(module) : undefined;
      const message: ToWorker = { id, module, request: bytes, preload };
      this.#start().postMessage(message, preload ? [bytes.buffer, preload] : [bytes.buffer]);
      this.#updateWaitTimer();
    });
  }

  /** Terminates the worker, losing all its sessions. The next request starts a new one, from the script at address. */
  restart(address = this.#workerUrl): void {
    this.#workerUrl = address;
    this.#terminate(new Dead(Words.startedAgain));
  }

  #start(): WorkerHandle {
    return (this.#worker ??= (crossOrigin ? startWorkerInFrame : startWorker)((m) => this.#onMessage(m), (why) => this.#terminate(new Unreachable(why)), this.#workerUrl));
  }

  /** Whether any request is pending. */
  get asked(): boolean {
    return this.#pending.size > 0;
  }

  #onMessage(message: FromWorker): void {
    this.silent = 0;
    this.coming = "coming" in message ? message.coming : undefined;
    if ("coming" in message) return this.late(this);
    const pending = this.#pending.get(message.id);
    this.#pending.delete(message.id);
    this.#updateWaitTimer();
    if (!pending) return;
    if ("dead" in message) {
      pending.reject(new Dead(message.dead));
    } else if ("failed" in message) {
      pending.reject(new (message.barred ? Barred : Unreachable)(message.failed));
    } else {
      const began = performance.now(), answer = JSON.parse(decoder.decode(message.answer)) as { error?: Refusal; took?: number };
      if (message.took !== undefined) answer.took = message.took + performance.now() - began;
      if (answer.error) pending.reject(new Refused(answer.error));
      else pending.resolve(answer);
    }
  }

  // Our own engines deliberately have no timeout, since a network or a CPU can be arbitrarily slow.
  #onSilence(): void {
    const [oldest] = this.#pending.values();
    if (++this.silent >= watchdogSeconds && oldest?.module === "script") this.#terminate(new Dead(Words.programHung));
    else if (this.silent >= slowSeconds) this.late(this);
  }

  #updateWaitTimer(): void {
    if (this.asked) {
      this.#waitTimer ??= setInterval(() => this.#onSilence(), 1000);
    } else {
      clearInterval(this.#waitTimer);
      this.#waitTimer = undefined;
      this.silent = 0;
    }
  }

  #terminate(why: Error): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    if (this.#aside) this.#aside.#terminate(why);
    const pending = [...this.#pending.values()];
    this.#pending.clear();
    this.#updateWaitTimer();
    this.coming = undefined;
    for (const w of pending) w.reject(why);
  }
}

/** A worker, or a proxy for one. */
interface WorkerHandle {
  postMessage(message: ToWorker, transfer: Transferable[]): void;
  terminate(): void;
}

type StartWorker = (onMessage: (message: FromWorker) => void, failed: (why: string) => void, address: string) => WorkerHandle;

const startWorker: StartWorker = (onMessage, failed, address) => {
  const worker = new Worker(address, { name: "quorumlab" });
  worker.addEventListener("message", (e: MessageEvent<FromWorker>) => onMessage(e.data));
  worker.addEventListener("error", (e) => {
    e.preventDefault();
    failed(e.message || Words.noWorker);
  });
  return worker;
};

// A page can't start a cross-origin worker, so on other sites the worker runs in an iframe from this site.
const startWorkerInFrame: StartWorker = (onMessage, failed) => {
  const { port1, port2 } = new MessageChannel(), frame = import("./other-site");
  port1.onmessage = ({ data }: MessageEvent<FromWorker | Broken>) => ("broken" in data ? failed(data.broken) : onMessage(data));
  frame.then((e) => e.employ(port2)).catch((e: unknown) => failed((e as Error).message));
  return {
    postMessage: (message, transfer) => port1.postMessage(message, transfer),
    terminate: () => {
      port1.close();
      void frame.then((e) => e.close());
    },
  };
};
