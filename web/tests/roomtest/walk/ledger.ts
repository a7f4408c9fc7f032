// Everything that the server has acknowledged to a student, to compare with what the results page reads.

import { best } from "../../../src/base/attempts";
import { attemptsOf } from "../../../src/clients/room-client/reported-attempts";
import type { Engine } from "../../../src/model/engine/engine";
import { expect } from "../harness/device";
import type { Classroom } from "./classroom";

interface Choice {
  readonly p: number;
  /** The entry that began the deal. */
  readonly of: number;
  readonly q: number;
  readonly option: string;
}

export const solves = (text: string): boolean => text.endsWith("crash n1");

export class Ledger {
  /** Each student's latest, by poll or challenge and participant. */
  readonly answers = new Map<string, { q: number; p: number; x: string }>();
  readonly attempts = new Map<string, { c: number; p: number; text: string }>();
  readonly choices: Choice[] = [];
  /** Each student's shortest solution, sent or not, by challenge and participant. */
  readonly #solutions = new Map<string, string>();

  constructor(private readonly classroom: Classroom, private readonly engine: Engine) {}

  tried(c: number, p: number, text: string): void {
    const shortest = this.#solutions.get(`${c} ${p}`);
    if (solves(text) && text.length < (shortest?.length ?? Infinity)) this.#solutions.set(`${c} ${p}`, text);
  }

  /** Notes what the students' own clients show as saved. Nothing is ever removed. */
  #collect(): void {
    for (const { room: { me: p, questions, state }, submitter } of this.classroom.students) {
      for (const { q } of questions) {
        const saved = submitter.vote(q)?.saved;
        if (saved) this.answers.set(`${q} ${p}`, { q, p, x: saved.x });
      }
      for (let c = 1; c <= state.challenges.length; c++) {
        const saved = submitter.attempt(c)?.saved;
        if (saved) this.attempts.set(`${c} ${p}`, { c, p, text: saved.text });
      }
    }
  }

  async check(): Promise<void> {
    this.#collect();
    const { pass, students, teacher: { room } } = this.classroom, { records, History } = this.classroom.resultsPage;
    const { people, polls, attempts } = await records.roomResults(pass), history = new History(this.engine);
    await history.read([...room.log]);
    expect("the results' rows", people.filter((p) => !p.teaches).map((p) => p.name), students.map((s) => s.name));
    expect("the results' columns", [history.polls.length, history.challenges.length], [polls.length, room.state.challenges.length]);
    for (const { q, named, answers = [] } of polls) {
      const acknowledged = [...this.answers.values()].filter((a) => a.q === q);
      const { options = [], counts } = history.state.questions[q - 1] ?? {};
      const listed = (some: typeof answers): string[] => some.map(({ p, x }) => `${p}: ${x}`).sort();
      expect(`the named answers to poll ${q}`, listed(answers), named ? listed(acknowledged) : []);
      if (counts) expect(`the totals of poll ${q}`, counts, options.map((x) => acknowledged.filter((a) => a.x === x).length));
    }
    expect("the attempts", attempts.map(({ c, p }) => `${c} ${p}`).sort(), [...this.attempts.keys()].sort());
    for (const { c, p, text } of this.attempts.values()) {
      expect(`participant ${p}'s attempt at challenge ${c}`, await records.attemptText(pass, c, p), text);
    }
    for (const { room: { me: p }, online, solutions } of students) {
      for (const reported of attempts.filter((a) => a.p === p && online)) {
        const { c } = reported, counts = best(attemptsOf(reported, () => true)), shortest = this.#solutions.get(`${c} ${p}`);
        const solution = counts?.outcome === "right" ? await records.attemptText(pass, c, p, counts.digest) : undefined;
        expect(`participant ${p}'s solution to challenge ${c}, in the results and on their page`, [solution, solutions.at(c)?.text], [shortest, shortest]);
      }
    }
    const takes = history.plays.flatMap((play) => play.takes);
    for (const { p, of, q, option } of this.choices) {
      const take = takes.find((t) => t.of === of && t.members.some((m) => m.p === p));
      expect(`participant ${p}'s choice ${q} in deal ${of}`, take?.deal.answers.find((a) => a.q === q)?.option, option);
    }
  }
}
