// Everything that the server has acknowledged to a student, to compare with what the results page reads.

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

export class Ledger {
  /** Each student's latest, by poll or challenge and participant. */
  readonly answers = new Map<string, { q: number; p: number; x: string }>();
  readonly attempts = new Map<string, { c: number; p: number; text: string }>();
  readonly choices: Choice[] = [];

  constructor(private readonly classroom: Classroom, private readonly engine: Engine) {}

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
    const takes = history.plays.flatMap((play) => play.takes);
    for (const { p, of, q, option } of this.choices) {
      const take = takes.find((t) => t.of === of && t.members.some((m) => m.p === p));
      expect(`participant ${p}'s choice ${q} in deal ${of}`, take?.deal.answers.find((a) => a.q === q)?.option, option);
    }
  }
}
