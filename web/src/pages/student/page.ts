// Keeps the student's page up to date, and leaves it for a meeting when one starts.

import * as api from "../../clients/class-client/api";
import { studentMembership } from "../../clients/class-client/joining";
import { classPath, membership, remember, type Membership } from "../../clients/class-client/keys";
import { goToMeeting } from "../../clients/class-client/meeting";
import type { Home, Status } from "../../clients/class-client/model";
import { fill, h } from "../../base/dom/dom";
import { read, write } from "../page/kept";
import type { Refusal } from "../../clients/room-client/model";
import { Words } from "../../base/words/student";
import { feedbackOf } from "./feedback";
import { currentForMs } from "./freshness";
import { openLink } from "./private-link";
import * as views from "./views";
import { noteVisit, visit } from "./visit";

/** Changes when the status shows that the homework on the page is out of date. */
const versionOf = ({ key }: Membership, { student, about }: Status): string => [key, student, about?.news].join();

/** Returns a function that replaces an element. If the text is the same, it leaves the focus and the open cards alone. */
function slot(element: Element): (next: HTMLElement) => void {
  let text = element.textContent;
  return (next) => {
    if (next.textContent === text) return;
    text = next.textContent;
    element.replaceWith(next);
    element = next;
  };
}

export class HomePage {
  readonly #header: (next: HTMLElement) => void;
  readonly #banner: (next: HTMLElement) => void;
  readonly #content: (next: HTMLElement) => void;
  /** The student of a private link, in a browser that stores nothing. */
  #unstored: Membership | undefined;
  /** Which homework is on the page, and when to fetch it again, by this device's clock. */
  #shown: { readonly version: string; readonly until: number } | undefined;
  /** The time of the newest grade that the student had seen before this visit. */
  #seenUntil: number | undefined;
  /** The page shows a final message. */
  #ended = false;

  constructor(root: HTMLElement, private readonly id: string) {
    const header = root.querySelector("header") ?? h("header");
    const banner = h("p", { hidden: true });
    const content = h("div");
    fill(root, header, h("div", { class: "banner", role: "status" }, banner), content);
    this.#header = slot(header);
    this.#banner = slot(banner);
    this.#content = slot(content);
  }

  /** Another tab can change it at any time. */
  get #member(): Membership | undefined {
    return this.#unstored ?? membership("student", this.id);
  }

  /** returned means that the student was elsewhere, and may have handed something in. */
  async update(returned: boolean): Promise<void> {
    const inDialog = document.querySelector("dialog[open]") !== null;
    if (this.#ended || inDialog) return;
    if (returned) this.#shown = undefined;
    try {
      await this.#followLink();
      const member = this.#member;
      if (member) await this.#refresh(member);
      else this.#showOnly(views.message(Words.stranger, Words.strangerNote, Words.enterCode, "/room"));
    } catch (e) {
      this.#explain(e as Refusal);
    }
  }

  async #followLink(): Promise<void> {
    const key = visit().student;
    if (key === undefined) return;
    const member = await openLink({ id: this.id, key });
    if (!remember(member)) this.#unstored = member;
    noteVisit({ student: undefined });
  }

  async #refresh(known: Membership): Promise<void> {
    const status = await api.status(known);
    const signedOutMeanwhile = this.#member?.key !== known.key;
    if (signedOutMeanwhile) return;
    const member = studentMembership(status, known.key, known.code);
    remember(member);
    document.title = status.className;
    this.#header(h("header", {}, h("h1", { dir: "auto" }, status.className), h("span", { dir: "auto" }, status.name.includes(",") ? status.name : status.name.split(" ")[0])));
    if (status.state === "waiting") return this.#showOnly(views.waiting(member, status));
    if (status.state === "refused") return this.#showOnly(views.shutOut(member, Words.refused, Words.refusedNote));
    if (await this.#followMeeting(status)) return;
    const isCurrent = this.#shown?.version === versionOf(member, status) && Date.now() < this.#shown.until;
    if (!isCurrent) this.#showHome(member, await api.home(member));
  }

  /** Joins the meeting in progress, unless the student has come out of it. Returns whether the browser is leaving. */
  async #followMeeting({ about }: Status): Promise<boolean> {
    const live = about?.live;
    if (new URLSearchParams(location.search).has("stay")) noteVisit({ left: live });
    if (this.#unstored) this.#banner(h("p", { class: "doubt" }, Words.notRemembered));
    else if (!live) this.#banner(h("p", { class: "dim" }, Words.joinsByItself));
    else if (live === visit().left) this.#offerMeeting();
    else return this.#join();
    return false;
  }

  #offerMeeting(): void {
    const click = (): void => void this.#join();
    this.#banner(h("p", { class: "row" },
      h("b", {}, Words.live), h("button", { type: "button", class: "ql-b main", click }, Words.returnToClass)));
  }

  async #join(): Promise<boolean> {
    const member = this.#member;
    try {
      return member !== undefined && (await goToMeeting(member));
    } catch (e) {
      this.#warn(e as Refusal);
      return false;
    }
  }

  #showHome(member: Membership, home: Home): void {
    const seenItem = `ql-grades-seen:${home.student}`;
    this.#seenUntil ??= read<{ until: number }>(seenItem).until ?? 0;
    this.#content(views.homeworkAndGrades(member, home, this.#seenUntil));
    this.#shown = { version: versionOf(member, home), until: Date.now() + currentForMs(home) };
    write(seenItem, { until: Math.max(0, ...home.homework.map((w) => feedbackOf(w).releasedAt)) });
  }

  #showOnly(view: HTMLElement): void {
    this.#shown = undefined;
    // The banner is a live region, so a screen reader announces the new state.
    this.#banner(h("p", { class: "ql-vh" }, view.querySelector("h2")?.textContent));
    this.#content(view);
  }

  #explain(why: Refusal): void {
    const member = this.#member;
    const badKey = why.code === "pass" || why.code === "malformed";
    if (why.code === "gone") {
      this.#end(views.gone(member));
    } else if (badKey && visit().student !== undefined) {
      const [label, href] = member ? [Words.continue, classPath("student", this.id)] : [Words.enterCode, "/room"];
      this.#end(views.message(Words.linkFailed, Words.badLink, label, href));
    } else if (badKey && member) {
      this.#end(views.shutOut(member, Words.revoked, Words.revokedNote));
    } else this.#warn(why);
  }

  #warn({ code, say }: Refusal): void {
    this.#banner(h("p", { class: "fault" }, code === "down" ? Words.unreachable : say));
  }

  #end(view: HTMLElement): void {
    this.#ended = true;
    noteVisit({ student: undefined });
    this.#showOnly(view);
  }
}
