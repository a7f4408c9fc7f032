// Chooses the sentences of the narration, and which of them is the headline.

import { isQuiet } from "../model/engine/run";
import { ended, sentence } from "../model/engine/sentences";
import { speedOf } from "../model/playback/player";
import type { View } from "../model/view/view";
import { chapterAt } from "../model/view/paced";
import { holdMs, playingTime } from "../model/playback/pacing";

export interface Sentence {
  readonly event: number;
  readonly t: number;
  readonly text: string;
  /** Whether it is the headline. */
  readonly large: boolean;
}

/** How long a chapter's caption stays the headline, in ms of paced playback. */
const captionMs = holdMs + 1000;

/** narrate returns the sentences to show, oldest first: at most one headline, and up to past others. */
export function narrate(view: View, past: number): Sentence[] {
  const { run, k, t } = view, now = run.event(k), caption = closingStep(view) ?? chapterCaption(view);
  const told = run.lines(k, past + 8).map((l) => say(view, l.event)).filter((s, i, all) => !all.slice(i + 1).some((later) => later.text === s.text));
  // While paused, describe the event even if the engine has no note for it.
  const plain = now && !isQuiet(now) && !view.playing && k > view.session.first && view.how !== "film" && told.at(-1)?.event !== k ? [say(view, k)] : [];
  const at = caption ? told.filter((s) => s.event <= caption.event).length : told.length - 1, latest = told[at];
  // A sentence is news for as long as three seconds of playback at the protocol's normal speed take.
  const headline = caption ?? (latest && { ...latest, large: t - latest.t <= Math.max(1_000_000, 3_000_000 * speedOf(view.decl)) });
  if (!headline) return plain;
  const differs = (s: Sentence): boolean => !gist(headline).includes(gist(s)) && !gist(s).includes(gist(headline));
  const after = [...told.slice(caption ? at : told.length), ...(caption && (!past || caption.t > run.timeOf(k)) ? [] : plain)].filter(differs).slice(-1).slice(0, caption ? past : 1);
  // A caption retells the events of its moment in other words.
  const before = told.slice(0, at).filter((s) => differs(s) && s.t !== caption?.t);
  return [...before.slice(Math.max(0, before.length + after.length - past)), headline, ...after];
}

/** A sentence without the differences in spacing that narration and captions may have. */
const gist = ({ text }: Sentence): string => text.replace(/\s/g, "");

function say({ run, mine, nodes }: View, event: number): Sentence {
  const e = run.event(event);
  return { event, t: run.timeOf(event), text: e ? sentence(e, run, mine.has(event), nodes) : "", large: false };
}

/** At the end of an incident, the explanation's step about the present, or else the answer, says more than whichever event happened last. */
function closingStep({ ending, story, k, t, stepped, lit }: View): Sentence | undefined {
  const step = ending?.outcome.steps?.at(-1);
  if (!ending || !step || stepped || lit === k || !story?.chapters.some((c) => c.question)) return undefined;
  return { event: k, t, text: step.event === k ? step.text : ending.outcome.title, large: true };
}

/** The current chapter's caption, while it is recent. It gives way to an event that the reader has stepped to, asked about or caused. */
function chapterCaption(view: View): Sentence | undefined {
  const { story, k, t, run, mine } = view, i = chapterAt(story?.chapters ?? [], k), chapter = story?.chapters[i];
  if (!story || !chapter || i === 0 || view.stepped || view.card?.step !== undefined || view.lit === k || mine.has(k)) return undefined;
  const { event, caption } = chapter, { stretches } = story, paced = t <= (stretches.at(-1)?.to ?? 0);
  const age = paced ? playingTime(stretches, t) - playingTime(stretches, chapter.t) : (t - chapter.t) / speedOf(view.decl) / 1000;
  // A skipped wait is short to play, but what came before it is old.
  if (age > captionMs || stretches.some((s) => s.wait && s.chapter === i && s.to <= t)) return undefined;
  if (caption && !mine.has(event)) return { event, t: chapter.t, text: ended(caption), large: true };
  // Somebody else may have acted since, while the room was paused.
  return run.lines(event, 1)[0]?.event === event && (k === event || !run.actions.includes(k)) ? { ...say(view, event), large: true } : undefined;
}
