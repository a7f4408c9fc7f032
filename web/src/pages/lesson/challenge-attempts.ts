// What is recorded of a challenge, and what counts. A run that began as the sample solution is not the reader's own, whatever they do
// to it, until they start over.

import { best } from "../../base/attempts";
import type { AttemptRecord } from "./record";
import { actionsIn, impossible, replayable, type LessonAttempt } from "./stored-attempts";

export class ChallengeAttempts {
  /** Whether the run in the challenge's figure is the reader's own. */
  own = true;

  constructor(private readonly record: AttemptRecord, readonly id: string, readonly isImpossible: boolean) {}

  /** Only the claim solves an impossible challenge, and only a run any other. Earlier releases noted the claim as a win without actions. */
  get #wins(): LessonAttempt[] {
    const isClaim = ({ answer, actions }: LessonAttempt): boolean => answer === impossible || (this.isImpossible && answer === undefined && actions === 0);
    return this.record.of(this.id).filter((a) => a.outcome === "right" && isClaim(a) === this.isImpossible);
  }

  /** The reader's best win. */
  get best(): LessonAttempt | undefined {
    return best(this.#wins);
  }

  /** The lines of their best run. Earlier releases didn't save every win's. */
  get lines(): string | undefined {
    return this.isImpossible ? undefined : best(replayable(this.#wins))?.answer;
  }

  /** Records the claim that it can't be done, and returns whether that is right. A wrong one shows the sample solution. */
  claim(): boolean {
    this.record.add(this.id, { own: true, outcome: this.isImpossible ? "right" : "wrong", answer: impossible });
    if (!this.isImpossible) this.shown();
    return this.isImpossible;
  }

  /** Records that the reader has been shown a solution. */
  shown(): void {
    this.record.add(this.id, { own: false, outcome: "none" });
  }

  /** Begins to check the figure's run, which may be replaced meanwhile. Returns a function that records how it ended. */
  check(): (reached: boolean, lines: string) => LessonAttempt {
    const { own } = this;
    return (reached, answer) => {
      const attempt: LessonAttempt = { own, outcome: reached ? "right" : "wrong", actions: actionsIn(answer), answer };
      this.record.add(this.id, attempt);
      return attempt;
    };
  }
}
