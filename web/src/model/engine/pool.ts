// The pool of workers that run simulations in bulk. It is loaded on demand, and all scripts on a page share it. It leaves one core for the
// page, and terminates idle workers because WebAssembly memory never shrinks.

import type { Failure } from "../../base/bridge/schema";
import type { Ask, PoolRequests, RequestIn, ResponseIn } from "../../base/bridge/ask";
import type { Coming } from "./download";
import { Hung, Refused } from "./failures";
import { familyModuleOf } from "./families";
import { scripted, systemModuleOf, systemRaft } from "./program";
import { poolSize } from "./pool-size";
import type { FromPooled, PoolKind, ToPooled } from "./pool-messages";
import { Words } from "../../base/words/watchdog";

const idleMs = 60_000;
/** Seconds that a request about a user's program may go unanswered. The workers limit their requests to a few seconds. */
const watchdogSeconds = 30;

interface Job {
  readonly request: string;
  /** Replaces the pool's own limit on the time to respond. */
  readonly seconds?: number | undefined;
  readonly timed?: ((ms: number) => void) | undefined;
  resolve(answer: unknown): void;
  reject(why: unknown): void;
  worker?: Worker;
}

/** A worker reserved for one caller. It keeps its state between requests, and serves them in order. */
export interface ReservedWorker {
  readonly ask: Ask<PoolRequests>;
  /** Terminates the worker. Pending requests are rejected. */
  end(): void;
}

/** A worker was terminated before it responded. */
export class Ended extends Error {}

class Pool {
  /** The number of workers, which is how many requests callers should keep in flight. */
  readonly size = poolSize();
  /** The module's download progress. */
  coming: Coming | undefined;
  #module: WebAssembly.Module | undefined;
  readonly #workers = new Map<Worker, Job | undefined>();
  readonly #queue: Job[] = [];
  /** Reserved workers, which don't take jobs from the queue. */
  readonly #reserved = new Set<Worker>();
  #idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly kind: PoolKind) {}

  /**
   * Queues a request. Aborting one that is in progress terminates its worker, which is replaced on demand.
   * timed: gets the time that the worker has spent on it, before the response.
   */
  ask<R extends RequestIn<PoolRequests>>(request: R, signal?: AbortSignal, timed?: (ms: number) => void): Promise<ResponseIn<PoolRequests, R>> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const job: Job = { request, timed, resolve: resolve as (answer: unknown) => void, reject };
      signal?.addEventListener("abort", () => this.#cancel(job, signal.reason));
      this.#queue.push(job);
      this.#dispatch();
    });
  }

  /** Starts a worker reserved for the caller. A request that takes more than that many seconds is rejected with Hung. */
  keep(seconds?: number): ReservedWorker {
    const worker = this.#spawn();
    this.#reserved.add(worker);
    let last: Promise<unknown> = Promise.resolve();
    return {
      ask: <T>(request: string) => {
        const answer = last.catch(() => undefined).then(() => new Promise<T>((resolve, reject) => {
          if (this.#workers.has(worker)) this.#assign(worker, { request, seconds, resolve: resolve as (answer: unknown) => void, reject });
          else reject(new Ended());
        }));
        return (last = answer) as Promise<T>;
      },
      end: () => {
        const job = this.#workers.get(worker);
        this.#terminate(worker);
        job?.reject(new Ended());
      },
    };
  }

  /** Assigns queued jobs to idle workers. */
  #dispatch(): void {
    clearTimeout(this.#idleTimer);
    const free = [...this.#workers].filter(([worker]) => !this.#reserved.has(worker));
    for (const [worker, job] of free) if (!job) this.#assign(worker);
    // Start only one worker until the module is compiled, or the others would download it too.
    for (let n = free.length; this.#queue.length && n < (this.#module ? this.size : 1); n++) this.#assign(this.#spawn());
    if (free.every(([, job]) => !job)) this.#idleTimer = setTimeout(() => free.forEach(([w]) => this.#terminate(w)), idleMs);
  }

  #assign(worker: Worker, job = this.#queue.shift()): void {
    if (!job) return;
    job.worker = worker;
    this.#workers.set(worker, job);
    worker.postMessage({ request: job.request } satisfies ToPooled);
    if (job.seconds || this.kind === scripted) this.#watch(worker, job);
  }

  /** Fails a job that takes too long. A timer counts the seconds, so sleep adds nothing, and neither does the module's download. */
  #watch(worker: Worker, job: Job): void {
    let seconds = 0;
    const timer = setInterval(() => {
      if (this.#workers.get(worker) !== job) clearInterval(timer);
      else if (this.#module && ++seconds >= (job.seconds ?? watchdogSeconds)) this.#cancel(job, new Hung(Words.hung));
    }, 1000);
  }

  #spawn(): Worker {
    const worker = new Worker(__POOL_WORKER_URL__, { name: "quorumlab-pool" });
    this.#workers.set(worker, undefined);
    worker.addEventListener("message", ({ data }: MessageEvent<FromPooled>) => this.#onMessage(worker, data));
    worker.addEventListener("error", (e) => {
      e.preventDefault();
      this.#onMessage(worker, { failed: e.message || Words.noWorker });
    });
    worker.postMessage({ module: this.#module, kind: this.kind } satisfies ToPooled);
    return worker;
  }

  #onMessage(worker: Worker, data: FromPooled): void {
    if (!this.#workers.has(worker)) return;
    if ("coming" in data) {
      this.coming = data.coming;
      return;
    }
    this.coming = undefined;
    const job = this.#workers.get(worker);
    if ("module" in data) {
      this.#module = data.module;
    } else if ("failed" in data) {
      this.#terminate(worker);
      job?.reject(new Error(data.failed));
    } else {
      this.#workers.set(worker, undefined);
      job?.timed?.(data.took);
      const answer = JSON.parse(data.answer) as Partial<Failure>;
      if (answer.error) job?.reject(new Refused(answer.error));
      else job?.resolve(answer);
    }
    this.#dispatch();
  }

  #cancel(job: Job, why: unknown): void {
    const at = this.#queue.indexOf(job);
    if (at >= 0) this.#queue.splice(at, 1);
    else if (job.worker && this.#workers.get(job.worker) === job) this.#terminate(job.worker);
    job.reject(why);
    this.#dispatch();
  }

  #terminate(worker: Worker): void {
    worker.terminate();
    this.#workers.delete(worker);
    this.#reserved.delete(worker);
  }
}

export type { Pool };
export const pool = new Pool("find");
const raftPool = new Pool("raft"), scriptPool = new Pool(scripted);
const systemPools = { system: new Pool("system"), [systemRaft]: new Pool(systemRaft) };

/** The pool that grades lessons. */
export const lessonPool = new Pool("lesson-grader");

/** The pool that grades a design. */
export const systemPoolOf = (design: string): Pool => systemPools[systemModuleOf(design)];

/** The pool whose module has the protocol. */
export const poolOf = (protocol: string): Pool => (protocol === scripted ? scriptPool : familyModuleOf(protocol) === "raft" ? raftPool : pool);
