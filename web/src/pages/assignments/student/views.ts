// The contents of the Hand in dialog.

import { classPath, privatePath } from "../../../clients/class-client/keys";
import { h } from "../../../base/dom/dom";
import { versionsButton } from "../../../base/drafts/versions-button";
import * as Say from "../../../base/words/hand-in";
import { Words } from "../../../base/words/hand-in";
import type { Receipt } from "../api";
import { receiptCode } from "../receipt-code";
import { downloadWork } from "./download";
import { lastSubmission, type Conflict, type Session } from "./session";
import { explain, lockedOut, needsName, outsideClass, status } from "./status";

export type View = "handIn" | "link" | "conflict" | "details" | "linkFailed";

export interface Context {
  readonly session: Session;
  /** The text in the name field. */
  name: string;
  /** Why the last action failed, or "". */
  failure: string;
  readonly busy: boolean;
  open(view: View, failure?: string): void;
  close(): void;
  /** Runs one action at a time, and shows its refusal. */
  run(action: () => Promise<unknown>): void;
}

type Child = HTMLElement | false | undefined | "";

const button = (label: string, click: () => void, look = ""): HTMLElement => h("button", { type: "button", class: `ql-b ${look}`, click }, label);
const buttons = (...all: Child[]): HTMLElement => h("div", { class: "buttons" }, ...all);
const note = (text: string): HTMLElement => h("p", { class: "dim" }, text);
const caution = (text: string): HTMLElement => h("p", { class: "caution" }, text);
const alert = (text: string): Child => text && h("p", { class: "fault", role: "alert" }, text);
const heading = (text: string): HTMLElement => h("h2", { id: "hand-in-heading", tabindex: -1 }, text);
const page = (title: string, ...children: Child[]): HTMLElement => h("div", {}, heading(title), ...children);
const closeButton = (c: Context, label: string = Words.close): HTMLElement => button(label, () => c.close());
const code = (c: Context, r: Receipt): string => receiptCode(c.session.me?.student ?? "", r);

/** The student's class page. It has their private link and Sign out. */
export const classHome = (course: string): string => `${classPath("student", course)}?stay`;
const linkTo = (href: string, label: string, look = ""): HTMLElement => h("a", { class: `ql-b ${look}`, href }, label);

/** A form that asks for the student's name if it isn't known yet. */
function form(c: Context, view: View, title: string, label: string, submit: (name: string) => void, ...children: Child[]): HTMLElement {
  const { about, revoked } = c.session, asksName = needsName(c.session);
  const field = h("input", { class: "ql-in", autocomplete: "name", required: true, autofocus: true, input: () => (c.name = field.value) });
  field.value = c.name;
  const submitted = (e: Event): void => {
    e.preventDefault();
    if (!asksName || c.name.trim()) submit(asksName ? c.name.trim() : "");
    else c.open(view, Words.nameMissing);
  };
  return h("form", { submit: submitted },
    heading(title),
    revoked && caution(c.session.whyRevoked),
    asksName ? h("label", { class: "ql-field" }, h("span", {}, Words.name), field) : who(c),
    asksName && note(Say.privacy(about?.deletes)),
    ...children,
    buttons(h("button", { class: "ql-b main", autofocus: !asksName, "aria-disabled": c.busy && "true" }, label), closeButton(c, Words.cancel)));
}

function who(c: Context): Child {
  const { me, about } = c.session;
  const notYou = about?.course && linkTo(classHome(about.course), Words.notYou);
  return me && h("p", { class: "row" }, h("span", {}, Say.signedIn(me.name)), notYou);
}

function review(c: Context): Child {
  const element = c.session.work.review?.();
  for (const link of element?.querySelectorAll("a") ?? []) link.addEventListener("click", () => c.close());
  return element;
}

function joinClass(c: Context, course: string): HTMLElement {
  const hasAsked = c.session.classKey !== undefined;
  const next = hasAsked ? linkTo(classHome(course), Words.backToClass, "main") : linkTo("/room", Words.enterCode, "main");
  return page(Words.joinFirst, h("p", {}, hasAsked ? Words.notAdmitted : Words.classOnly), note(Words.workStays),
    buttons(next, downloadButton(c), closeButton(c)));
}

function joiningClosed(c: Context): HTMLElement {
  const { revoked, whyRevoked } = c.session;
  return page(Words.joiningClosed, alert(revoked ? whyRevoked : Words.locked), note(Words.workKept), buttons(downloadButton(c), closeButton(c)));
}

function handIn(c: Context): HTMLElement {
  const { session } = c, { attempt, about, me, work, pastDue } = session;
  if (attempt?.is === "received") return receipt(c, attempt.receipt);
  if (attempt?.is === "sending") return page(Words.sending, buttons(closeButton(c)));
  if (attempt?.is === "waiting") {
    return page(Words.notYet, alert(explain(attempt.why)), h("p", {}, Words.keepOpen), pastDue && caution(Words.lateUnlessArrived),
      buttons(button(Words.tryNow, () => session.retryNow(), "main"), button(Words.stopTrying, () => session.stopTrying()), downloadButton(c), closeButton(c)));
  }
  if (session.closed) return page(Words.notHandedIn, alert(Words.goneRefusal), note(Words.draftIntact), buttons(downloadButton(c), closeButton(c)));
  // Only the assignment's description tells whether a name is needed.
  if (!about && !session.problem) return page(Words.loading, buttons(closeButton(c)));
  if (lockedOut(session)) return joiningClosed(c);
  if (about?.course && outsideClass(session)) return joinClass(c, about.course);
  if (session.formerName) return whoseWork(c, session.formerName);
  if (session.conflict) return conflict(c, session.conflict, attempt && Words.stale);
  const refusal = attempt?.is === "refused" && attempt.why, lost = [me?.onTime, me?.late].filter((r) => r?.damaged);
  const unchanged = [lastSubmission(me), ...lost].some((r) => r?.sha256 === session.hash);
  return form(c, "handIn", refusal ? Words.refused : Say.handInTitle(about?.title ?? Words.assignment), pastDue && !unchanged ? Words.handInLate : Words.handIn, (name) => {
    c.failure = "";
    void session.handIn(name);
  },
  alert(c.failure || (refusal && !(session.revoked && refusal.code === "pass") ? explain(refusal) : "")),
  refusal && note(Words.draftIntact),
  work.untouched() ? caution(Words.untouched) : work.borrowed?.() && caution(Words.borrowed),
  !refusal && review(c),
  lost.length > 0 && caution(Words.submissionLostNote),
  unchanged ? lost.length === 0 && note(Words.unchanged) : pastDue ? caution(me?.onTime ? `${Words.markedLate} ${Words.onTimeKept}` : Words.markedLate) : !refusal && note(Words.again));
}

function receipt(c: Context, r: Receipt): HTMLElement {
  const row = (term: string, value: string): HTMLElement[] => [h("dt", {}, term), h("dd", {}, value)];
  const { about, remembered } = c.session;
  // A student who came by the assignment's link has never seen the class page, and may not know the class's code.
  const next = about?.joinable ? button(Words.getLink, () => c.open("link"), "main") : linkTo(classHome(about?.course ?? ""), Words.backToClass, "main");
  return page(Words.handedIn,
    h("p", {}, c.session.about?.title),
    h("dl", {}, ...row(Words.receiptName, c.session.me?.name ?? ""), ...row(Words.receiptTime, Say.exactly(r.at)),
      ...row(Words.receiptAttempt, Say.attempt(r.attempt, r.late)), ...row(Words.receiptCode, code(c, r))),
    note(Words.gradeOnClassPage),
    about?.joinable && (remembered ? note(Words.saveLink) : caution(Words.notRemembered)),
    buttons(next, closeButton(c)));
}

function link(c: Context): HTMLElement {
  const { session } = c, { about, key, problem, unsaved } = session;
  if (outsideClass(session)) return details(c);
  if (session.formerName) return whoseWork(c, session.formerName);
  if (session.conflict) return conflict(c, session.conflict);
  if (lockedOut(session)) return joiningClosed(c);
  if (!key && !needsName(session)) return page(Words.loading, buttons(closeButton(c)));
  if (!key) return form(c, "link", Words.otherDevice, Words.getLink, (name) => c.run(() => session.join(name).then(() => session.saveDraft())), alert(c.failure));
  // share/copy-button.ts handles the button, also where there is no Clipboard API.
  const copy = h("button", { type: "button", class: "ql-b main", "data-copy": "hand-in-link" }, Words.copy);
  copy.dataset["copied"] = Words.copied;
  const address = new URL(privatePath("student", { id: about?.course ?? "", key: key.key }), location.href).href;
  const draft = unsaved ? Words.savingDraft : session.work.untouched() || session.work.borrowed?.() ? Words.noDraft : Words.draftSaved;
  return page(Words.privateLink, h("p", {}, Words.linkNote), h("code", { id: "hand-in-link" }, address),
    unsaved && problem ? alert(Say.draftFailed(explain(problem))) : h("p", { class: "dim", role: "status" }, draft),
    buttons(copy, closeButton(c)));
}

function conflict(c: Context, { text, receipt: r }: Conflict, refusal = "", resolved?: () => void): HTMLElement {
  const { session } = c, own = session.work.text(), ownLines = own.split("\n"), otherLines = text.split("\n");
  // Two versions usually start alike, so the previews start just above the first difference.
  const skipped = Math.max([...otherLines, undefined].findIndex((line, i) => line !== ownLines[i]) - 1, 0);
  const preview = (content: string): string => (skipped ? "…\n" : "") + content.split("\n").slice(skipped).join("\n");
  const version = (title: string, content: string, label: string, keep: "here" | "server"): HTMLElement =>
    h("section", {}, h("h3", {}, title), h("pre", { tabindex: 0 }, preview(content)), button(label, () => c.run(() => session.resolve(keep).then(resolved))));
  return page(refusal ? Words.refused : Words.twoVersions, alert(refusal), h("p", {}, Words.conflictNote),
    version(Say.otherVersion(Say.when(r.at, session.now), r.attempt > 0), text, Words.useServer, "server"),
    version(Words.thisDevice, own, Words.keepHere, "here"),
    buttons(closeButton(c, Words.cancel)));
}

function whoseWork(c: Context, former: string): HTMLElement {
  const answer = (label: string, mine: boolean, look = ""): HTMLElement => button(label, () => c.run(async () => {
    c.session.claim(mine);
    c.close();
  }), look);
  return page(Words.whoseWork, h("p", {}, Say.formerStudent(former, c.session.me?.name ?? "")), note(Words.hiddenNote), alert(c.failure),
    buttons(answer(Words.notMine, false, "main"), answer(Words.mine, true)));
}

const downloadButton = ({ session: { work } }: Context): HTMLElement => button(Words.downloadWork, () => downloadWork(work.name, work.text()));

function details(c: Context): HTMLElement {
  const { session } = c, { about, me, work, closed } = session, receipts = closed ? [] : [me?.onTime, me?.late].flatMap((r) => r ?? []);
  if (session.formerName) return whoseWork(c, session.formerName);
  const versions = versionsButton({
    draft: () => session.draft,
    restore: (text) => c.run(() => session.restore(text).then(() => c.close())),
    show: (text) => work.show?.(text) ?? text,
  });
  const version = (label: string, text: () => Promise<string>): HTMLElement => h("li", { class: "row" }, h("span", {}, label),
    button(Words.download, () => c.run(async () => downloadWork(session.work.name, await text()))),
    button(Words.restore, () => c.run(async () => session.restore(await text()).then(() => c.close()))));
  const list = (title: string, items: HTMLElement[]): Child => items.length > 0 && h("section", {}, h("h3", {}, title), h("ul", {}, ...items));
  return page(about?.title ?? Words.assignment,
    h("p", {}, h("b", {}, status(session).text)),
    about && !closed && h("p", {}, Say.due(Say.deadline(about.due), session.pastDue)),
    who(c),
    !closed && review(c),
    list(Words.submissions, receipts.map((r) => version(Say.submission(r.attempt, r.late, Say.exactly(r.at), code(c, r)), () => session.submission(r)))),
    receipts.length > 0 && note(Words.restoreNote),
    alert(c.failure || (session.problem && !closed ? explain(session.problem) : "")),
    !closed && note(Say.privacy(about?.deletes)),
    buttons(!closed && session.joinable && button(Words.otherDevice, () => c.open("link")), versions, closeButton(c)));
}

export const views: Readonly<Record<View, (c: Context) => HTMLElement>> = {
  handIn, link, details,
  conflict: (c) => (c.session.conflict ? conflict(c, c.session.conflict, "", () => c.close()) : details(c)),
  linkFailed: (c) => page(Words.linkFailed, alert(c.failure), note(Words.draftIntact), buttons(closeButton(c))),
};
