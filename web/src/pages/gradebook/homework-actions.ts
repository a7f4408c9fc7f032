// The controls in an assignment's heading: releasing its grades, and the dialog that manages it.

import { deleteAssignment } from "../assignments/api";
import { studentsLink } from "../assignments/teacher/links";
import { archiveButton, deadlineForm, help } from "../assignments/teacher/settings";
import { siteAddress } from "../../clients/class-client/site-address";
import { h, setAttr, setText } from "../../base/dom/dom";
import { drawSign, icon } from "../../drawing/draw/icon";
import { confirmed, later } from "../results/detail";
import { showDialog } from "../../assembly/room/title-row";
import { Words as Assign } from "../../base/words/assign";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import type { HomeworkRecord } from "./homework-record";
import { showRegrades } from "./regrade-dialog";
import type { Standing } from "./release";
import { releaseLabel, showRelease } from "./release-dialog";

const moreSign = "M10 4V5M10 9.5V10.5M10 15V16";

export class HomeworkActions {
  readonly #release = h("button", { type: "button", class: "ql-b", click: () => this.#pressRelease() });
  readonly #review = h("button", { type: "button", class: "ql-b", click: () => this.#pressReview() });
  readonly #date = h("span");
  readonly #released = h("span", { class: "good" }, icon("ok"), this.#date);
  readonly #deadline = h("button", { type: "button", class: "ql-as-link", click: () => this.#manage() }, Assign.changeDeadline);
  readonly #more = h("button", { type: "button", class: "ql-b quiet", title: Assign.manage, click: () => this.#manage() }, drawSign(moreSign));
  readonly element = h("div", { class: "ql-column-actions" }, this.#release, this.#review, this.#released, this.#deadline, this.#more);

  constructor(
    private readonly record: HomeworkRecord, private readonly refresh: () => Promise<void>, private readonly namesHidden: () => boolean,
    private readonly deleted: () => Promise<void>,
  ) {
    setAttr(this.#more, "aria-label", Say.about(Assign.manage, record.homework.title));
  }

  update(pending: readonly Standing[], regraded: number, past: boolean): void {
    const { released } = this.record.homework, releasable = pending.length;
    if (releasable === 0 && document.activeElement === this.#release) this.#more.focus();
    if (regraded === 0 && document.activeElement === this.#review) this.#more.focus();
    setText(this.#review, Say.review(regraded));
    this.#review.hidden = regraded === 0;
    setText(this.#release, releaseLabel(pending));
    setText(this.#date, released ? Say.released(released) : "");
    this.#release.classList.toggle("main", past);
    this.#release.hidden = releasable === 0;
    this.#released.hidden = releasable > 0 || regraded > 0 || !released;
    this.#deadline.hidden = releasable > 0 || Boolean(released);
  }

  #pressRelease(): void {
    if (this.#release.hasAttribute("aria-disabled")) return;
    showRelease(this.record, this.namesHidden(), (shown) => void this.#send(shown));
  }

  #pressReview(): void {
    showRegrades(this.record, this.namesHidden(), (chosen) => void this.#send(chosen));
  }

  async #send(chosen: readonly Standing[]): Promise<void> {
    setAttr(this.#release, "aria-disabled", "true");
    await this.record.release(chosen);
    await this.refresh();
    setAttr(this.#release, "aria-disabled", undefined);
  }

  #manage(): void {
    const { key, roster } = this.record;
    if (!roster) return;
    const remove = async (): Promise<void> => {
      await deleteAssignment(key);
      dialog.close();
      await this.deleted();
    };
    const dialog = showDialog(roster.title, h("div", { class: "ql-assign-settings" },
      roster.joinable && h("div", {}, later(siteAddress().then((site) => studentsLink(site, key.id))), help(Words.lockLink)),
      deadlineForm(key, { ...roster, now: this.record.now }, () => void this.refresh()),
      archiveButton(key, roster.title),
      confirmed(Assign.deleteAssignment, roster.joinable ? Words.deleteJoinableQuestion : Assign.deleteAssignmentQuestion, remove)));
  }
}
