// Checks the record of attempts, the submissions and practice results that come from it, and what earlier releases stored.

import { Shelf } from "../../src/pages/assignments/student/shelf";
import { begin, end, practice } from "../../src/pages/interview/practice";
import { noteParts, resultOf } from "../../src/pages/interview/result";
import { LessonAnswers, sentence } from "../../src/pages/lesson/answers";
import { ChallengeAttempts } from "../../src/pages/lesson/challenge-attempts";
import { AttemptRecord } from "../../src/pages/lesson/record";
import { recentMax } from "../../src/pages/lesson/stored-attempts";
import type { Item } from "../../src/pages/lesson/submission";
import { Notes } from "../../src/pages/page/kept";
import { Profile } from "../internal/profile";

function same(what: string, got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) throw new Error(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const options = ["A", "B", "C2"].map((value) => ({ value, text: value, hash: `#${value}`, right: value === "B" }));
const item = (id: string, kind: Item["kind"], hasOptions = true): Item =>
  ({ id, kind, label: id, impossible: id === "challenge-never", wordings: [{ language: "en", ask: id, hash: `#${id}`, ...(hasOptions && { options }) }] });
const items = [
  item("predict-1", "prediction"), item("predict-1-saw", "question"), item("experiment-1", "prediction", false), item("question-1", "question"), item("question-2", "question"),
  item("incidents-1-1", "question"), item("incidents-1-2", "question"), item("challenge-win", "challenge", false), item("challenge-never", "challenge", false), item("exercise-1", "written", false),
];

const open = (profile: Profile, lesson = "x"): LessonAnswers => new LessonAnswers(new AttemptRecord(new Notes(lesson, profile.tab())));
const assigned = (profile: Profile): LessonAnswers => Object.assign(open(profile), { key: { language: "en", items, guess: (_: string, n: number) => `${n} ms` } });
const challenge = ({ record }: LessonAnswers, name = "win"): ChallengeAttempts => new ChallengeAttempts(record, `challenge-${name}`, name === "never");
const handedIn = (answers: LessonAnswers): string[] => answers.list().map((a) => `${a.id ?? ""}=${a.actions ?? a.choice ?? a.text ?? ""}`);
const choose = ({ record }: LessonAnswers, id: string, answer: string): void => record.add(id, { own: true, outcome: answer === "B" ? "right" : "wrong", answer });
const lines = (n: number, node = "n1"): string => `at 1ms crash ${node}\n`.repeat(n);
const run = (c: ChallengeAttempts, reached: boolean, n: number, node?: string): unknown => c.check()(reached, lines(n, node));

function watch(c: ChallengeAttempts): void {
  c.own = false;
  run(c, true, 1, "sample");
  c.own = true;
}

function challenges(): void {
  const profile = new Profile(), answers = assigned(profile), c = challenge(answers);
  same("a wrong claim", c.claim(), false);
  watch(c);
  same("the sample", [c.best, handedIn(answers)], [undefined, []]);
  c.own = false;
  const finish = c.check();
  c.own = true;
  finish(true, lines(1));
  same("starting over while the sample is being checked", c.best, undefined);
  run(c, true, 3);
  run(c, true, 2);
  watch(c);
  for (let i = 0; i < 200; i++) run(c, i % 2 === 0, 3 + i, `n${i}`);
  same("the best run, after a reload", [challenge(open(profile)).best?.actions, handedIn(assigned(profile))], [2, [`challenge-win=${lines(2)}`]]);
  same("the record is bounded", [answers.record.of(c.id).length <= recentMax + 5, profile.size < 20_000], [true, true]);

  const never = challenge(answers, "never");
  run(never, true, 1);
  same("a run of an impossible challenge", [never.best, handedIn(answers).length], [undefined, 1]);
  same("its claim", [never.claim(), handedIn(answers)[1]], [true, "challenge-never=impossible"]);
}

function questions(): void {
  const answers = assigned(new Profile());
  for (const answer of ["A", "C2"]) choose(answers, "question-1", answer);
  same("the latest wrong answer", handedIn(answers), ["question-1=C2"]);
  for (const answer of ["B", ...Array<string>(30).fill("A")]) choose(answers, "question-1", answer);
  same("the right one", handedIn(answers), ["question-1=B"]);
  same("a corrected key", answers.record.best("question-1", options.map((o) => ({ ...o, right: o.value === "C2" })))?.answer, "C2");
  for (const answer of ["A", "C2"]) answers.record.add("predict-1", { own: true, outcome: "unknown", answer, pending: true });
  same("a prediction that is not run yet", [handedIn(answers)[0], answers.record.of("predict-1").length], ["predict-1=C2", 1]);
}

function tabsAndRefusals(): void {
  const profile = new Profile(), one = assigned(profile), two = assigned(profile), heard: string[] = [];
  for (const id of ["question-1", "question-2"]) two.record.follow(id, () => heard.push(id));
  choose(one, "question-1", "B");
  one.write("exercise-1", "First thoughts.");
  choose(two, "question-2", "A");
  two.write("exercise-1", " ");
  profile.deliver();
  same("a stale tab", [handedIn(one), heard, one.draft("exercise-1").earlier[0]?.text], [["question-1=B", "question-2=A"], ["question-1"], "First thoughts."]);

  profile.quota = profile.size;
  run(challenge(one), true, 1);
  same("a full storage", [one.saved, one.clear(), handedIn(one).length], [false, false, 3]);
  profile.quota = Infinity;
  choose(two, "question-2", "B");
  choose(one, "incidents-1-1", "A");
  same("room again", handedIn(assigned(profile)), ["question-1=B", "question-2=B", "incidents-1-1=A", `challenge-win=${lines(1)}`]);
}

const oldNotes = {
  place: "s-1", "curtain-x": "1/2", "predict-1": "A", "predict-1-saw": "B", "experiment-1": "7", "question-1": "B", "question-2": "C", "incidents-1": "A B", "draws-1": "A",
  "challenge-win": "1", "challenge-win.attempt": lines(2), "challenge-never": "0", "challenge-unsaved": "4", "exercise-1": "Because.",
};

/** What the release before the record handed in for oldNotes. */
const oldSubmission = JSON.stringify({ version: 1, language: "en", answers: [
  { id: "predict-1", asked: "#predict-1", choice: "A", chose: "#A" }, { id: "predict-1-saw", asked: "#predict-1-saw", choice: "B", chose: "#B" },
  { id: "experiment-1", asked: "#experiment-1", choice: "7", text: "7 ms" }, { id: "question-1", asked: "#question-1", choice: "B", chose: "#B" },
  { id: "incidents-1-1", asked: "#incidents-1-1", choice: "A", chose: "#A" }, { id: "incidents-1-2", asked: "#incidents-1-2", choice: "B", chose: "#B" },
  { id: "challenge-win", asked: "#challenge-win", actions: lines(2) }, { id: "challenge-never", asked: "#challenge-never", choice: "impossible" },
  { id: "exercise-1", asked: "#exercise-1", text: "Because." },
] });

function earlierReleases(): void {
  for (const isFull of [false, true]) {
    const profile = new Profile();
    profile.items.set("ql-lesson-x", JSON.stringify(oldNotes));
    if (isFull) profile.quota = profile.size;
    const answers = assigned(profile);
    same("the submission", answers.text(), oldSubmission);
    same("the best wins", ["win", "unsaved"].map((name) => challenge(answers, name).best?.actions), [1, 4]);
    profile.quota = Infinity;
    choose(answers, "question-1", "A");
    same("after a change and a reload", [assigned(profile).text(), answers.record.best("draws-1")?.answer], [oldSubmission, "A"]);
    same("the notes that remain", Object.keys(answers.record.notes.all).sort(), ["attempts", "curtain-x", "place"]);
  }
  for (const junk of ["{", "7", "null", `{"attempts":7}`, `{"attempts":{"question-1":[null,7,{"own":true,"answer":7}],"challenge-win":"x"}}`]) {
    const profile = new Profile();
    profile.items.set("ql-lesson-x", junk);
    same(junk, handedIn(assigned(profile)), []);
  }
}

function replacing(): void {
  const profile = new Profile(), answers = assigned(profile);
  run(challenge(answers), true, 1);
  choose(answers, "question-2", "B");
  answers.write("exercise-1", "Mine.");
  const mine = answers.text();
  answers.load(oldSubmission);
  same("another device's version", [answers.text(), answers.main.earlier.map((v) => v.text), answers.draft("exercise-1").earlier[0]?.text], [oldSubmission, [mine], "Mine."]);
  choose(answers, "draws-1", "A");
  answers.load(mine);
  same("what is never handed in stays", [answers.text(), answers.record.best("draws-1")?.answer], [mine, "A"]);

  const unassigned = open(profile);
  same("clearing", [unassigned.clear(), handedIn(unassigned)], [true, []]);
  answers.load(answers.main.earlier[0]?.text ?? "");
  same("restoring", [answers.text(), answers.record.best("draws-1")?.answer], [mine, "A"]);
  open(profile, "xy").write("exercise-1", "Another lesson.");
  answers.erase();
  same("deleting", [...profile.items.keys()].sort(), ["ql-draft:lesson/xy#exercise-1", "ql-progress"]);
}

function signingOutTwice(): void {
  const profile = new Profile(), shelf = new Shelf("Ada", "lesson/x", profile.tab());
  for (const id of ["question-1", "question-2"]) {
    choose(open(profile), id, "B");
    shelf.put({});
  }
  shelf.take();
  same("the attempts of both visits", handedIn(assigned(profile)), ["question-1=B", "question-2=B"]);
}

function practiceOutcomes(): void {
  const steps: Record<string, (answers: LessonAnswers) => unknown> = {
    claim: (a) => challenge(a).claim(), read: (a) => challenge(a).shown(), watch: (a) => watch(challenge(a)),
    miss: (a) => run(challenge(a), false, 1), win: (a) => run(challenge(a), true, 1),
    flail: (a) => Array.from({ length: 30 }, (_, i) => run(challenge(a), false, 1, `n${i}`)),
    right1: (a) => choose(a, "cases-1", "B"), wrong1: (a) => choose(a, "cases-1", "A"), right2: (a) => choose(a, "cases-2", "B"), wrong2: (a) => choose(a, "cases-2", "A"),
  };
  for (const [did, want] of Object.entries({
    "read": "skipped", "win": "right", "miss win": "right", "flail win read watch flail": "right", "read win": "right",
    "claim watch": "wrong", "watch": "wrong", "miss miss": "wrong", "claim win": "wrong", "miss read flail win": "wrong", "miss watch win": "wrong",
    "right1 right2": "right", "right1 wrong1 right2": "right", "right1": "partly", "wrong1": "wrong", "right1 wrong2": "wrong", "wrong1 right1 right2": "wrong",
  })) {
    const answers = open(new Profile());
    noteParts(answers.record, /\d/.test(did) ? ["cases-1", "cases-2"] : ["challenge-win"]);
    for (const step of did.split(" ")) steps[step]?.(answers);
    same(did, resultOf(answers).outcome, want);
  }
}

function practiceRounds(): void {
  const profile = new Profile(), tab = profile.tab(), answers = open(profile, "interview/q");
  begin([["q"]], tab);
  noteParts(answers.record, ["challenge-win"]);
  run(challenge(answers), false, 1);
  answers.write(sentence, "It blocks.");
  end(tab);
  const finished = practice(tab);
  same("the results", finished?.results, { q: { outcome: "wrong", said: "It blocks.", before: "" } });
  run(challenge(answers), true, 1);
  answers.write(sentence, "It may block.");
  profile.now += 60_000;
  end(tab);
  same("a finished session", practice(tab), finished);
  begin([["q"]], tab);
  same("the next one", resultOf(answers), { outcome: "skipped", said: "", before: "It may block." });
  answers.load(answers.main.earlier[0]?.text ?? "");
  same("what it set aside", handedIn(answers), [`challenge-win=${lines(1)}`, "sentence=It may block."]);
}

function earlierPractice(): void {
  const profile = new Profile(), notes = {
    a: { "cases-1": "A B", answered: "yes", sentence: "Now.", earlier: "Then." }, b: { "cases-1": "A", missed: "yes", answered: "yes" },
    c: { "cases-1": "A", missed: "yes" }, d: { "challenge-win": "2", "challenge-win.attempt": lines(2), answered: "yes" },
  };
  for (const [q, kept] of Object.entries(notes)) profile.items.set(`ql-lesson-interview/${q}`, JSON.stringify(kept));
  profile.items.set("ql-practice", JSON.stringify({ questions: Object.keys(notes), at: 3, began: 1, ended: 2 }));
  const results = (): string[] => Object.values(practice(profile.tab())?.results ?? {}).map((r) => Object.values(r).join());
  const want = ["right,Now.,Then.", "wrong,,", "skipped,,", "right,,"];
  same("a session that an earlier release ended", results(), want);
  open(profile, "interview/a").clear();
  same("after its answers are cleared", results(), want);
}

challenges();
questions();
tabsAndRefusals();
earlierReleases();
replacing();
signingOutTwice();
practiceOutcomes();
practiceRounds();
earlierPractice();
console.log("checked");
