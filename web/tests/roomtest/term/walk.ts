// One class's random term: the moves of its students and its teacher, and the checks after each.

import type { Browser } from "../../../src/base/drafts/browser";
import * as classes from "../../../src/clients/class-client/api";
import { closeNow } from "../../../src/pages/assignments/api";
import { afterRelease } from "../../../src/pages/gradebook/preview";
import { sha256 } from "../../../src/pages/grading/sha256";
import { expect } from "../harness/device";
import { required } from "../walk/classroom";
import { codeTab } from "./code-tab";
import { Computer, type Bar, type Random, type Tab } from "./computer";
import { designTab } from "./design-tab";
import { Gradebook } from "./gradebook";
import { Homework, Ledger, Row } from "./ledger";
import { lessonTab, writtenIds } from "./lesson-tab";
import { labWork, lessonWork } from "./material";
import { cardOf, checkPrivacy, checkStudentPage, ownHomework } from "./student-page";

const names = ["Ana Lima", "Ana Lima", "Chloé Dubois", "Lima, Ana", "Chloe Dubois"];
const tabsMax = 4, dayMs = 86_400_000;

function seeded(seed: number): Random {
  let state = seed * 7919, written = 0;
  const below = (n: number): number => (state = (state * 48271) % 2147483647) % n;
  return { below, pick: (all) => required("an option", all[below(all.length)]), words: () => `words ${seed} of ${++written}` };
}

export class Walk {
  /** The moves so far. */
  readonly log: string[] = [];
  readonly #computers: Computer[] = [];

  private constructor(private readonly random: Random, private readonly ledger: Ledger, private readonly gradebook: Gradebook, private readonly code: string) {}

  static async start(seed: number): Promise<Walk> {
    const created = await classes.create(`Term ${seed}`, Date.now() + 90 * dayMs, ""), ledger = new Ledger();
    for (const work of [labWork, lessonWork]) ledger.homework.push(new Homework((await classes.assign(created, work, Date.now() + dayMs)).id, work));
    const walk = new Walk(seeded(seed), ledger, new Gradebook(created, await classes.overview(created), ledger), created.code);
    for (let i = 0; i < 3; i++) await walk.#join();
    await walk.gradebook.refresh();
    return walk;
  }

  /** progress: how much of the term is over, from 0 to 1. */
  async step(progress: number): Promise<void> {
    const { random } = this, homework = random.pick(this.ledger.homework);
    if (progress > 0.6 && !homework.closed && random.below(10) === 0) await this.#close(homework);
    else if (random.below(5) === 0) await this.#teacherMove(homework);
    else await this.#studentMove(random.pick(this.#computers));
    await this.#check();
  }

  async #check(): Promise<void> {
    const { random, ledger, gradebook } = this, course = gradebook.teacher.id;
    await gradebook.refresh();
    gradebook.check();
    for (const computer of this.#computers) computer.checkNothingIsLost(writtenIds);
    await Promise.all(ledger.rows.map((row) => checkStudentPage(course, ledger, row)));
    await checkPrivacy(course, ledger, random.pick(ledger.rows), random.pick(ledger.homework), random.pick(ledger.rows));
  }

  #note(who: string, move: string): void {
    this.log.push(`${who}: ${move}`);
  }

  async #studentMove(computer: Computer): Promise<void> {
    const { random } = this, tabs = [...computer.tabs.keys()];
    if (tabs.length === 0 || random.below(10) === 0) return this.#newTab(computer, tabs);
    const tab = random.pick(tabs), { bar } = tab, who = `${computer.name}, tab ${tabs.indexOf(tab)}`, dice = random.below(12);
    if (dice === 0) return this.#reload(who, computer, tab);
    if (dice < 4 && bar) return this.#handIn(who, computer, bar);
    if (dice === 4 && bar) {
      this.#note(who, "leave the tab and come back");
      await computer.deliver();
      await bar.session.saveDraft();
      return bar.session.refresh();
    }
    const [name, move] = random.pick(Object.entries(tab.moves));
    this.#note(who, `${name} in ${tab.look().draft}`);
    await move();
    // Sometimes a tab acts before it has heard of another's change.
    if (random.below(4) > 0) await this.#deliver(computer);
  }

  async #deliver(computer: Computer): Promise<void> {
    await computer.deliver();
    const looks = [...computer.tabs.keys()].map((tab) => tab.look()).filter(({ draft }) => draft);
    for (const { draft, text } of looks) expect(`the tabs of ${draft}`, text, looks.find((look) => look.draft === draft)?.text);
  }

  async #newTab(computer: Computer, tabs: readonly Tab[]): Promise<void> {
    const lab = required("the lab", this.ledger.homework[0]), lesson = required("the lesson", this.ledger.homework[1]);
    const pages: Record<string, (browser: Browser) => Promise<Tab>> = {
      lab: (browser) => codeTab(computer, lab, browser),
      lesson: (browser) => lessonTab(computer, lesson, browser),
      program: (browser) => codeTab(computer, undefined, browser),
      design: (browser) => designTab(computer, undefined, browser),
      exercise: (browser) => designTab(computer, "shop", browser),
      duplicate: (browser) => this.random.pick(tabs).again(browser),
    };
    const page = this.random.pick(tabs.length > 0 ? ["lab", "lesson", "duplicate", ...Object.keys(pages)] : ["lab", "lesson"]);
    this.#note(computer.name, `open ${page}`);
    await computer.open(required("the page", pages[page]));
    if (tabs.length >= tabsMax) computer.close(this.random.pick(tabs));
  }

  async #reload(who: string, computer: Computer, tab: Tab): Promise<void> {
    this.#note(who, "reload");
    await this.#deliver(computer);
    const before = tab.look();
    computer.close(tab);
    await computer.open(async (browser) => {
      const next = await tab.again(browser);
      if (before.draft) expect("the page after a reload", next.look(), before);
      return next;
    });
  }

  async #handIn(who: string, computer: Computer, bar: Bar): Promise<void> {
    const { session, homework } = bar;
    this.#note(who, `hand in ${homework.work}`);
    await computer.deliver();
    if (session.conflict) await session.resolve(this.random.pick(["here", "server"]));
    const text = session.work.text(), points = bar.points();
    await session.handIn();
    if (session.attempt?.is === "received") homework.handIn(computer.row, text, points);
    else expect(`whether another device explains ${JSON.stringify(session.attempt)}`, session.conflict !== undefined, true);
  }

  #teacherMove(homework: Homework): Promise<void> {
    const comment = (): Promise<void> => this.#comment(homework), release = (): Promise<void> => this.#release(homework);
    const reload = (): Promise<void> => {
      this.#note("teacher", "reload");
      return Promise.resolve(this.gradebook.reload());
    };
    return this.random.pick([comment, comment, comment, release, release, release, () => this.#join(), () => this.#merge(), () => this.#unmerge(), reload])();
  }

  /** Namesakes and other spellings get a row each, which only the teacher's choice combines. */
  async #join(): Promise<void> {
    const number = this.#computers.length, name = names[number], key = crypto.randomUUID().replaceAll("-", "");
    if (!name) return;
    this.#note(`computer ${number}`, `join as ${name}`);
    const row = new Row(required("the new row", (await classes.join(this.code, name, key)).student), key);
    this.ledger.rows.push(row);
    this.#computers.push(new Computer(`computer ${number}`, row, this.random));
  }

  async #merge(): Promise<void> {
    const { students, rows } = this.ledger, into = this.random.pick(students);
    const others = students.filter((student) => student !== into && this.ledger.rowsOf(student).length === 1);
    if (others.length === 0) return;
    const row = this.random.pick(others);
    this.#note("teacher", `merge ${rows.indexOf(row)} into ${rows.indexOf(into)}`);
    await classes.merge(this.gradebook.teacher, row.id, into.id);
    row.mergedInto = into;
  }

  async #unmerge(): Promise<void> {
    const { rows } = this.ledger, row = rows.find(({ mergedInto }) => mergedInto);
    if (!row) return;
    this.#note("teacher", `unmerge ${rows.indexOf(row)}`);
    await classes.unmerge(this.gradebook.teacher, row.id);
    row.mergedInto = undefined;
  }

  async #close(homework: Homework): Promise<void> {
    this.#note("teacher", `close ${homework.work}`);
    await closeNow({ id: homework.id, key: this.gradebook.teacher.key });
    homework.closed = true;
  }

  async #comment(homework: Homework): Promise<void> {
    const { random, ledger } = this, student = random.pick(ledger.students), record = this.gradebook.record(homework), text = random.words();
    const current = homework.current(student), submission = current.length > 0 ? random.pick(current) : undefined;
    this.#note("teacher", `comment "${text}" on ${homework.work} of ${ledger.rows.indexOf(student)}`);
    record.drafts.type(student.id, { sha256: submission ? sha256(submission.text) : "" }, text);
    await record.drafts.flush();
    const about = submission?.text ?? "", replaced = ledger.commentsOf(student, homework).findLast((c) => c.about === about);
    ledger.comments.push({ homework, text, about, row: (replaced ?? submission)?.row ?? student, released: false });
  }

  /** Each student's page must then be the teacher's preview, with the score of the submission that counts. */
  async #release(homework: Homework): Promise<void> {
    const { gradebook, ledger } = this, record = gradebook.record(homework);
    this.#note("teacher", `release ${homework.work}`);
    const previews = ledger.students.map((student) => cardOf(afterRelease(record.homework, gradebook.standing(homework, student), record.now)));
    await record.release();
    ledger.release(homework);
    for (const [i, student] of ledger.students.entries()) {
      const own = await ownHomework(gradebook.teacher.id, student, homework), [counted] = homework.current(student);
      expect("the student's card, against the preview", cardOf(own), previews[i]);
      const latest = new Map(ledger.commentsOf(student, homework).map(({ about, text }) => [about, text]));
      expect("the released comments", (own.comments ?? []).map(({ text }) => text).sort(), [...latest.values()].sort());
      expect("the released score", [own.grade?.sha256, own.grade?.points], [counted && sha256(counted.text), counted?.points]);
    }
  }
}
