// A figure's session with the engine. It opens a scenario, computes ahead in short slices, applies the user's actions, and keeps the
// resulting run.

import type { BranchInfo, Costs, Decl, Expectation, Frame, Opening, Run, SightsResponse } from "../../base/bridge/schema";
import { withBody, type Asks, type EngineRequest, type EngineResponse, type ModuleName } from "../../base/bridge/ask";
import type { Reign } from "./run-items";
import { scenarioOf } from "./program";
import { RunModel } from "./run";
import { Words } from "../../base/words/player";

/** A summary of another branch from when it was last shown. */
export interface Remembered {
  reigns: readonly Reign[];
  now: number;
}

/** How a sandbox changes a class plan's run, for everyone in the room. Each method throws Refused. */
export interface PlannedControls {
  /** Why this user may not change the run; undefined if they may. */
  readonly refuses: string | undefined;
  /** Whether the room is still where the plan asks its question, and no poll has been closed there. */
  readonly awaitsPoll: boolean;
  /** Causes an incident after event k, at time t. Returns the time to which that rewound the run, if it did. */
  incident(index: number, k: number, t: number): Promise<number | undefined>;
  vary(settings: string): Promise<void>;
  startOver(): Promise<void>;
}

type RunRequest = `${"open" | "join" | "attempt" | "more" | "extend" | "until" | "branch" | "switch" | "prune" | "challenge"} ${string}`;

/** The target duration of one slice of computation, which bounds how long other requests wait. */
const sliceMs = 40;
/** The most events in one slice. */
const maxSlice = 20_000;
const maxCachedFrames = 96;

let lastSessionId = 0;

export class Session {
  readonly id = ++lastSessionId;
  run = new RunModel();
  decl!: Decl;
  text = "";
  /** The original scenario text. Unlike text, it doesn't change with the user's actions. */
  opened = "";
  branch = "main";
  branches: readonly BranchInfo[] = [{ name: "main" }];
  expectations: readonly Expectation[] = [];
  ended: Run["ended"];
  hash = "";
  /** The run is fully computed up to this time. */
  now = 0;
  /** How far the run was asked to go: the end of the script, or the user's last action. */
  wanted = 0;
  /** The time that the latest call of reach waits for. */
  awaited = 0;
  /** The first event that can be shown, at which all nodes have started. */
  first = 0;
  /** Whether the script has more to compute. */
  more = false;
  /** Counts the changes to the run, other than computing more of it. */
  edits = 0;
  /** How many events the last such change left as they were. */
  kept = 0;
  /** Summaries of the other branches. */
  readonly remembered = new Map<string, Remembered>();

  readonly #frames = new Map<number, Frame>();
  /** The number of events per slice, adapted to the engine's speed. */
  slice = 400;
  /** The number of events computed so far. */
  #count = 0;
  #target = 0;
  #computing = false;
  #closed = false;
  /** A challenge's deadline. The run is computed up to it, so that the user can seek to any earlier time. */
  deadline: number | undefined;
  /** Whether a room controls the run. */
  shared = false;
  /** Who put a shared run's scenario into the room. */
  writer: { readonly name: string; readonly me: boolean } | undefined;
  /** The original text as the engine prints it. */
  #printed: string | undefined;
  /** Whether the run is computed to the end of its story. A room's is not, if its future is to stay hidden. */
  ahead = true;
  /** Only a class plan's run has this, and it never runs ahead. */
  declare planned?: PlannedControls;

  constructor(
    readonly engine: Asks,
    readonly module: ModuleName,
    /** Called after each response that changes the run. */
    protected readonly changed: () => void,
    /** Called when computing ahead fails. */
    protected readonly failed: (why: Error) => void,
  ) {}

  /** Opens a scenario and computes the first slice. computeTo computes the rest. overrides: one line of other settings. */
  async open(text: string, overrides = ""): Promise<void> {
    this.text = this.opened = text;
    if (overrides) {
      await this.begin(`open ${this.id} override`, `${overrides}\n${text}`);
      this.opened = this.text;
    } else {
      await this.begin(`open ${this.id}`, text);
    }
    this.#printed = this.text;
  }

  /** Starts a run with the given request. Returns the event to show. */
  protected async begin(request: RunRequest, body = ""): Promise<number> {
    const run = await this.#timed(request, body);
    if (!run.decl) throw new Error(Words.noDeclaration);
    this.decl = run.decl;
    this.fold(run);
    this.first = (await this.frame(0)).event;
    return run.at ?? this.first;
  }

  /** Restarts under a challenge's rules. Returns the event at which the reader takes over. */
  async challenge(rules: string): Promise<number> {
    const at = await this.#switchRun(`challenge ${this.id}`, rules), { event, challenge } = await this.frame(0);
    this.first = event;
    this.wanted = this.deadline = challenge?.until ?? 0;
    this.computeTo(this.deadline);
    return at;
  }

  /** Computes in the background, up to time t and at least to the end of the script. */
  computeTo(t: number): void {
    this.#target = Math.max(this.#target, t, this.deadline ?? 0);
    if (!this.#computing) void this.#compute();
  }

  /** Waits until all events up to time t have arrived, or the run has ended. */
  async reach(t: number): Promise<void> {
    this.awaited = t;
    const received = (): boolean => !this.more || this.run.timeOf(this.run.count) > t;
    while ((this.now < t || !received()) && (this.more || !this.ended) && !this.#closed) await this.#computeSlice(t);
  }

  /** Whether the run has ended and k is the last event of run, which may be a filtered view of it. */
  over(k: number, run: RunModel): boolean {
    return this.ended !== undefined && k >= run.count;
  }

  /** Waits until the run has more than k events, or has ended. */
  async reachEvent(k: number): Promise<void> {
    const from = this.now;
    for (let ahead = 1_000_000; this.run.count <= k && (this.more || !this.ended) && !this.#closed; ahead *= 2) {
      if (ahead > 4_000_000_000) return;
      await this.#computeSlice(from + ahead);
    }
  }

  /** Waits for the end of the script. The run can be extended only after that. */
  async reachScriptEnd(): Promise<void> {
    while (this.more && !this.#closed) await this.#computeSlice(0);
  }

  async #compute(): Promise<void> {
    this.#computing = true;
    try {
      while (!this.#closed && (this.more || (!this.ended && this.now < this.#target))) await this.#computeSlice(this.#target);
    } catch (e) {
      this.failed(e as Error);
    } finally {
      this.#computing = false;
    }
  }

  async #computeSlice(t: number): Promise<void> {
    const verb: RunRequest = this.more ? `more ${this.id}` : `extend ${this.id} ${Math.ceil(t)}`;
    const run = await this.#timed(verb);
    // With bulk traffic, a response repeats the unfinished interval. Slices shorter than that would spend their time on the repeat.
    if (this.decl.masses) this.slice = Math.min(Math.max(this.slice, this.run.count - run.keep), maxSlice);
    this.fold(run);
  }

  // Sends a request and adapts the slice size to the engine's speed. It uses the engine's own timing where available: counting time spent
  // behind rendering or other requests would shrink the slices until the run crawls.
  async #timed(request: RunRequest, body?: string): Promise<Run> {
    const start = performance.now();
    const run = await this.ask(`${request} events=${this.slice}${this.late}`, body);
    const took = run.took ?? performance.now() - start;
    if (run.count - this.#count >= this.slice / 2 && took > 0) {
      const fit = this.slice * (sliceMs / took);
      this.slice = Math.round(Math.min(Math.max(fit, this.slice / 2, 50), this.slice * 2, maxSlice));
    }
    this.#count = run.count;
    return run;
  }

  /** Extra request arguments for a page that may have joined late. */
  protected get late(): string {
    return "";
  }

  /** The time to which the last action rewound the run, if it did. */
  rewound: number | undefined;
  /** Whether the user has applied an action or an incident. */
  acted = false;

  /** Applies an action, or the sandbox's incident with that index, after k events at time t. Discards everything later, and returns the event to show. */
  async act(k: number, t: number, action: string | number): Promise<number> {
    const place = `${this.id} ${k} ${Math.floor(t)}`;
    this.#target = 0;
    // Only a mirror answers incident with a place, and it does not act.
    const run = typeof action === "number" ? ((await this.ask(`incident ${place} ${action}`)) as Run) : await this.ask(`act ${place}`, action);
    const at = this.#apply(run);
    this.rewound = run.rewound;
    this.acted = true;
    this.wanted = Math.max(this.run.timeOf(at), this.deadline ?? 0);
    return at;
  }

  /** Runs from event k until a goal is reached. Returns the event to show, and whether the goal was reached. */
  async until(k: number, goal: string, signal: AbortSignal): Promise<{ at: number; reached: boolean }> {
    await this.reachScriptEnd();
    for (let from = k; ; from = this.run.count) {
      const was = this.now;
      const run = await this.#timed(`until ${this.id} ${from}`, goal);
      this.fold(run);
      const at = run.at ?? this.run.count;
      await this.reachEvent(at - 1);
      this.wanted = Math.max(this.wanted, this.run.timeOf(at));
      if (run.found) return { at, reached: true };
      // Give up if time has stopped advancing.
      if (this.ended || signal.aborted || this.#closed || this.now === was) return { at: this.run.count, reached: false };
    }
  }

  async fork(k: number, name: string): Promise<number> {
    await this.reachScriptEnd();
    return this.#switchRun(`branch ${this.id} ${k} ${name}`);
  }

  /** A long script's branches exist only once it has run. */
  async switchTo(name: string): Promise<number> {
    await this.reachScriptEnd();
    return this.#switchRun(`switch ${this.id} ${name}`);
  }

  async rename(name: string): Promise<void> {
    this.fold(await this.ask(`name ${this.id} ${name}`));
  }

  prune(name: string): Promise<number> {
    this.remembered.delete(name);
    return this.#switchRun(`prune ${this.id} ${name}`);
  }

  /** The scenario and moment for a room that continues from event k, at time t. plays: the scenario includes what is still to come. */
  async opening(k: number, t: number, plays = false): Promise<Opening> {
    if (plays) await this.reachScriptEnd();
    const { scenario, at } = await this.ask(`opening ${this.id} ${k} ${Math.floor(t)}${plays ? " plays" : ""}`);
    // An unchanged scenario keeps its author's comments and layout, unless it has recorded output, which can be large.
    const asWritten = plays && this.text === this.#printed && this.branches.length === 1 && !/^----\s*$/m.test(scenarioOf(this.opened));
    return { scenario: asWritten ? this.opened : scenario, at };
  }

  /** The scenario that reproduces this run. */
  script(): Promise<string> {
    return Promise.resolve(this.text);
  }

  /** The current branch's name in that scenario. */
  get scripted(): string {
    return this.branch;
  }

  /** Which nodes can distinguish the current branch from another at time t, and one node's inputs in both. */
  sights(t: number, other: string, node: string): Promise<SightsResponse> {
    return this.ask(`sights ${this.id} ${Math.floor(t)} ${this.branch} ${other} ${node}`);
  }

  /** The run's costs up to event k, at time t. */
  async costs(k: number, t: number): Promise<Costs> {
    return (await this.ask(`costs ${this.id} ${k} ${Math.floor(t)}`)).costs;
  }

  /** The frame after event k, if it is cached. */
  known(k: number): Frame | undefined {
    return this.#frames.get(k);
  }

  async frame(k: number): Promise<Frame> {
    const known = this.#frames.get(k);
    if (known && !known.judging) return known;
    const { frame } = await this.ask(`frame ${this.id} ${k}`);
    // The engine can't stop between a restart and its start event, so the later frame stands for both.
    if (frame.event > k && this.run.event(k)?.k === "action") frame.event = k;
    this.#frames.set(frame.event, frame);
    for (const old of this.#frames.keys()) {
      if (this.#frames.size <= maxCachedFrames) break;
      this.#frames.delete(old);
    }
    return frame;
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    // If the engine has died, the session is gone anyway.
    void this.ask(`close ${this.id}`).catch(() => undefined);
  }

  async #switchRun(request: RunRequest, body = ""): Promise<number> {
    this.#target = 0;
    const run = await this.ask(request, body);
    if (run.branch !== this.branch) {
      this.remembered.set(this.branch, { reigns: this.run.reigns(this.charge), now: this.now });
      this.remembered.delete(run.branch);
    }
    const at = this.#apply(run);
    while (this.more && !this.#closed) await this.#computeSlice(0);
    return at;
  }

  #apply(run: Run): number {
    this.fold(run);
    return run.at ?? this.run.count;
  }

  /** The statuses that mark a leader. */
  get charge(): ReadonlySet<string> {
    return new Set(this.decl.statuses.filter((s) => s.shape === "double").map((s) => s.name));
  }

  ask<R extends EngineRequest>(request: R, body = ""): Promise<EngineResponse<R>> {
    return this.engine.ask(this.module, withBody(request, body));
  }

  /** Records that the run has changed after its first keep events, and drops the cached frames of later ones. */
  protected edited(keep: number): void {
    for (const k of this.#frames.keys()) if (k > keep) this.#frames.delete(k);
    [this.edits, this.kept] = [this.edits + 1, keep];
  }

  protected fold(run: Run): void {
    if (run.branch !== this.branch) this.#frames.clear();
    if (run.keep < this.run.count || run.branch !== this.branch || (run.text ?? this.text) !== this.text) this.edited(run.keep);
    this.run.fold(run.keep, run.events);
    this.branch = run.branch;
    if (run.branches) this.branches = run.branches;
    if (run.text !== undefined) this.text = run.text;
    if (run.expect) this.expectations = run.expect;
    this.ended = run.ended;
    this.hash = run.hash;
    this.now = run.now;
    if (this.more || run.more || run.decl) this.wanted = this.now;
    this.more = run.more ?? false;
    this.changed();
  }
}
