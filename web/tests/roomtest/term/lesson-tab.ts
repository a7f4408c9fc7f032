// An assigned lesson's page. The count of its points follows the table in teaching.md.

import type { Browser } from "../../../src/base/drafts/browser";
import { LessonAnswers } from "../../../src/pages/lesson/answers";
import { ChallengeAttempts } from "../../../src/pages/lesson/challenge-attempts";
import { AttemptRecord } from "../../../src/pages/lesson/record";
import type { Item } from "../../../src/pages/lesson/submission";
import { lessonWork as workOf } from "../../../src/pages/lesson/work";
import { Notes } from "../../../src/pages/page/kept";
import { expect } from "../harness/device";
import { required } from "../walk/classroom";
import type { Computer, Tab } from "./computer";
import type { Homework } from "./ledger";
import { items, lessonId, lessonMaterial, lessonWork, solutionOf } from "./material";

const ofKind = (...kinds: Item["kind"][]): Item[] => items.filter(({ kind }) => kinds.includes(kind));

export const writtenIds = ofKind("written").map(({ id }) => id);

/** What was earned when the answers had each text, so that the count can go back with a restored version. */
const earnedWith = new Map<string, ReadonlySet<string>>();

export function lessonTab(computer: Computer, homework: Homework, browser: Browser): Promise<Tab> {
  const { random } = computer, record = new AttemptRecord(new Notes(lessonId, browser)), answers = new LessonAnswers(record);
  const work = workOf(lessonMaterial, "en", answers);
  const challenges = ofKind("challenge").map(({ id, impossible = false }) => new ChallengeAttempts(record, id, impossible));
  const winnable = challenges.filter((c) => !c.isImpossible);

  const count = (id?: string): void => {
    if (id) computer.earned = new Set([...computer.earned, id]);
    const text = work.text(), sorted = (ids: ReadonlySet<string>): string[] => [...ids].sort();
    expect("what the same answers earn", sorted(earnedWith.get(text) ?? computer.earned), sorted(computer.earned));
    earnedWith.set(text, computer.earned);
  };
  /** The answers that are replaced as a whole must stay reachable too. */
  const replacing = (change: () => void, earned: ReadonlySet<string>): void => {
    const before = work.text(), hadAny = !work.untouched();
    change();
    if (hadAny && work.text() !== before) computer.saved(lessonWork, before);
    computer.earned = earned;
    count();
  };
  const load = (text: string): void => replacing(() => void work.load(text), required(`the count of ${text}`, earnedWith.get(text)));
  const run = (challenge: ChallengeAttempts, own: boolean, wins: boolean): void => {
    challenge.own = own;
    challenge.check()(wins, wins ? solutionOf(challenge.id) : "");
    count(own && wins ? challenge.id : undefined);
  };
  count();
  return Promise.resolve({
    moves: {
      answer() {
        const { id, kind, wordings } = random.pick(ofKind("prediction", "question")), { value, right } = random.pick(wordings[0].options ?? []);
        record.add(id, { own: true, outcome: right ? "right" : "wrong", answer: value });
        count(right || kind === "prediction" ? id : undefined);
      },
      win: () => run(random.pick(winnable), true, true),
      miss: () => run(random.pick(challenges), true, false),
      sample: () => run(random.pick(winnable), false, true),
      claim() {
        const challenge = random.pick(challenges);
        challenge.claim();
        count(challenge.isImpossible ? challenge.id : undefined);
      },
      write() {
        const id = random.pick(writtenIds), text = random.words();
        answers.write(id, text);
        computer.saved(lessonWork, text);
        count();
      },
      clear() {
        if (random.below(3) === 0) replacing(() => answers.clear(), new Set());
      },
      restore() {
        if (answers.main.earlier.length > 0) load(random.pick(answers.main.earlier).text);
      },
    },
    bar: { homework, session: computer.session(homework, { ...work, load }, browser), points: () => computer.earned.size },
    look: () => ({ draft: lessonWork, text: work.text() }),
    settled: () => Promise.resolve(),
    again: (next) => lessonTab(computer, homework, next),
  });
}
