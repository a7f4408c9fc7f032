// The notice of a violation or of the end of the run, with suggested next steps.

import { ended as sentenceOf } from "../model/engine/sentences";
import type { Hands, View } from "../model/view/view";
import { Words } from "../base/words/player";
import type { Notice } from "./notice";
import type { FigureOptions } from "./options";
import { violationText } from "./violation";

/** What the notice needs from the figure. */
export interface EndNoticeHost extends Pick<Hands, "back" | "why" | "scenario"> {
  readonly element: HTMLElement;
  readonly options: FigureOptions;
  readonly notice: Notice;
  readonly unseen: boolean;
}

/** Shows or hides the notice, and returns whether it shows. showed: the result for the previous view. */
export function updateEndNotice(host: EndNoticeHost, view: View, showed: boolean): boolean {
  const { notice } = host, { session, k } = view, problem = violationText(view);
  // The visible run may end before the computed one. Don't announce the end until the reader gets there.
  const ended = k >= session.run.count ? session.ended : undefined, over = Boolean(problem ?? ended);
  // The end card says the same. During playback the chapters do, and a notice that comes and goes would move the stage.
  // A room keeps playing after its run has ended.
  const onCard = (view.decl.recording && view.story?.outcome) || view.ending;
  const inChapters = view.playing && view.story && session.ahead;
  const shows = over && !host.unseen && !onCard && !inChapters;
  if (showed && !shows) notice.hide();
  host.element.classList.toggle("over", over);
  if (!shows) return false;
  const back = { label: Words.stepBack, go: () => host.back() };
  const edit = host.options.view ? [] : [{ label: Words.editTheScenario, go: () => host.scenario() }];
  if (problem) notice.outcome(sentenceOf(problem), true, back, { label: Words.why, go: () => host.why(k) });
  else notice.outcome(ended?.text ?? "", false, back, ...edit);
  return true;
}
