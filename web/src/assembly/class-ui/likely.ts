// Orders a roster by how much each student's name resembles another, and searches it. Accents, case, punctuation and word order don't count.

import type { Row, Student } from "../../clients/class-client/model";

export interface Candidate {
  readonly student: Student;
  /** A word of the name matches, or nearly does. */
  readonly likely: boolean;
}

const wordsOf = (name: string): string[] => name.normalize("NFKC").replace(/['’]/g, "").match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** A student's own name, and those that they have typed on other devices. */
const namesOf = ({ name, merged = [] }: Student): string[] => [name, ...merged.map((row) => row.name)];

/** What a word adds to a likeness. */
const sameWord = 1, nearWord = 0.7, sameInitial = 0.3;

class Spelling {
  /** Some languages, such as Swedish, treat an accented letter as another one, so the browser's language is not used. */
  readonly #collator = new Intl.Collator("en", { sensitivity: "base" });

  same(a: string, b: string): boolean {
    return this.#collator.compare(a, b) === 0;
  }

  contains(text: string, part: string): boolean {
    return Array.from({ length: text.length }, (_, i) => text.slice(i, i + part.length)).some((slice) => this.same(slice, part));
  }

  /** From 0 to 1. */
  likeness(typed: readonly string[], name: readonly string[]): number {
    if (this.same(typed.join(""), name.join(""))) return 1;
    const unused = [...name];
    let sum = 0;
    for (const word of typed.toSorted((a, b) => b.length - a.length)) {
      const scores = unused.map((other) => this.#wordLikeness(word, other)), best = Math.max(0, ...scores);
      if (best > 0) unused.splice(scores.indexOf(best), 1);
      sum += best;
    }
    return sum / Math.max(typed.length, name.length);
  }

  sharesWord(typed: readonly string[], name: readonly string[]): boolean {
    return typed.some((word) => word.length > 1 && name.some((other) => this.#wordLikeness(word, other) >= nearWord));
  }

  #wordLikeness(a: string, b: string): number {
    const [short, long] = a.length <= b.length ? [a, b] : [b, a];
    if (this.same(short, long)) return sameWord;
    if (this.same(short, long.slice(0, short.length))) return short.length > 2 ? nearWord : sameInitial;
    return short.length > 3 && this.#isTypo(short, long) ? nearWord : 0;
  }

  /** Whether one letter is wrong or missing. */
  #isTypo(short: string, long: string): boolean {
    if (long.length - short.length > 1) return false;
    let i = 0;
    while (i < short.length && this.same(short.charAt(i), long.charAt(i))) i++;
    return this.same(short.slice(short.length === long.length ? i + 1 : i), long.slice(i + 1));
  }
}

/** Every student but the row itself: the likely ones, best first, and then the others by name. */
export function candidatesFor(row: Row, students: readonly Student[]): Candidate[] {
  const spelling = new Spelling(), typed = wordsOf(row.name), { compare } = new Intl.Collator(undefined, { numeric: true });
  const scored = students.filter(({ student }) => student !== row.student).map((student) => {
    const names = namesOf(student).map(wordsOf), likeness = Math.max(...names.map((name) => spelling.likeness(typed, name)));
    const likely = likeness === 1 || names.some((name) => spelling.sharesWord(typed, name));
    return { student, likely, rank: likely ? likeness : 0 };
  });
  return scored.sort((a, b) => b.rank - a.rank || compare(a.student.name, b.student.name) || a.student.joined - b.student.joined);
}

/** Those whose names or digits contain every word of the query. */
export function search(candidates: readonly Candidate[], query: string): Candidate[] {
  const spelling = new Spelling(), wanted = wordsOf(query);
  return candidates.filter(({ student }) => {
    const texts = [...namesOf(student).map((name) => wordsOf(name).join("")), ...(student.devices ?? [])];
    return wanted.every((word) => texts.some((text) => spelling.contains(text, word)));
  });
}
