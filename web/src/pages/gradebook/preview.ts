// Predicts what the server will send to a student after a release.

import type { Comment, Homework, OwnHomework, ReleasedGrade } from "../../clients/class-client/model";
import { isUnreleased } from "./comments";
import { currentRelease, scoreOf, type Standing } from "./release";

/** Reviews have no replays. A preview's buttons are inert, so any link stands for one. */
const someReplay = "#";

function gradeAfter(standing: Standing, now: number): ReleasedGrade | undefined {
  const { student, grade, review } = standing, score = scoreOf(standing);
  if (!grade) return review?.released;
  const released = currentRelease(student, review);
  const stays = released !== undefined && released.gradedWith === grade.gradedWith;
  return { ...(stays && review?.hasReplay && { replay: someReplay }), ...score, at: stays ? released.at : now };
}

function commentAfter(comment: Comment, now: number): Comment {
  const { sha256, attempt, handedIn, text, at = now } = comment;
  return { sha256, ...(attempt && { attempt }), ...(handedIn && { handedIn }), text, at: isUnreleased(comment) ? now : at };
}

/** now is the server's time. For a student with nothing new, the result is what they already see. */
export function afterRelease({ id, work, title, created, due }: Homework, standing: Standing, now: number): OwnHomework {
  const { onTime, late } = standing.student, grade = gradeAfter(standing, now);
  const withheld = grade && now <= due && { sha256: grade.sha256, points: grade.points, of: grade.of, at: grade.at, withheld: true };
  return {
    id, work, title, created, due,
    ...(grade && { grade: withheld || grade }),
    submissions: [onTime ?? [], late ?? []].flat().map((r) => ({ sha256: r.sha256, attempt: r.attempt, at: r.at, late: r === late })),
    comments: standing.comments.filter(({ text }) => text.trim()).map((c) => commentAfter(c, now)),
  };
}
