// Removes a student from this browser, for the next person at a shared computer.

import { leaveClass } from "../assignments/student/leave";
import { home } from "../../clients/class-client/api";
import { forgetClass, type Membership } from "../../clients/class-client/keys";
import { privateLinkButtons } from "../../assembly/class-ui/private-link";
import { h, setText } from "../../base/dom/dom";
import { thisBrowser } from "../../base/drafts/browser";
import { forget } from "../../clients/room-client/passes";
import { showDialog } from "../../assembly/room/title-row";
import { Words as HandIn } from "../../base/words/hand-in";
import * as Say from "../../base/words/student";
import { Words } from "../../base/words/student";

/** How long signing out waits for the list of the class's homework, in ms. */
const patienceMs = 2000;

/** Forgets the student's key, and this tab's pass for a meeting, which contains it. Their work stays. */
export function forgetKey({ id, code }: Membership): void {
  forgetClass("student", id);
  forget(code);
}

/** The names of the class's homework, or none if the server doesn't answer. */
function worksOf(member: Membership): Promise<string[]> {
  const works = home(member).then(({ homework }) => homework.map(({ work }) => work), () => []);
  return Promise.race([works, new Promise<string[]>((resolve) => setTimeout(resolve, patienceMs, []))]);
}

/** Returns whether the student has signed out. */
export function askToSignOut(member: Membership, { name, student }: { name: string; student?: string | undefined }, reason = ""): Promise<boolean> {
  const failure = h("p", { class: "fault", role: "alert" });
  const signOut = async (choice: "hide" | "erase"): Promise<void> => {
    const works = student ? await worksOf(member) : [];
    if (!dialog.open) return;
    if (!leaveClass({ course: member.id, key: member.key, student, works }, choice, thisBrowser)) return setText(failure, HandIn.cantHide);
    forgetKey(member);
    dialog.close(choice);
  };
  const button = (label: string, click: () => void, look = ""): HTMLElement => h("button", { type: "button", class: `ql-b ${look}`, click }, label);
  const dialog = showDialog(Say.signOutTitle(name), h("div", { class: "ql-sign-out" },
    reason && h("p", {}, h("b", {}, reason)),
    h("p", {}, Words.signOutNote),
    !reason && privateLinkButtons(member),
    h("p", {}, student ? Words.workNote : Words.workNoteNotAdmitted),
    failure,
    h("div", { class: "buttons" },
      button(student ? HandIn.signOutHide : HandIn.signOutKeep, () => void signOut("hide"), student && "main"),
      button(HandIn.signOutClear, () => void signOut("erase")),
      button(HandIn.cancel, () => dialog.close()))));
  dialog.classList.add("ql-student-dialog");
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue !== "")));
}
