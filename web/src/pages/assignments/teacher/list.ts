// The list of this browser's assignments. It shows what is stored at once, then what the server says.

import { fill, h } from "../../../base/dom/dom";
import { forgetGrades } from "../../grading/cache";
import type { Refusal } from "../../../clients/room-client/model";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { roster, type About } from "../api";
import { part } from "./form";
import { forget, remember, resultsPath, storedAssignments, type StoredAssignment } from "./keys";
import { damagedCount } from "./roster";

/** How long a key is kept after its assignment has expired, in ms. The administrator may restore the assignment. */
const keyGrace = 90 * 86_400_000;

function item(a: StoredAssignment): HTMLElement {
  const li = h("li");
  const show = (about: Pick<About, "title" | "due" | "deletes"> | undefined, ...status: (Node | string)[]): void =>
    fill(li, h("a", { href: resultsPath(a.id) }, about?.title ?? Words.untitled), h("div", {}, ...status), about && h("p", {}, `${Say.due(about.due)} ${Say.deletes(about.deletes)}`));
  const remove = (): void => {
    forget(a.id);
    void forgetGrades(a.id);
    li.remove();
  };
  show(a.known);
  roster({ id: a.id, key: a.key }).then((r) => {
    remember(a, r);
    show(r, Say.handedInCount(r.students.filter((s) => s.onTime ?? s.late).length, r.students.length), damagedCount(r) > 0 ? Say.damagedCount(damagedCount(r)) : "");
  }, ({ code, say }: Refusal) => {
    if (code === "damaged") show(a.known, say);
    else if (code !== "gone" && code !== "pass") show(a.known, Words.noCount);
    else if (code === "gone" && (a.known?.deletes ?? 0) + keyGrace < Date.now()) remove();
    // Until then, an assignment may come back from a backup. Only the teacher can give up its key.
    else show(a.known, code === "gone" ? Words.gone : Words.wrongKey, h("button", { type: "button", class: "ql-b", click: remove }, Words.removeFromList));
  });
  return li;
}

export function showList(): void {
  const all = storedAssignments().reverse();
  part("yours").hidden = all.length === 0;
  fill(part("list"), ...all.map(item));
}
