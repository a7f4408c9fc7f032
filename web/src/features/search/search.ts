// A search for a run with a violation. One worker model-checks every order of events. Meanwhile the others try random runs from the same
// moment, which include timing, slow disks and clock drift. The first result stops all of them.

import type { PoolRequests, RequestIn, ResponseIn } from "../../base/bridge/ask";
import type { Counterexample, Future, SearchDefaults, SearchFinding, SearchProgress, SearchRequests } from "../../base/bridge/schema";
import type { Refused } from "../../model/engine/failures";
import { scenarioOf } from "../../model/engine/program";
import type { ReservedWorker, Pool } from "../../model/engine/pool";

/** How many random continuations of a step fail, and the seeds of the first passing and first failing one (0 if there is none). */
export type Futures = Pick<SearchRequests["futures"], "bad" | "good" | "broken">;

/** A preset for the search form. */
export interface Recipe {
  readonly scenario: string;
  readonly faults: Readonly<Record<string, number>>;
  readonly timers: number;
  readonly asks: readonly string[];
}

/** The duration of one search request, in ms, which bounds how long Stop takes. */
const sliceMs = 50;
/** Most violations are found within a second. The random workers start only after that. */
const randomRunDelayMs = 1000;
const runsPerRequest = 20;

/** The initial memory limit, in MB. It is lower on phones, which kill pages that use too much. */
export const defaultMemory = matchMedia("(pointer: coarse)").matches ? 128 : 256;
export const maxMemory = 8 * defaultMemory;

const loadPool = async (protocol: string): Promise<Pool> => ((await import(__POOL_URL__)) as typeof import("../../model/engine/pool")).poolOf(protocol);

/** Fetches the default search settings for a scenario. */
export const defaultsOf = async (protocol: string, text: string): Promise<SearchDefaults> => (await loadPool(protocol)).ask(`offer\n${text}`);

/**
 * The line that a worker rejected (0 if no particular line), or undefined for any other error. The pool is bundled separately, so
 * instanceof Refused would fail.
 */
export const refusedLine = (e: unknown): number | undefined => (e instanceof Error && "refused" in e ? (e as Refused).line : undefined);

export class Search {
  /** drawing: model checking has been abandoned, and only random runs are being tried. */
  state: "loading" | "searching" | "drawing" | "stopped" | "over" = "loading";
  progress: SearchProgress | undefined;
  /** The number of random runs tried. */
  drawn = 0;
  /** Whether the search began with random runs and has done no model checking. */
  skipped = false;
  memory = defaultMemory;
  found: SearchFinding | undefined;
  #pool: Pool | undefined;
  #searcher: ReservedWorker | undefined;
  /** The worker that found the result. */
  #finder: ReservedWorker | undefined;
  #randomWorkers: ReservedWorker[] = [];
  #began = 0;
  /** How many times a worker has started trying random runs. Each start gets its own range of seeds. */
  #seedRanges = 0;

  /** body: the scenario up to the starting point, followed by the bounds. */
  constructor(private readonly protocol: string, private readonly body: string, private readonly changed: () => void) {}

  /** The module's download progress, in percent. */
  get coming(): number | undefined {
    const coming = this.#pool?.coming;
    return coming && Math.floor((100 * coming.have) / coming.of);
  }

  /** Whether the search is loading or running. */
  get busy(): boolean {
    return this.state === "loading" || this.state === "searching" || this.state === "drawing";
  }

  /** Whether random runs are possible. They check only invariants, not custom goals. */
  get draws(): boolean {
    return !/^until /m.test(scenarioOf(this.body));
  }

  /** Starts the search. randomIfLarge: in a large cluster, try only random runs. */
  async begin(randomIfLarge = false): Promise<void> {
    this.#pool = await loadPool(this.protocol);
    if (this.state === "over") return;
    const searcher = (this.#searcher = this.#pool.keep());
    this.progress = await searcher.ask(`find 1\n${this.body}\nmemory ${this.memory}`);
    this.skipped = randomIfLarge && this.progress.large && this.draws && !this.progress.found;
    if (this.state === "loading") await (this.skipped ? this.drawOnly() : this.go());
    else this.changed(); // stopped while it was loading
  }

  /** Continues the search, doubling the memory limit if it was reached. */
  async go(): Promise<void> {
    const searcher = this.#searcher;
    if (!searcher) return;
    [this.state, this.skipped] = ["searching", false];
    this.#began = performance.now();
    if (this.progress?.limit === "bytes") this.progress = await searcher.ask(`find 1 memory=${(this.memory *= 2)}`);
    while (this.#hasWork) {
      this.progress = await searcher.ask(`find 1 ms=${sliceMs}`);
      if (this.progress.found && !this.found) this.#finish(this.progress.found, searcher);
      else if (this.#searching && !this.#randomWorkers.length && performance.now() - this.#began > randomRunDelayMs) this.#startRandomWorkers();
      this.changed();
    }
    if (this.#searching) this.#finish(this.progress?.found ?? undefined, searcher);
    this.changed();
  }

  /** Switches to random runs, until one fails or the reader stops the search. */
  async drawOnly(): Promise<void> {
    if (!this.#searcher) return;
    this.state = "drawing";
    this.#startRandomWorkers();
    this.changed();
    await this.#runRandom(this.#searcher);
  }

  get #searching(): boolean {
    return this.state === "searching";
  }

  /** Whether model checking should continue. */
  get #hasWork(): boolean {
    return this.#searching && !this.progress?.all && !this.progress?.limit && !this.progress?.found;
  }

  stop(): void {
    this.state = "stopped";
    this.#stopRandomWorkers();
    this.changed();
  }

  /** The found run, as a scenario with its key steps. */
  tell(): Promise<Counterexample> {
    return this.#askFinder("tell 1");
  }

  /** Tries n random continuations from an event of the found run, with seeds starting at first. */
  async futures(event: number, n: number, first: number): Promise<Futures> {
    let all: Futures = { bad: 0, good: 0, broken: 0 };
    // A slow program needs several requests.
    for (let done = 0; done < n; ) {
      const part = await this.#askFinder(`futures 1 ${event} n=${n - done} from=${first + done}`);
      all = { bad: all.bad + part.bad, good: all.good || part.good, broken: all.broken || part.broken };
      done += part.n;
    }
    return all;
  }

  future(event: number, seed: number): Promise<Future> {
    return this.#askFinder(`future 1 ${event} seed=${seed}`);
  }

  #askFinder<R extends RequestIn<PoolRequests>>(request: R): Promise<ResponseIn<PoolRequests, R>> {
    return (this.#finder ?? this.#searcher)?.ask(request) ?? Promise.reject(new Error());
  }

  close(): void {
    this.state = "over";
    this.#stopRandomWorkers();
    this.#finder?.end();
    this.#searcher?.end();
  }

  #finish(found?: SearchFinding, by?: ReservedWorker): void {
    [this.state, this.found, this.#finder] = ["over", found, by];
    this.#stopRandomWorkers();
  }

  /** Starts random runs on the remaining workers. */
  #startRandomWorkers(): void {
    const pool = this.#pool;
    if (!pool || !this.draws) return;
    for (let i = 1; i < pool.size; i++) {
      const worker = pool.keep();
      this.#randomWorkers.push(worker);
      worker.ask(`find 1\n${this.body}`).then(() => this.#runRandom(worker)).catch(() => undefined);
    }
  }

  async #runRandom(worker: ReservedWorker): Promise<void> {
    for (let seed = ++this.#seedRanges * 1_000_000 + 1; worker === this.#searcher ? this.state === "drawing" : this.busy; seed += runsPerRequest) {
      const { runs, found } = await worker.ask(`draw 1 from=${seed} runs=${runsPerRequest}`);
      this.drawn += runs;
      if (found && this.busy) this.#finish(found, worker);
      this.changed();
    }
  }

  /** Terminates the random workers, except one that has found a result. */
  #stopRandomWorkers(): void {
    for (const worker of this.#randomWorkers) if (worker !== this.#finder) worker.end();
    this.#randomWorkers = [];
  }
}
