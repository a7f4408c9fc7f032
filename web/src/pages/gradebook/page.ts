// Puts the gradebook together: the results page, with a title row, join requests and the private link around it.

import { adoptAssignmentKeys, classOfAssignment } from "../../clients/class-client/assignment-keys";
import { classPath, membership, remember } from "../../clients/class-client/keys";
import { privateLinkButtons } from "../../assembly/class-ui/private-link";
import { JoinRequests } from "../../assembly/class-ui/requests";
import { fill, h, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { numbering } from "../results/aliases";
import { reasonOf } from "../results/detail";
import { ResultsPage } from "../results/page";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { Words as Results } from "../../base/words/results";
import { fromFragment, openClass, type Access } from "./access";
import { ColumnGroups } from "./column-groups";
import { meetingDay, meetingTitle } from "./meeting-columns";
import { ClassSource } from "./source";
import { Term } from "./term";
import { TitleRow } from "./title-row";
import { FloodNotice } from "./undo-joins";

const pollMs = 5000;
/** Updates are batched for this long, in ms. */
const updateDelay = 200;

function showRefusal(root: HTMLElement, id: string, why: unknown): void {
  const onward = membership("student", id)
    ? h("a", { href: classPath("student", id) }, Words.ownPage)
    : h("a", { href: "/teach" }, Words.yourClasses);
  fill(root,
    h("h1", { class: "ql-vh" }, Results.results),
    h("p", { class: "ql-results-message", role: "alert" }, reasonOf(why, Results.failed), " ", onward));
}

class Gradebook {
  readonly #term: Term;
  readonly #source: ClassSource;
  readonly #results: ResultsPage;
  readonly #groups: ColumnGroups;
  readonly #title: TitleRow;
  readonly #requests: JoinRequests;
  readonly #flood: FloodNotice;
  readonly #hiddenRequests = h("p", { class: "ql-hidden-requests" });
  readonly #problems = h("p", { class: "ql-results-warning", role: "status" });
  readonly #meetingName = h("h2", { tabindex: -1 });
  readonly #meetingBar = h("div", { class: "ql-meeting-bar" }, this.#meetingName, h("a", { href: "#" }, Words.wholeTerm));
  readonly #dates = h("small");
  #updateTimer: ReturnType<typeof setTimeout> | undefined;
  #pollTimer: ReturnType<typeof setTimeout> | undefined;
  #closed = false;

  constructor(private readonly root: HTMLElement, private readonly access: Access) {
    const { teacher, overview } = access, body = h("div", { class: "ql-results-page" });
    this.#term = new Term(teacher, overview, () => this.#updateSoon());
    this.#requests = new JoinRequests(teacher, () => void this.#term.refresh());
    this.#source = new ClassSource(this.#term, this.#requests, () => this.#results.namesHidden);
    this.#results = new ResultsPage(body, this.#source, numbering(teacher.id));
    this.#groups = new ColumnGroups(this.#results.grid.element);
    this.#title = new TitleRow(this.#term, teacher);
    this.#flood = new FloodNotice(this.#term, () => this.#results.grid.focus());
    this.#results.grid.element.before(this.#problems, this.#meetingBar);
    body.append(h("div", { class: "ql-gradebook-side" },
      h("div", { class: "ql-gradebook-requests" }, this.#requests.element),
      this.#hiddenRequests,
      this.#results.panel,
      h("section", { class: "ql-gradebook-link" },
        h("h2", {}, icon("lock"), Words.privateLink), h("p", {}, Words.privateLinkAbout), privateLinkButtons(teacher), this.#dates)));
    fill(root, this.#title.element, this.#flood.outcome, this.#flood.element, body);
  }

  /** homework is the ID of an assignment whose column to show, or "". */
  start(homework: string): void {
    void this.#term.open().then(() => this.#pollLater());
    this.#showView();
    this.#results.grid.reveal(homework);
    addEventListener("hashchange", () => {
      const selectsView = !location.hash || fromFragment("meeting");
      if (!selectsView) return;
      this.#showView();
      if (this.#term.viewed) this.#meetingName.focus();
      else this.#results.grid.focus();
    });
    document.addEventListener("visibilitychange", () => void this.#poll());
    addEventListener("beforeunload", (e) => {
      const typing = this.#term.homework.filter(({ drafts }) => drafts.unsaved.size > 0);
      for (const { drafts } of typing) void drafts.flush();
      if (typing.length > 0) e.preventDefault();
    });
  }

  async #poll(): Promise<void> {
    if (document.hidden || this.#closed) return;
    // Another tab, or one that the Back button restores, still has the key in memory.
    const signedOut = this.access.stored && !membership("teacher", this.access.teacher.id);
    if (signedOut) return location.replace("/teach");
    await this.#term.refresh();
    this.#pollLater();
  }

  #pollLater(): void {
    clearTimeout(this.#pollTimer);
    this.#pollTimer = setTimeout(() => void this.#poll(), pollMs);
  }

  /** A long term opens at its last three meetings, where the homework begins. */
  #showView(): void {
    this.#term.view(fromFragment("meeting"));
    this.#update();
    const { element } = this.#results.grid, { viewed, meetings } = this.#term;
    const width = element.querySelector("th + th")?.getBoundingClientRect().width ?? 0;
    element.scrollLeft = viewed ? 0 : width * (meetings.length - 3);
  }

  #updateSoon(): void {
    this.#updateTimer ??= setTimeout(() => this.#update(), updateDelay);
  }

  #update(): void {
    clearTimeout(this.#updateTimer);
    this.#updateTimer = undefined;
    if (this.#closed) return;
    const { overview, refusal, viewed, meetings, homework } = this.#term;
    if (refusal?.code === "gone" || refusal?.code === "pass") {
      this.#closed = true;
      this.#source.close();
      showRefusal(this.root, overview.id, refusal);
      return;
    }
    this.#source.update();
    this.root.toggleAttribute("data-term", !viewed);
    this.root.toggleAttribute("data-namesakes", overview.students.some(({ student, name }) => this.#source.labels.get(student) !== name));
    this.#groups.update(meetings.length, homework.length);
    this.#results.update();
    this.#title.update();
    this.#requests.update(overview);
    void this.#flood.update();
    this.#meetingBar.hidden = !viewed;
    setText(this.#meetingName, viewed ? Say.about(meetingDay(viewed.meeting), meetingTitle(viewed.meeting)) : "");
    setText(this.#hiddenRequests, overview.requests.length ? Say.hiddenRequests(overview.requests.length) : "");
    setText(this.#problems, [...this.#source.problems, ...(this.access.stored ? [] : [Words.notStored])].join("\n"));
    setText(this.#dates, `${overview.open ? Words.joiningOpen : Words.joiningClosed} ${Say.dates(overview.termEnds, overview.deletes)}`);
    this.#rememberChanges();
  }

  #rememberChanges(): void {
    const { id, name, code } = this.#term.overview, stored = membership("teacher", id);
    if (stored && (stored.name !== name || stored.code !== code)) remember({ ...stored, name, code });
  }
}

/** The page's address names either a class or one of its assignments, and the other ID is "". */
export async function showGradebook(root: HTMLElement, id: string, homework: string): Promise<void> {
  // Pasting the private link into this tab changes only the fragment.
  addEventListener("hashchange", () => fromFragment("teacher") && location.reload());
  let access: Access;
  try {
    if (homework) id = await classOfAssignment(homework);
    if (!membership("teacher", id)) await adoptAssignmentKeys();
    access = await openClass(id);
  } catch (why) {
    return showRefusal(root, id, why);
  }
  if (homework) history.replaceState(history.state, "", classPath("teacher", id));
  new Gradebook(root, access).start(homework);
}
