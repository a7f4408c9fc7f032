// What the Hand in bar says about a session.

import type { Refusal } from "../../../clients/room-client/model";
import * as Say from "../../../base/words/hand-in";
import { Words } from "../../../base/words/hand-in";
import { isTemporary, lastSubmission, type Session } from "./session";

export interface Status {
  readonly text: string;
  readonly tone: "" | "good" | "doubt" | "fault";
}

/** Whether the browser has no key that the class accepts. */
function lacksKey({ me, classKey, problem, revoked }: Session): boolean {
  const refused = problem !== undefined && !isTemporary(problem);
  return !me && (!classKey || revoked || refused);
}

/** Whether the student has to join with the class's code before they can hand in. */
export const outsideClass = (session: Session): boolean => !session.joinable && lacksKey(session);

/** Whether the student came by the assignment's link, and it admits no one. Someone who has asked with the class's code is not. */
export const lockedOut = (session: Session): boolean =>
  outsideClass(session) && Boolean(session.about?.locked) && (session.revoked || !session.classKey);

/** Whether the student joins the class here, by giving a name. */
export const needsName = (session: Session): boolean => session.joinable && lacksKey(session);

export function status(session: Session): Status {
  const { attempt, closed } = session, last = lastSubmission(session.me);
  if (closed) return { text: closed === "gone" ? Words.gone : Words.elsewhere, tone: "fault" };
  if (attempt?.is === "sending") return { text: Words.sending, tone: "" };
  if (attempt?.is === "waiting") return { text: Words.waiting, tone: "fault" };
  if (lockedOut(session)) return session.revoked ? { text: Words.keyRevoked, tone: "fault" } : { text: Words.joiningClosed, tone: "doubt" };
  if (outsideClass(session)) return { text: Words.joinFirst, tone: "doubt" };
  if (session.revoked) return { text: Words.keyRevoked, tone: "fault" };
  if (session.formerName) return { text: Words.whoseWork, tone: "doubt" };
  if (session.conflict) return { text: Words.twoVersions, tone: "doubt" };
  if (last?.damaged) return { text: Words.submissionLost, tone: "fault" };
  if (last?.sha256 === session.hash) return { text: Say.handedIn(Say.when(last.at, session.now), last.attempt, last.late), tone: "good" };
  if (attempt?.is === "refused") return { text: Words.refused, tone: "fault" };
  if (last) return { text: Words.changed, tone: "doubt" };
  return { text: session.about || session.problem ? Words.notHandedIn : Words.loading, tone: "" };
}

/** A failure in the background that the student should know about, or "". */
export function warning({ problem, closed, me, unsaved }: Session): string {
  if (closed) return closed === "gone" ? Words.goneNote : "";
  if (problem?.code === "down") return Words.unreachable;
  return problem && me && unsaved ? Words.draftNotSaved : "";
}

/** A refusal, with what the student can do about it. */
export function explain({ code, say }: Refusal): string {
  switch (code) {
    case "locked": return Words.locked;
    case "gone": return Words.goneRefusal;
    case "down": return Words.noAnswer;
    default: return say;
  }
}
