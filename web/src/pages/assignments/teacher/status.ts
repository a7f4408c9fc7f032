// The strip above the grid: an assignment's dates, the grading progress, and the buttons that manage it.

import { h, setText } from "../../../base/dom/dom";
import type { GradingQueue } from "../../grading/queue";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { studentsLink, type SiteAddress } from "./links";
import { damagedCount, type LiveRoster } from "./roster";
import { showLinks, showSettings } from "./settings";

const button = (label: string, click: () => void): HTMLElement => h("button", { type: "button", class: "ql-b", click }, label);

function problems({ state, now }: LiveRoster, failure: string | undefined): string {
  if (state === "offline") return Words.offline;
  if (state === "revoked") return Words.keyReplaced;
  const damaged = damagedCount(now), lost = now.lostStudents ?? 0;
  return [damaged > 0 && Say.damaged(damaged), lost > 0 && Say.lostStudents(lost), failure && Say.notGraded(failure)].filter(Boolean).join(" ");
}

export class StatusStrip {
  readonly element: HTMLElement;
  readonly #dates = h("p");
  readonly #bar = h("progress", { "aria-label": Words.grading });
  readonly #count = h("span");
  readonly #pause = button(Words.pause, () => (this.queue.progress.canceled ? this.queue.resume() : this.queue.cancel()));
  readonly #progress = h("div", { class: "ql-grading" }, this.#bar, this.#count, this.#pause);
  readonly #problem = h("p", { class: "ql-caution", role: "status" });
  readonly #buttons: HTMLElement;
  /** Shown until someone joins. */
  readonly #invitation: HTMLElement;

  constructor(site: SiteAddress, private readonly live: LiveRoster, private readonly queue: GradingQueue) {
    this.#buttons = h("div", { class: "ql-assign-buttons" }, button(Words.links, () => showLinks(site, live)), button(Words.manage, () => showSettings(live)));
    this.#invitation = studentsLink(site, live.key.id);
    this.element = h("div", { class: "ql-assign-status" }, this.#dates, this.#progress, this.#buttons, this.#problem, this.#invitation);
  }

  /** failure says why some submissions have no grade, and changes that some have a different one than before. */
  update(failure: string | undefined, changes: string | undefined): void {
    const { now, state } = this.live, { graded, total, running, canceled } = this.queue.progress, deleted = state === "deleted";
    // A room's results can have several assignments.
    const title = location.pathname.includes(now.id) ? "" : Say.quoted(now.title);
    setText(this.#dates, [title, deleted ? Words.deleted : Say.due(now.due), !deleted && Say.deletes(now.deletes), !deleted && now.locked && Words.locked].filter(Boolean).join(" "));
    this.#bar.max = Math.max(total, 1);
    this.#bar.value = graded;
    setText(this.#count, Say.progress(graded, total));
    setText(this.#pause, canceled ? Words.resume : Words.pause);
    this.#pause.hidden = !running && !canceled;
    this.#progress.hidden = total === 0;
    setText(this.#problem, [problems(this.live, failure), changes].filter(Boolean).join(" "));
    this.#buttons.hidden = deleted;
    this.#invitation.hidden = deleted || now.students.length > 0;
  }
}
