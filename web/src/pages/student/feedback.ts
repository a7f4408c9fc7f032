// Decides what a student's page says about one homework. The gradebook's preview of a release uses it too.

import type { Comment, OwnHomework, ReleasedGrade, Submission } from "../../clients/class-client/model";

export interface Feedback {
  /** Absent unless a submission has been graded. */
  readonly grade: ReleasedGrade | undefined;
  /** The graded submission, unless it has been replaced. */
  readonly graded: Submission | undefined;
  /** The grade is not for the submission that counts. */
  readonly superseded: boolean;
  /** The first one counts. */
  readonly submissions: readonly Submission[];
  /** On the graded submission. */
  readonly comment: string | undefined;
  /** Those that stand alone or are about another submission, newest submission first. */
  readonly otherComments: readonly Comment[];
  /** The time of the last release, or 0 if there is nothing to show. */
  readonly releasedAt: number;
}

export function feedbackOf({ grade: released, submissions = [], comments = [] }: OwnHomework): Feedback {
  // Earlier versions stored a grade of 0 to deliver a comment on missing work.
  const grade = released?.sha256 ? released : undefined;
  const own = comments.find(({ sha256 }) => sha256 === grade?.sha256);
  return {
    grade,
    graded: submissions.find(({ sha256 }) => sha256 === grade?.sha256),
    superseded: grade !== undefined && grade.sha256 !== submissions[0]?.sha256,
    submissions,
    comment: own?.text,
    otherComments: comments.filter((c) => c !== own).sort((a, b) => (b.handedIn ?? 0) - (a.handedIn ?? 0)),
    releasedAt: Math.max(grade?.at ?? 0, ...comments.map(({ at = 0 }) => at)),
  };
}
