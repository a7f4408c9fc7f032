// Computes the verdict of each version of the design, and then explains it from the recorded run.

import type { DesignDescription, DesignVerdict, OutcomeCount, RequestPath } from "../../../base/bridge/schema";
import type { Asks } from "../../../base/bridge/ask";
import { batch, computed, effect, signal, untracked } from "@preact/signals-core";
import { blameOf, idsOf, pathOf, resultsAt, worst } from "../../../features/system/requests";
import * as Say from "../../../base/words/design-verdict";
import { Words } from "../../../base/words/design-verdict";
import { problemOf, type Problem } from "../description";
import type { Design } from "../design";
import type { Playback } from "../playback";
import type { Analysis, Pin } from "../analysis";
import { Breaks } from "./breaks";
import { headlineText } from "./headline";
import { mainHarm, nounOf } from "./summary";
import { verdictOf } from "./verdict";

const maxCached = 12;

export interface Checked {
  readonly description: DesignDescription;
  readonly verdict: DesignVerdict;
}

/** The request that the reader follows. It has neither a path nor an error while the run is replayed. */
export interface Followed {
  readonly id: string;
  readonly path?: RequestPath;
  readonly error?: string;
}

export class Verdicts implements Analysis {
  readonly running = signal(true);
  /** The last verdict, which is the previous design's while another is computed. */
  readonly current = signal<Checked | undefined>(undefined);
  readonly previous = signal<Checked | undefined>(undefined);
  /** Why a text without errors can't be run. */
  readonly refusal = signal<Problem | undefined>(undefined);
  readonly followed = signal<Followed | undefined>(undefined);
  readonly blame = signal<ReadonlyMap<string, string>>(new Map());
  readonly breaks: Breaks;

  readonly headline: Analysis["headline"] = computed(() => {
    if (this.design.problem.value) return { text: Words.textError, tone: "failed" };
    if (this.refusal.value) return { text: Words.cannotRun, tone: "failed" };
    const verdict = this.current.value?.verdict;
    if (!verdict) return { text: Words.running, tone: "" };
    const headline = this.breaks.headline(verdict);
    return { text: headlineText(headline), tone: headline.tone, isAboutOwnRun: !this.breaks.hasHeadline(verdict) };
  });

  readonly chart = computed(() => {
    const verdict = this.current.value?.verdict;
    return verdict && { ...verdict.chart, noun: nounOf(verdict) };
  });

  readonly pins = computed((): readonly Pin[] => (this.followed.value?.path?.steps ?? []).filter((s) => s.key).map((s, i) => (
    { number: i + 1, box: s.box, machine: s.machine, to: s.to, tone: s.tone, text: s.text.replaceAll("`", ""), event: s.event, t: s.t }
  )));

  readonly #cache = new Map<string, DesignVerdict>();
  #run: string | undefined;
  #computing: Promise<void> = Promise.resolve();
  /** Each counts changes, so that a late response is dropped. */
  readonly #turns = { verdict: 0, run: 0, follow: 0 };

  /** graded: an exercise has its own checks, so no other faults are tried. */
  constructor(readonly engine: Asks, readonly design: Design, readonly playback: Playback, graded: boolean) {
    this.breaks = new Breaks(design, computed(() => (graded ? undefined : this.current.value?.verdict)), this.running);
    effect(() => {
      const description = design.description.value, problem = design.problem.value;
      untracked(() => this.#changed(problem ? undefined : description));
    });
    effect(() => {
      const ready = !this.running.value && this.current.value !== undefined && !design.problem.value;
      // A previewed run has its own harm and its own requests.
      const previewing = playback.previewed.value !== undefined;
      untracked(() => this.#explain(ready, previewing));
    });
  }

  async settled(): Promise<void> {
    for (let awaited; awaited !== this.#computing; ) await (awaited = this.#computing);
  }

  follow(id: string): void {
    const turn = ++this.#turns.follow, wanted = (): boolean => turn === this.#turns.follow;
    const load = async (): Promise<void> => {
      const session = await this.playback.recorded(), path = session && (await pathOf(session, session.run.count, id, wanted));
      if (wanted()) this.followed.value = path && { id, path };
    };
    this.followed.value = { id };
    load().catch((e: unknown) => {
      if (wanted()) this.followed.value = { id, error: (e as Error).message };
    });
  }

  #changed(description: DesignDescription | undefined): void {
    const run = description?.run.trimEnd();
    if (run === this.#run) return;
    const turn = ++this.#turns.verdict;
    this.#run = run;
    if (description) this.#computing = this.#compute(description, () => turn === this.#turns.verdict);
    else this.running.value = false;
  }

  async #compute(description: DesignDescription, wanted: () => boolean): Promise<void> {
    const run = description.run.trimEnd();
    [this.running.value, this.refusal.value] = [true, undefined];
    try {
      const verdict = await (this.#cache.get(run) ?? verdictOf(this.engine, `${run}\n`, wanted));
      if (!verdict || !wanted()) return;
      this.#cache.delete(run);
      this.#cache.set(run, verdict);
      for (const old of [...this.#cache.keys()].slice(0, -maxCached)) this.#cache.delete(old);
      batch(() => {
        const last = this.current.peek();
        // Without an earlier version to undo to, the last run was another design's.
        if (last?.verdict !== verdict) this.previous.value = this.design.canUndo.peek() || this.design.canRedo.peek() ? last : undefined;
        [this.current.value, this.running.value] = [{ description, verdict }, false];
      });
    } catch (e) {
      if (!wanted()) return;
      batch(() => {
        [this.refusal.value, this.current.value, this.running.value] = [problemOf(e) ?? { line: 0, text: (e as Error).message }, undefined, false];
      });
    }
  }

  /** Clears what explained the last run. If the verdict is ready, it follows the first harmed request, and marks the boxes. */
  #explain(ready: boolean, previewing: boolean): void {
    const turn = ++this.#turns.run, follows = ++this.#turns.follow, wanted = (): boolean => turn === this.#turns.run;
    const verdict = previewing ? undefined : this.current.peek()?.verdict;
    [this.blame.value, this.followed.value] = [new Map(), undefined];
    if (!ready || (verdict && !worst(verdict))) return;
    const load = async (): Promise<void> => {
      // The player must be notified of the change before it is asked for the run.
      await this.design.settled();
      const first = (count: OutcomeCount | undefined): void => {
        const id = count && idsOf(count)[0];
        if (id && follows === this.#turns.follow) this.follow(id);
      };
      if (verdict) first(mainHarm(verdict));
      const session = await this.playback.recorded();
      if (!session || !wanted()) return;
      if (!verdict) first(worst(await resultsAt(session, session.run.count)));
      const marks = new Map<string, string>(), boxes = this.design.description.peek()?.components;
      for (const { box, kind, count } of (await blameOf(session, session.run.count, wanted)) ?? []) {
        if (!marks.has(box)) marks.set(box, Say.blamed(kind, count, boxes?.find((c) => c.name === box)?.role === "provider"));
      }
      if (wanted()) this.blame.value = marks;
    };
    load().catch((e: unknown) => {
      if (wanted()) this.followed.value = { id: "", error: (e as Error).message };
    });
  }
}
