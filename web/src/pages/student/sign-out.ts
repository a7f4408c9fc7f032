// Removes a student from this browser, for the next person at a shared computer.

import { forgetAssignment, homeworkOf } from "../assignments/student/saved";
import { forgetClass, type Membership } from "../../clients/class-client/keys";
import { privateLinkButtons } from "../../assembly/class-ui/private-link";
import { h } from "../../base/dom/dom";
import { saveDraft } from "../lab/storage";
import { Notes } from "../page/kept";
import { forget } from "../../clients/room-client/passes";
import { showDialog } from "../../assembly/room/title-row";
import { Words as HandIn } from "../../base/words/hand-in";
import * as Say from "../../base/words/student";
import { Words } from "../../base/words/student";

/** work is lab/ID, lesson/ID or design/NAME. */
function clearWork(work: string): void {
  const [kind, name = ""] = work.split("/");
  if (kind === "lab") saveDraft(name, undefined);
  else new Notes(kind === "lesson" ? name : work).forget();
}

/** Forgets the student's key, and this tab's pass for a meeting, which contains it. Their work stays. */
export function forgetKey({ id, code }: Membership): void {
  forgetClass("student", id);
  forget(code);
}

function signOut(member: Membership, work: "clear" | "keep"): void {
  forgetKey(member);
  for (const homework of homeworkOf(member.id)) {
    if (work === "clear") clearWork(homework.work);
    // This comes last, because it makes the homework's open tabs reload.
    forgetAssignment(homework.id);
  }
}

/** Returns whether the student has signed out. */
export function askToSignOut(member: Membership, name: string, reason = ""): Promise<boolean> {
  const choice = (label: string, work?: "clear" | "keep"): HTMLElement => {
    const click = (): void => {
      if (work) signOut(member, work);
      dialog.close(work);
    };
    return h("button", { type: "button", class: work === "clear" ? "ql-b main" : "ql-b", click }, label);
  };
  const dialog = showDialog(Say.signOutTitle(name), h("div", { class: "ql-sign-out" },
    reason && h("p", {}, h("b", {}, reason)),
    h("p", {}, Words.signOutNote),
    !reason && privateLinkButtons(member),
    h("p", {}, Words.workNote),
    h("div", { class: "buttons" }, choice(HandIn.signOutClear, "clear"), choice(HandIn.signOutKeep, "keep"), choice(HandIn.cancel))));
  dialog.classList.add("ql-student-dialog");
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue !== "")));
}
