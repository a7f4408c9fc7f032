// The time scale of the chapters and of the full player's timeline. Each chapter has the same width. Within a chapter, distance is playing
// time, so the moments that play slowly are also the easiest to scrub to.

import type { Chapter } from "../../base/bridge/schema";
import type { Session } from "../engine/session";
import type { View } from "../view/view";
import type { Stretch } from "../view/paced";
import { playingTime, timeAfter } from "./pacing";

/** Stands in until the story has arrived, and where there is none. */
const untitled: readonly Chapter[] = [{ event: 0, t: 0, title: "" }];

/** What has been played past the end of the story takes at most this much of its last chapter's width. */
const maxOverrun = 0.5;

/** How far each run has been played since it last changed. The scale keeps that time, so that it doesn't shrink while the reader scrubs. */
const furthest = new WeakMap<Session, { edits: number; t: number }>();

export class Scale {
  readonly chapters: readonly Chapter[];
  /** Each chapter's stretches. */
  readonly stretches: readonly (readonly Stretch[])[];
  /** The time at the right edge. */
  readonly end: number;
  /** With end, it identifies the scale. */
  readonly key: unknown;

  constructor({ story, session, t, wanted, end: visible }: View) {
    const chapters = (this.chapters = story?.chapters.length ? story.chapters : untitled), paced = story?.stretches ?? [], before = furthest.get(session);
    const reached = Math.max(t, Math.min(visible, before?.edits === session.edits ? before.t : 0)), told = paced.at(-1)?.to;
    this.key = story;
    furthest.set(session, { edits: session.edits, t: reached });
    const end = (this.end = Math.max(reached, told ?? Math.max(wanted, chapters.at(-1)?.t ?? 0, 1)));
    this.stretches = chapters.map(({ t: from }, chapter) => {
      const next = chapters[chapter + 1], to = next?.t ?? end, own = paced.filter((s) => s.chapter === chapter);
      if (told === undefined) return to > from ? [{ chapter, from, to, ms: 1, wait: false }] : [];
      if (next || end === told) return own;
      const share = Math.min(maxOverrun, (end - told) / (end - from));
      return [...own, { chapter, from: told, to: end, ms: (playingTime(own, Infinity) * share) / (1 - share) || 1, wait: false }];
    });
  }

  /** The position of time t, from 0 to 1. */
  place(t: number): number {
    const done = (s: readonly Stretch[], i: number): number => (s.length ? playingTime(s, t) / playingTime(s, Infinity) : Number(t >= (this.chapters[i]?.t ?? 0)));
    return this.stretches.reduce((sum, s, i) => sum + done(s, i), 0) / this.stretches.length;
  }

  /** The time at a position. */
  timeAt(place: number): number {
    const count = this.stretches.length, x = Math.max(0, place * count), i = Math.min(count - 1, Math.floor(x)), own = this.stretches[i];
    return own?.length ? Math.round(timeAfter(own, (x - i) * playingTime(own, Infinity))) : (this.chapters[i]?.t ?? 0);
  }
}
