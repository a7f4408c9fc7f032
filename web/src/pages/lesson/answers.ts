// All of a reader's answers to one lesson or interview question, as a submission: their best attempts, and what they wrote.
//
// They are in the draft store under the subject lesson/ID. Each written answer is a draft with its item's ID. The main draft has only
// earlier versions: the submissions that were replaced or cleared.

import { attempt, keysWith } from "../../base/drafts/browser";
import type { Draft } from "../../base/drafts/draft";
import { Drafts, mainId } from "../../base/drafts/drafts";
import { currentPrefix, earlierPrefix } from "../../base/drafts/versions";
import { ChallengeAttempts } from "./challenge-attempts";
import type { AttemptRecord } from "./record";
import { actionsIn, dontKnow, impossible, isChallenge, type LessonAttempt } from "./stored-attempts";
import { chosen, match, parseSubmission, printSubmission, wordingOf, type Answer, type Item, type Option } from "./submission";

/** An interview question's written answer, and the note with the one from the previous practice session. */
export const sentence = "sentence", previousSentence = "earlier";

const isWritten = (id: string): boolean => id === sentence || id.startsWith("exercise-");

/** What the page of an assigned lesson knows. Without it, answers are identified only by their IDs. */
export interface Key {
  readonly language: string;
  readonly items: readonly Item[];
  /** How an experiment's guess reads. */
  guess(id: string, value: number): string;
}

export class LessonAnswers {
  key: Key | undefined;
  readonly main: Draft;
  readonly #drafts: Drafts;
  readonly #written = new Map<string, Draft>();
  readonly #listeners: (() => void)[] = [];
  #loading = false;

  constructor(readonly record: AttemptRecord) {
    const { notes } = record;
    this.#drafts = new Drafts(`lesson/${notes.lesson}`, notes.browser);
    this.main = this.#drafts.open();
    // Earlier releases kept written answers as notes. Each goes only once it is stored again.
    for (const [id, text] of Object.entries(notes.all)) if (isWritten(id) && typeof text === "string" && this.draft(id).replace(text)) notes.set(id, undefined);
  }

  /** False while the browser refuses to store an answer. The page must then say so. */
  get saved(): boolean {
    return this.record.notes.saved && [this.main, ...this.#written.values()].every((draft) => draft.saved);
  }

  draft(id: string): Draft {
    const draft = this.#written.get(id) ?? this.#drafts.open(id);
    this.#written.set(id, draft);
    return draft;
  }

  written(id: string): string {
    return this.draft(id).current?.text ?? "";
  }

  /** Saves a keystroke in a written answer. */
  write(id: string, text: string): void {
    this.draft(id).edit(text);
    this.#changed();
  }

  /** Puts another text in a written answer. */
  rewrite(id: string, text: string | undefined): void {
    this.draft(id).replace(text);
    this.#changed();
  }

  /** Calls listener whenever an answer may have changed, in this tab or another. */
  onChange(listener: () => void): void {
    if (this.#listeners.length === 0) this.record.onChange(() => this.#changed());
    this.#listeners.push(listener);
  }

  #changed(): void {
    if (!this.#loading) for (const listener of this.#listeners) listener();
  }

  get #writtenIds(): string[] {
    return [...new Set([...this.#written.keys(), ...this.#drafts.list().map(({ id }) => id)])].filter((id) => id !== mainId);
  }

  /** The IDs of all that may have an answer. The key has none for a guess before trials. */
  get #ids(): string[] {
    const stored = [...Object.keys(this.record.all), ...this.#writtenIds].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
    return [...new Set([...(this.key?.items.map(({ id }) => id) ?? []), ...stored])];
  }

  /** The answers that count. */
  list(ids = this.key?.items.map(({ id }) => id) ?? this.#ids): Answer[] {
    return ids.flatMap((id) => this.#answer(id) ?? []);
  }

  text(answers = this.list()): string {
    return printSubmission({ language: this.key?.language ?? "", answers });
  }

  #item(id: string): { item?: Item; asked?: string; options?: readonly Option[] | undefined } {
    const { items = [], language = "" } = this.key ?? {}, item = items.find((item) => item.id === id), wording = item && wordingOf(item, language);
    return wording ? { item, asked: wording.hash, options: wording.options } : {};
  }

  #answer(id: string): Answer | undefined {
    const { item, asked, options } = this.#item(id);
    if (isWritten(id)) return this.written(id).trim() ? { id, asked, text: this.written(id) } : undefined;
    if (isChallenge(id)) {
      const { lines } = new ChallengeAttempts(this.record, id, false);
      if (!item?.impossible && lines !== undefined) return { id, asked, actions: lines };
      return (!item || item.impossible) && new ChallengeAttempts(this.record, id, true).best ? { id, asked, choice: impossible } : undefined;
    }
    const choice = this.record.best(id, options)?.answer;
    if (!choice) return undefined;
    return options ? { id, asked, choice, chose: options.find((o) => o.value === choice)?.hash } : { id, asked, choice, text: item && this.key?.guess(id, Number(choice)) };
  }

  /** Replaces the answers with a submission's, and keeps the current ones as an earlier version. Ignores a text that is not a submission. */
  load(text: string): void {
    const { answers } = parseSubmission(text) ?? {}, items = this.key?.items ?? [];
    if (!answers || text === this.text()) return;
    this.#setAside();
    // What the key doesn't have was never handed in, so it stays unless the text has it.
    const others = this.key ? this.list(this.#ids) : [], matched = match(items, answers);
    this.#put(new Map([...[...others, ...answers].map((a) => [a.id ?? "", a] as const), ...items.map(({ id }, i) => [id, matched[i] ?? {}] as const)]));
  }

  /** Clears the answers, and keeps them as an earlier version. Returns false, and clears nothing, if the browser can't store that. */
  clear(): boolean {
    const previous = this.record.notes.get(previousSentence);
    const isKept = this.#setAside() && (!previous || this.draft(sentence).setAside(previous));
    if (isKept) this.#put(new Map());
    else this.#changed();
    return isKept;
  }

  /** Deletes everything that the browser has of the lesson, with all earlier versions. */
  erase(): void {
    const { notes } = this.record, name = `${this.#drafts.subject}#`;
    const keys = attempt(notes.browser, (storage) => [currentPrefix, earlierPrefix].flatMap((prefix) => keysWith(storage, prefix + name))) ?? [];
    notes.forget();
    for (const key of keys) this.#drafts.open(key.slice(key.indexOf(name) + name.length)).erase();
  }

  #setAside(): boolean {
    const answers = this.list(this.#ids);
    return answers.length === 0 || this.main.setAside(this.text(answers));
  }

  #put(answers: ReadonlyMap<string, Answer>): void {
    const attempts = [...answers].flatMap(([id, a]): [string, readonly LessonAttempt[]][] => {
      const loaded = isWritten(id) ? undefined : this.#attemptOf(id, a, answers), current = this.#answer(id);
      // An answer that stays the same keeps the attempts that led to it.
      return loaded ? [[id, loaded.answer === (current?.actions ?? current?.choice) ? this.record.of(id) : [loaded]]] : [];
    });
    this.#loading = true;
    for (const id of new Set([...this.#writtenIds, ...[...answers.keys()].filter(isWritten)])) this.draft(id).replace(answers.get(id)?.text);
    this.record.replace(Object.fromEntries(attempts));
    this.#loading = false;
    this.#changed();
  }

  /** The attempt that #answer turns into a. A submission has a challenge only if it was won. */
  #attemptOf(id: string, a: Answer, all: ReadonlyMap<string, Answer>): LessonAttempt | undefined {
    const { options } = this.#item(id);
    if (isChallenge(id)) {
      const answer = a.choice === impossible ? impossible : a.actions;
      return answer === undefined ? undefined : { own: true, outcome: "right", actions: actionsIn(answer), answer };
    }
    const answer = !options || a.choice === dontKnow ? a.choice : chosen(options, a)?.value;
    return answer ? { own: true, outcome: "unknown", answer, pending: /^predict-\d+$/.test(id) && !all.get(`${id}-saw`)?.choice } : undefined;
  }
}

/** A page's one LessonAnswers, which its scripts find on its record. */
export const answersOf = (record: AttemptRecord & { answers?: LessonAnswers }): LessonAnswers => (record.answers ??= new LessonAnswers(record));
