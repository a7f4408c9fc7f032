// A run's story in the form that the player and the parts use.

import type { Chapter, FixSearch, Frame, Outcome, Story } from "../../base/bridge/schema";

/** A period of a run that plays at one speed. */
export interface Stretch {
  /** The index of its chapter. */
  readonly chapter: number;
  readonly from: number;
  readonly to: number;
  /** How long it plays. */
  readonly ms: number;
  /** Nothing of note happens in it. */
  readonly wait: boolean;
}

/** The part of a story that the reader may see, with its pacing. */
export interface PacedStory extends Story {
  /** Empty if the run plays at the protocol's normal speed. */
  readonly stretches: readonly Stretch[];
  /** The last event up to end. Computing more of the run may add others at the same time. */
  readonly last?: number;
}

/** The numbers on a scoreboard. */
export type Totals = Pick<Frame, "score" | "harm" | "counters">;

/** What is shown while the playhead rests at the end of the story. */
export interface Ending {
  readonly outcome: Outcome;
  readonly fix: FixSearch["fix"];
  /** What the search for a fix showed, once it has finished. */
  readonly reruns: FixSearch["says"];
  /** The totals at the end of the run that this one is a variation of. */
  readonly was: Totals | undefined;
}

/** The end card's content and state. */
export interface Card extends Ending {
  /** The index of the step that the reader has gone to, while the playhead is there. */
  readonly step: number | undefined;
  /** Whether the reader has put the card aside. */
  readonly closed: boolean;
}

/** endingOf returns the ending of a room's story, which is never followed by a search for a fix. */
export const endingOf = (story: Story | undefined): Ending | undefined =>
  story?.outcome && { outcome: story.outcome, fix: undefined, reruns: undefined, was: undefined };

/** chapterAt returns the index of the chapter that event k belongs to. */
export const chapterAt = (chapters: readonly Chapter[], k: number): number => Math.max(0, chapters.filter((c) => c.event <= k).length - 1);

/** questionAt returns the headline that the incidents up to event k have set, if any has. */
export const questionAt = (story: Story | undefined, k: number): string | undefined => story?.chapters.findLast((c) => c.event <= k && c.question)?.question;

/** storyUpTo returns a story without the chapters that begin after event k. It returns the same object if there are none. */
export const storyUpTo = (story: PacedStory, k: number): PacedStory =>
  story.chapters.slice(1).every((c) => c.event <= k) ? story : { chapters: story.chapters.filter((c, i) => i === 0 || c.event <= k), ticks: story.ticks, stretches: [] };
