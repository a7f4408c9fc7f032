// Starts the Hand in bar, and connects its session to the browser: storage, other tabs, private links and leaving the page.

import css from "../../../../styles/hand-in.css";
import { membership, privatePath, remember } from "../../../clients/class-client/keys";
import { newKey } from "../../../clients/class-client/new-key";
import { LazyStyles } from "../../../base/dom/lazy-styles";
import { thisBrowser } from "../../../base/drafts/browser";
import type { Refusal } from "../../../clients/room-client/model";
import { Words } from "../../../base/words/hand-in";
import { about, handIn, join, own, saveDraft } from "../api";
import { Bar } from "./bar";
import { Dialog } from "./dialog";
import { downloadWork } from "./download";
import type { Work } from "./model";
import { rememberAssignment, rememberedAssignment } from "./pages";
import { browserStore, storageKey, sweep } from "./saved";
import { Session, type Environment } from "./session";
import { explain } from "./status";

const styles = new LazyStyles(css);
const linkRetryMs = 5000;

const environment = (work: Work): Environment => ({
  api: { about, join, own, saveDraft, handIn },
  browser: thisBrowser,
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
  newKey,
  classKey: (course) => membership("student", course)?.key,
  // The class page fills in the class's own name and its code.
  keepClassKey: ({ course = "", title }, key) => void remember({ name: title, code: "", ...membership("student", course), role: "student", id: course, key }),
  rescue: (text) => downloadWork(work.name, text),
  restart,
});

/** STUDENT.KEY from the private link that led here. arrival.ts puts it in the history entry, where it survives a reload. */
const pendingLink = (): string | undefined => (history.state as { student?: string } | null)?.student;
const dropLink = (): void => history.replaceState(null, "");

/** Reloads the page without its fragment, which may contain a design. */
function restart(): void {
  history.replaceState(history.state, "", location.pathname + location.search);
  location.reload();
}

/** Continues as the student of the private link, if there is one. While the server is down, it keeps trying. */
async function followLink(session: Session, dialog: Dialog, reported = false): Promise<void> {
  const link = pendingLink();
  if (link === undefined) return session.refresh();
  const [, key = ""] = link.split(".");
  // Opening the link may reload the page, which must not open it again.
  dropLink();
  try {
    const opened = await session.openLink({ id: session.id, key });
    // The class page asks whether to sign the other student out.
    if (!opened) location.replace(privatePath("student", { id: session.about?.course ?? "", key }));
    else if (reported) dialog.close();
  } catch (e) {
    const why = e as Refusal, temporary = why.code === "down" || why.code === "rate";
    if (!temporary || !reported) dialog.open("linkFailed", why.code === "pass" || why.code === "malformed" ? Words.badLink : explain(why));
    if (!temporary) return session.refresh();
    history.replaceState({ student: link }, "");
    setTimeout(() => void followLink(session, dialog, true), linkRetryMs);
  }
}

function listen(session: Session): void {
  document.addEventListener("visibilitychange", () => void (document.hidden ? session.saveDraft() : session.refresh()));
  addEventListener("pagehide", () => void session.saveDraft());
  addEventListener("online", () => session.retryNow());
  addEventListener("beforeunload", (e) => session.delivering && e.preventDefault());
  // Another tab, or a later page in this one, may have signed in or out.
  const followStudent = (): void => {
    const stored = browserStore(session.id).read();
    // It may also have said whose the work is, which can hide that.
    const answered = session.formerName !== undefined && !stored.former;
    if (!session.remembered || (stored.me?.key === session.key?.key && !answered)) return session.catchUp();
    session.end();
    restart();
  };
  addEventListener("storage", (e) => e.key === storageKey(session.id) && followStudent());
  addEventListener("pageshow", (e) => e.persisted && followStudent());
}

export async function mount(id: string, work: Work): Promise<void> {
  const session = new Session(id, work, environment(work));
  const dialog = new Dialog(session), bar = new Bar(session, dialog);
  let asked: string | undefined, failed = false, remembered = false;
  session.changed = () => {
    const { conflict, attempt, closed } = session, refused = attempt?.is === "refused";
    // Ask once about each version from another device, and never let a hand-in fail unnoticed.
    const question = session.formerName ?? conflict?.receipt.sha256;
    const view = refused && !failed ? "handIn" : question !== undefined && question !== asked ? "conflict" : undefined;
    [asked, failed] = [question, refused];
    if (view) dialog.interrupt(view);
    if (closed && rememberedAssignment() === id) rememberAssignment(undefined);
    if (!closed && session.about && !remembered) rememberAssignment(id);
    remembered = session.about !== undefined;
    bar.render();
    dialog.render();
  };
  styles.on(document.body);
  document.querySelector("main")?.before(bar.element);
  for (const translation of document.querySelectorAll<HTMLAnchorElement>("a[hreflang]")) translation.search = new URLSearchParams({ assignment: id }).toString();
  session.changed();
  // The deadline passes without an event.
  setInterval(() => session.changed(), 1000);
  listen(session);
  await followLink(session, dialog);
  if (session.about) sweep(session.about.now);
}
