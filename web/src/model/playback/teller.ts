// Fetches the story of one session's run, and keeps it current as the run changes.

import type { FixSearch, Story } from "../../base/bridge/schema";
import type { Session } from "../engine/session";
import type { Ending, PacedStory, Totals } from "../view/paced";
import { plan } from "./pacing";

/** How a figure wants its story told. */
export interface Telling {
  readonly sandbox: boolean;
  /** Whether the end card may offer a rerun. */
  readonly fixes: boolean;
  /** A story that ends no later than this has no ending until the reader acts: the figure opens there, and Play continues the run. */
  readonly opensAt: number;
}

/** The last event that the reader may see, and the time up to which they may play. */
export interface Limit {
  readonly event: number;
  readonly t: number;
}

/** How often the story of a run that only grows is fetched again, in ms. */
const refreshMs = 700;

export class Teller {
  story: PacedStory | undefined;
  /** Whether story is out of date, because the reader has changed the run or the limit has moved. */
  stale = true;
  /** The totals of the run that this one is a variation of. */
  was: Totals | undefined;
  /** How the reader's own system differs from the model, if they have pasted its configuration. */
  #deployment = "";
  #limit: Limit | undefined;
  /** Identifies the run and the limit that the story is wanted for. */
  #key = "";
  #edits: number | undefined;
  /** How far the run had been computed when the story was requested. */
  #covered = -1;
  #fetchedAt = 0;
  #fetching: Promise<void> | undefined;
  #fix: FixSearch | undefined;
  /** The latest story whose pending steps have been asked for. */
  #completing: PacedStory | undefined;

  constructor(private readonly session: Session, readonly telling: Telling, private readonly changed: () => void) {}

  /** Whether story is that of the run as it is now. */
  get current(): boolean {
    return !this.stale && this.#edits === this.session.edits;
  }

  deploy(deployment: string): void {
    if (deployment === this.#deployment) return;
    this.#deployment = deployment;
    this.changed();
  }

  /** The totals at the end of the story. */
  async totals(): Promise<Totals | undefined> {
    const { session } = this, { end, outcome } = this.story ?? {};
    if (end === undefined) return undefined;
    return outcome?.counters ? outcome : session.frame(session.run.countAt(end));
  }

  /** Brings the story up to date. It is cheap if nothing has changed. hidden: the reader may see none of it. */
  refresh(limit: Limit | undefined, hidden: boolean): Promise<void> | undefined {
    if (hidden) {
      [this.#key, this.story, this.stale] = ["", undefined, false];
      return undefined;
    }
    const { session } = this, key = `${session.edits} ${limit?.event} ${limit?.t} ${Boolean(session.ended)} ${this.#deployment}`;
    if (key !== this.#key) {
      if (session.edits !== (this.#edits ?? session.edits)) this.was = undefined;
      // Until the new story arrives, keep what is certain to be true and visible.
      const certain = Math.min(session.edits === this.#edits ? Infinity : session.kept, limit?.event ?? Infinity), t = session.run.timeOf(certain), old = this.story;
      if (old) this.story = { chapters: old.chapters.filter((c) => c.event <= certain), ticks: old.ticks.filter((o) => o.t < t), stretches: [] };
      [this.#key, this.#edits, this.#limit, this.#fix, this.stale] = [key, session.edits, limit, undefined, true];
    }
    const grown = session.now > this.#covered && this.#covered < (this.story?.end ?? limit?.t ?? Infinity);
    if (!session.more && (this.stale || (grown && (this.story?.end !== undefined || performance.now() > this.#fetchedAt + refreshMs)))) this.#fetching ??= this.#fetch();
    return this.#fetching;
  }

  async #fetch(): Promise<void> {
    const { session, telling } = this, key = this.#key, limit = this.#limit;
    let story: Story | undefined;
    try {
      // The limit's event is final only once the run has been computed up to it.
      if (limit) await session.reach(limit.t);
      do {
        this.#covered = session.now;
        story = await session.ask(`story ${session.id}${telling.sandbox ? " sandbox" : ""}${limit && limit.event < Infinity ? ` upto=${limit.event}` : ""}`, this.#deployment);
        if (key === this.#key && !limit && story.end !== undefined && story.end > session.now && !session.ended) {
          await session.reach(story.end);
          story.more = session.now > this.#covered;
        }
      } while (story.more && key === this.#key);
    } catch {
      // The run plays without a story. If the engine has died, the next frame request reports it.
      story = undefined;
      this.#covered = Infinity;
    }
    this.#fetching = undefined;
    this.#fetchedAt = performance.now();
    if (key === this.#key) [this.story, this.stale] = [story && this.#paced(story, limit), false];
    // A sandbox always plays on to its card, so the steps can be ready by then.
    if (telling.sandbox) void this.#completeSteps();
    this.changed();
  }

  /** Continues the reruns that find the faults among the outcome's steps. Only their final result is published. */
  async #completeSteps(): Promise<void> {
    const { session, story } = this, outcome = story?.outcome;
    if (!story || !outcome?.pending || story === this.#completing) return;
    this.#completing = story;
    let told: Story | undefined;
    do {
      told = await session.ask(`story ${session.id} causes`, this.#deployment).catch(() => undefined);
      if (story !== this.story || !this.current) return;
    } while (told?.more === true || told?.outcome?.pending);
    this.story = { ...story, outcome: told?.outcome ?? { ...outcome, pending: false } };
    this.changed();
  }

  #paced(story: Story, limit: Limit | undefined): PacedStory {
    const { run, decl, ended, acted } = this.session, { ticks } = story, end = limit?.t ?? story.end ?? 0;
    const chapters = story.chapters.filter((c) => c.event <= (limit?.event ?? Infinity) && c.t <= (end || Infinity));
    if (!limit && (story.end === undefined || (end <= this.telling.opensAt && !ended && !acted))) return { chapters, ticks, stretches: [] };
    // Bulk traffic is not narrated. Without client operations to show when it flows, assume that it always does.
    const moments = decl.masses && !ticks.length ? undefined : [...run.lines(run.countAt(end), Infinity), ...ticks].map((x) => x.t).sort((a, b) => a - b);
    const stretches = plan(chapters.map((c) => c.t), end, run.usualFlight, moments);
    return limit ? { chapters, ticks, stretches, pauses: story.pauses ?? [] } : { ...story, chapters, stretches, last: run.countAt(end) };
  }

  /** The content of the end card. Calling it starts the search for its faults, and then that for a fix, since they share a worker. */
  ending(): Ending | undefined {
    const outcome = this.story?.outcome;
    if (!outcome) return undefined;
    void this.#completeSteps();
    // A room's stored build may be older than fixable.
    const fixable = outcome.fixable ?? (outcome.verdict ?? "good") !== "good";
    if (!this.#fix && this.telling.fixes && fixable && !outcome.pending) void this.#findFix();
    return { outcome, fix: this.#fix?.fix, reruns: this.#fix?.says, was: this.was };
  }

  async #findFix(): Promise<void> {
    const { session } = this, key = this.#key;
    for (this.#fix = { more: true }; key === this.#key && this.#fix.more; ) {
      const found = await session.ask(`fix ${session.id}${this.telling.sandbox ? " sandbox" : ""}`, this.#deployment).catch((): FixSearch => ({}));
      if (key === this.#key) this.#fix = found;
    }
    this.changed();
  }
}
