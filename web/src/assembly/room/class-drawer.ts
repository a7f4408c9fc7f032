// The Class button and its drawer, which is the same on every page: the plan, people, results, and what a teacher can start at any time.

import { holderOf } from "../../clients/class-client/meeting";
import { classPath } from "../../clients/class-client/keys";
import { h, setAttr, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import * as Meeting from "../../base/words/meeting";
import { ClassPlan, type PlanRoom } from "./class-plan";
import { classTitle } from "./class-title";
import { DeliveryControls } from "./delivery-controls";
import { Drawer } from "./drawer";
import { DrawerTabs } from "./drawer-tabs";
import { Game } from "./game";
import { GamePicker } from "./game-picker";
import { JoinPanel } from "./join-panel";
import { ending, Leaving, saveSession } from "./leaving";
import { endingMeeting } from "./meeting-end";
import type { Pass } from "../../clients/room-client/model";
import { NamedSwitch } from "./named-switch";
import { People } from "./people";
import type { Face, PagePlaces, Step } from "./places";
import { PlanList } from "./plan-list";
import { nodeOptions, Predicting } from "./predicting";
import { referralAt } from "../../clients/room-client/ready";
import { resultsLink, resultsPath } from "./results-link";
import { Rights } from "./rights";
import { roomSign } from "./signs";
import { latestPoll } from "../../clients/room-client/state";
import { StepButtons } from "./step-buttons";
import { teaching } from "./tab-marks";
import { action } from "./title-row";
import { Tries } from "./tries";
import { WaitingStudents } from "./waiting-students";

export class ClassDrawer implements Face {
  readonly #drawer: Drawer;
  readonly #tabs = new DrawerTabs();
  readonly #planTab: HTMLElement;
  readonly #plan: ClassPlan;
  readonly #list: PlanList;
  readonly #steps: StepButtons;
  readonly #polls: Predicting;
  readonly #games: GamePicker;
  /** These need a run, so tables don't have them. */
  readonly #tries: Tries | undefined;
  readonly #networkGame: Game | undefined;
  readonly #delivery: DeliveryControls | undefined;
  readonly #challenge = action(Words.tries, () => this.#begin(() => this.#tries?.begin()));
  readonly #parts: readonly ({ update(): void } | undefined)[];
  /** The sections that are hidden once the room has ended. */
  readonly #whileLive: readonly HTMLElement[];
  readonly #raised = h("em", { hidden: true });
  /** Only where this browser has the key of the meeting's class. */
  readonly #waiting: WaitingStudents | undefined;
  readonly #asking = h("em", { hidden: true });
  readonly #announcement = h("span", { class: "ql-vh", role: "status" });
  readonly #assign = h("a", { class: "ql-b", target: "_blank" }, Words.assign);
  readonly #results: HTMLAnchorElement;
  /** Whether the drawer has been open. After that, only the teacher opens it. */
  #used = false;
  /** What the card showed at the last update. */
  #activity = "";
  #taught: string | undefined;

  constructor(private readonly room: PlanRoom, private readonly places: PagePlaces, private readonly pass: Pass | undefined) {
    const run = places.run?.room, naming = new NamedSwitch(room, pass, () => this.update());
    const join = new JoinPanel(room), people = new People(room, run), rights = new Rights(room), leaving = new Leaving(room, run, pass);
    this.#polls = new Predicting(room, pass, naming);
    this.#games = new GamePicker(room, pass);
    this.#tries = run && new Tries(run);
    this.#networkGame = run && new Game(run);
    this.#delivery = run && new DeliveryControls(run);
    this.#plan = this.#createPlan(rights, naming);
    const meetingEnd = room.classId ? endingMeeting(() => void room.end()) : undefined;
    this.#steps = new StepButtons(room, this.#plan, meetingEnd?.step, () => this.update());
    this.#list = new PlanList(this.#plan, (index) => void this.#steps.take(() => this.#plan.goTo(index)));
    this.#list.card.append(this.#polls.element, this.#tries?.element ?? "", this.#steps.element);
    this.#results = resultsLink(room.code, Words.allResults);
    const resultsHelp = h("p", { class: "small dim" }, Words.resultsHelp);
    const member = holderOf(pass);
    this.#waiting = member?.role === "teacher" ? new WaitingStudents(member, () => this.update()) : undefined;
    // A lectern, or a student who co-teaches, can't open the gradebook.
    const lacksClassKey = room.classId !== undefined && !this.#waiting;
    this.#results.hidden = lacksClassKey;
    this.#assign.hidden = lacksClassKey;
    if (lacksClassKey) setText(resultsHelp, Meeting.Words.resultsElsewhere);

    const tabs = this.#tabs, footer = this.#createFooter(rights, meetingEnd?.element);
    this.#planTab = tabs.add([Words.planTab], this.#polls.form.element, this.#games.element, this.#list.element, leaving.runs);
    const panels = h("div", { class: "ql-class" },
      this.#planTab,
      tabs.add([Words.peopleTab, this.#asking, this.#raised], this.#waiting?.element, people.element, rights.element, this.#networkGame?.element, leaving.element),
      tabs.add([Words.earlier], h("div", { class: "ql-p" }, this.#results, resultsHelp, this.#polls.form.namingPlace, this.#polls.earlier), leaving.saves));
    tabs.show(this.#planTab);
    this.#parts = [join, rights, naming, this.#polls, this.#tries, people, this.#networkGame, leaving, this.#steps];
    this.#whileLive = [join.element, rights.element, this.#list.element, footer];
    this.#drawer = new Drawer(places, roomSign("cap"), () => {
      this.#used = true;
      this.update();
    });
    this.#drawer.element.append(join.element, tabs.element, panels, footer);
    if (pass?.class) this.#drawer.setHeading(classTitle(pass));
    places.hands.append(this.#drawer.button, this.#waiting ? this.#announcement : "");
    places.run?.lab.append(this.#delivery?.element ?? "");
  }

  #createPlan(rights: Rights, naming: NamedSwitch): ClassPlan {
    const { room, places: { run, tables } } = this;
    const controls = new Map<string, Step["run"]>([
      [Words.everyone, () => rights.give("all")], [Words.onlyMe, () => rights.give("me")], [Words.play, () => room.play()],
      [Words.handOut, () => this.#delivery?.assign()], [Words.waitForPeople, () => this.#delivery?.toggleWaiting()],
      [Words.itsLesson, () => void this.#openLesson()], [Words.saveSession, () => saveSession(room)],
    ]);
    return new ClassPlan(room, {
      controls,
      named: () => naming.on,
      nodes: () => (room.view ? nodeOptions(room.view) : []),
      first: () => tables?.start(),
      seeAt: (t) => run?.room.seeAt(t),
    });
  }

  #createFooter(rights: Rights, meetingEnd: HTMLElement | undefined): HTMLElement {
    const { room } = this;
    const end = meetingEnd ??
      ending({ get code() { return room.code; }, keeps: room.keeps, end: () => void room.end(), save: () => saveSession(room) });
    return h("div", { class: "ql-class-foot" },
      h("p", { class: "small dim" }, Words.anyTime),
      h("div", { class: "ql-any-time" },
        action(Words.predict, () => this.#begin(() => this.#polls.form.open())),
        this.#challenge,
        action(Words.playANode, () => this.#begin(() => void this.#games.open())),
        this.#assign),
      h("div", {}, rights.choice, end));
  }

  /** The form for this room's homework, with the lesson that it last showed. */
  get #assignPath(): string {
    const { classId, parts } = this.room, lesson = parts.findLast((run) => run.lesson)?.lesson;
    const query = new URLSearchParams(classId ? { course: classId } : { class: this.pass?.room ?? "" });
    if (lesson) query.set("work", `lesson/${lesson}`);
    return `/assignments?${query.toString()}`;
  }

  /** Opens one activity's form, in place of any other. */
  #begin(open: () => void): void {
    this.#polls.form.close();
    this.#games.close();
    this.#tries?.cancel();
    this.#tabs.show(this.#planTab);
    open();
  }

  /** Plans from earlier releases teach some parts from the lesson's page. */
  async #openLesson(): Promise<void> {
    const { name = "", page, text, right } = this.#plan.part ?? {};
    if (!page) return;
    const answered = right === undefined || this.room.questions.some((q) => q.text === text && q.right !== undefined);
    await this.room.refer(referralAt(name, answered ? page : ""));
    location.assign(page);
  }

  update(): void {
    const { line, code, classId, usual, people, me, view } = this.room, drawer = this.#drawer, ended = line.is === "ended";
    const asking = this.#waiting?.count ?? 0;
    const isClass = classId !== undefined || this.#plan.part !== undefined || !usual?.drive, raised = people.filter((p) => p.hand).length;
    if (!this.#used && isClass) drawer.open = true;
    this.#markTab(isClass && !ended ? code : undefined);
    drawer.label(Words.teach, raised + asking, isClass ? Say.present(people.filter((p) => p.here && p.p !== me).length) : "");
    this.#delivery?.update();
    if (!this.#used) return;
    this.#asking.hidden = asking === 0;
    for (const e of [this.#asking, this.#announcement]) setText(e, asking ? Meeting.waiting(asking) : "");
    // The tab has space for one count.
    this.#raised.hidden = raised === 0 || asking > 0;
    setText(this.#raised, Say.handsRaised(raised));
    setAttr(this.#results, "href", classId ? `${classPath("teacher", classId)}#meeting=${this.pass?.room ?? ""}` : resultsPath(code));
    setAttr(this.#assign, "href", this.#assignPath);
    for (const section of this.#whileLive) section.hidden = ended;
    for (const part of this.#parts) part?.update();
    const canAct = this.#tries !== undefined && !view?.decl.recording;
    this.#challenge.disabled = !canAct;
    setAttr(this.#challenge, "title", canAct ? undefined : Words.challengeNeedsRun);
    this.#networkGame?.element.toggleAttribute("hidden", !canAct);
    this.places.run?.lab.toggleAttribute("data-guided", drawer.open && this.#steps.leads);
    if (!this.#steps.busy) this.#updateCard();
  }

  /** The tab's other pages link back to a class. Its own page hides Invite, since the drawer has the code. */
  #markTab(code: string | undefined): void {
    if (code === this.#taught) return;
    this.#taught = code;
    teaching.set(code);
    document.body.classList.toggle("in-class", code !== undefined);
  }

  /** Keeps the card in view when its part, poll or challenge changes. */
  #updateCard(): void {
    const { questions, challenges } = this.room, poll = latestPoll(questions), { card } = this.#list;
    this.#list.update(this.#polls.element.hidden === true && challenges.length === 0);
    const activity = JSON.stringify([this.#plan.index, poll?.q, poll?.is, challenges.length, this.#drawer.open, this.#drawer.docked, this.#planTab.hidden, this.room.line.is === "catching"]);
    if (activity !== this.#activity && !this.#planTab.hidden) this.#planTab.parentElement?.scrollTo(0, card.offsetTop - 8);
    this.#activity = activity;
  }

  close(): void {
    this.#markTab(undefined);
    this.places.run?.lab.removeAttribute("data-guided");
    this.#delivery?.element.remove();
    this.#waiting?.close();
    this.#announcement.remove();
    this.#drawer.close();
  }
}
