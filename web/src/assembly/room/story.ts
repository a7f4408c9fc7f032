// The story of a room's run, up to the moment that the room has reached. It has no pacing, since the room's clock sets the speed.

import type { Chapter, Story } from "../../base/bridge/schema";
import type { Figure } from "../../figure/figure";
import { storyUpTo, type PacedStory } from "../../model/view/paced";
import type { Mirror } from "../../clients/room-client/mirror";

/** The least time between requests, in ms. Any number of actions within it cost one request. */
const minIntervalMs = 1000;
/** After a slow request, the next one waits this many times as long as it took, up to maxIntervalMs. */
const restFactor = 10, maxIntervalMs = 10_000;

export class RoomStory {
  #story: PacedStory | undefined;
  /** The session's edit count when the story was last checked against it. */
  #edits: number;
  /** The last event that the room has reached. */
  #reached = 0;
  /** The event that the story was fetched for; undefined if the run has changed since. */
  #fetched: number | undefined;
  /** The time at which the room is paused, if it may have an outcome there, and the time that the story was fetched for. */
  #paused: number | undefined;
  #fetchedPaused: number | undefined;
  #pending = false;
  #nextAt = 0;
  /** The timer of a request that waits for its turn. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly mirror: Mirror, private readonly figure: Pick<Figure, "element" | "redraw">) {
    this.#edits = mirror.edits;
  }

  /**
   * Returns what is known of the story up to event k, and schedules a request if that is out of date. paused: the room's time, if it
   * is paused and may show an outcome.
   */
  upTo(k: number, paused?: number): PacedStory | undefined {
    const { edits, kept } = this.mirror, edited = edits !== this.#edits;
    // After several edits, kept describes only the last.
    const certain = !edited ? k : edits === this.#edits + 1 ? Math.min(k, kept) : 0;
    if (edited) this.#fetched = undefined;
    [this.#edits, this.#reached] = [edits, k];
    this.#story &&= storyUpTo(this.#story, certain);
    const wasPaused = this.#paused !== undefined;
    this.#paused = paused !== undefined && isSandboxRun(this.mirror) ? Math.floor(paused) : undefined;
    const stale = this.#fetched !== k || this.#fetchedPaused !== this.#paused;
    if (stale && this.#story?.outcome) this.#story = { chapters: this.#story.chapters, ticks: this.#story.ticks, stretches: [] };
    // The end card does not wait for the interval.
    const justPaused = this.#paused !== undefined && !wasPaused;
    if (justPaused) this.#nextAt = 0;
    if (stale && (!this.#pending || (justPaused && this.#timer !== undefined))) {
      this.#pending = true;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => void this.#fetch(), this.#nextAt - performance.now());
    }
    return this.#story;
  }

  async #fetch(): Promise<void> {
    this.#timer = undefined;
    // A page that has joined late loads the run's past first.
    await this.mirror.whole;
    const { mirror, figure } = this, k = this.#reached, paused = this.#paused, edits = this.#edits, start = performance.now();
    // A phone shows the figure in one of its tabs. Opening that tab redraws it, which asks again.
    const visible = figure.element.clientWidth > 0;
    const kind = mirror.planned ? " planned" : isSandboxRun(mirror) ? " sandbox" : "";
    const options = `${kind} upto=${k}${paused === undefined ? "" : ` paused=${paused}`}`;
    // The room goes on without a story. If the engine has died, the next frame request reports it.
    const ask = (more = ""): Promise<Story | undefined> => mirror.ask(`story ${mirror.id}${options}${more}`).catch(() => undefined);
    let story: Story | undefined;
    if (visible) {
      do story = await ask();
      while (story?.more && edits === mirror.edits);
    }
    const now = performance.now();
    this.#nextAt = now + Math.min(maxIntervalMs, Math.max(minIntervalMs, restFactor * (now - start)));
    this.#pending = false;
    if (!visible) return;
    if (edits === mirror.edits) {
      const ending = story?.outcome && { outcome: story.outcome, last: k };
      [this.#story, this.#fetched, this.#fetchedPaused] = [story && { chapters: withoutJointCaptions(story.chapters, mirror), ticks: story.ticks, stretches: [], ...ending }, k, paused];
      void this.#completeSteps(() => ask(" causes"));
    }
    figure.redraw();
  }

  /** Continues the reruns that find the faults among the outcome's steps. Only their final result is published. */
  async #completeSteps(ask: () => Promise<Story | undefined>): Promise<void> {
    const story = this.#story, outcome = story?.outcome, edits = this.#edits;
    if (!story || !outcome?.pending) return;
    let told: Story | undefined;
    do {
      told = await ask();
      if (story !== this.#story || edits !== this.mirror.edits) return;
    } while (told?.more === true || told?.outcome?.pending);
    this.#story = { ...story, outcome: told?.outcome ?? { ...outcome, pending: false } };
    this.figure.redraw();
  }
}

/** A caption sums up the actions of its moment, and is shown with one name. If several people acted, each action keeps its own sentence. */
function withoutJointCaptions(chapters: readonly Chapter[], mirror: Mirror): Chapter[] {
  const authorsAt = new Map<number, Set<number>>();
  for (const [event, by] of mirror.authorsByEvent()) {
    const t = mirror.run.timeOf(event);
    authorsAt.set(t, (authorsAt.get(t) ?? new Set<number>()).add(by));
  }
  return chapters.map((c) => ((authorsAt.get(c.t)?.size ?? 0) > 1 ? { ...c, caption: "" } : c));
}

/** Whether a run has had a sandbox's warm-up, with load and no other actions. A warm-up has no chapters. */
function isSandboxRun({ decl: { sandbox }, run, now }: Mirror): boolean {
  if (!sandbox) return false;
  const early = run.actions.filter((event) => run.timeOf(event) < sandbox.warmup);
  return now >= sandbox.warmup && early.length > 0 && early.every((event) => run.event(event)?.x?.startsWith("load "));
}
