// Offers a lesson's answers for Hand in. The lesson's key says which of the saved notes are answers.

import { offerHandIn, type Work } from "../assignments/student/work";
import { h } from "../../base/dom/dom";
import { chosen, dontKnow, impossible, itemsOf, match, parseSubmission, printSubmission, wordingOf, type Answer, type Item } from "./submission";
import type { Material } from "../grading/model";
import * as Say from "../../base/words/lesson-work";
import { Words } from "../../base/words/lesson-work";
import { amount, type Unit } from "./curve";
import { kept, type Notes } from "../page/kept";

const retryMs = 5000;

/** An incidents block saves its answers in one note, in order. */
const incident = /^(incidents-\d+)-(\d+)$/;

/** The ID of an item's block on the page. */
const blockOf = ({ id, kind }: Item): string => (kind === "challenge" ? id : id.replace(incident, "$1").replace(/-saw$/, ""));

class LessonWork implements Work {
  #loading = false;

  constructor(readonly name: string, private readonly article: HTMLElement, private readonly notes: Notes, private readonly items: readonly Item[]) {}

  text(): string {
    return printSubmission({ language: this.article.lang, answers: this.items.flatMap((item) => this.#answer(item) ?? []) });
  }

  untouched(): boolean {
    return !this.items.some((item) => this.#answer(item));
  }

  load(text: string): void {
    const submission = parseSubmission(text), before = this.text();
    if (!submission) return;
    const answers = match(this.items, submission.answers), notes = new Map<string, string | undefined>();
    for (const [i, item] of this.items.entries()) for (const [name, value] of this.#notesOf(item, answers[i] ?? {}, notes)) notes.set(name, value);
    this.#loading = true;
    for (const [name, value] of notes) this.notes.set(name, value);
    this.#loading = false;
    this.#showWritten((name) => notes.get(name));
    // The blocks read their notes only when the page loads. If the browser refused to store them, a reload would lose them.
    const stored = kept(this.article.dataset["lesson"] ?? "");
    if (this.text() !== before && [...notes].every(([name, value]) => stored[name] === value)) location.reload();
  }

  onChange(listener: () => void): void {
    this.notes.changed = () => !this.#loading && listener();
  }

  review(): HTMLElement {
    const missing = this.items.filter((item) => !this.#answer(item)), kinds = new Set(this.items.map((item) => item.kind));
    const entry = (item: Item): HTMLElement => h("li", {}, h("a", { href: `#${blockOf(item)}` }, item.label), item.kind === "challenge" && this.notes.get(item.id) !== undefined ? Words.solveAgain : null);
    return h("div", { class: "ql-review" },
      h("p", {}, h("b", {}, Say.answered(this.items.length - missing.length, this.items.length))),
      missing.length > 0 ? h("ul", {}, ...missing.map(entry)) : null,
      h("p", {}, Say.scoring(kinds)));
  }

  #answer(item: Item): Answer | undefined {
    const { id, kind } = item, { hash: asked, options } = wordingOf(item, this.article.lang), [, block, number] = incident.exec(id) ?? [];
    const note = block ? this.notes.get(block)?.split(" ")[Number(number) - 1] : this.notes.get(id);
    if (!note) return undefined;
    if (kind === "written") return note.trim() ? { id, asked, text: note } : undefined;
    if (kind === "challenge") {
      // Earlier releases saved only the number of actions.
      const actions = this.notes.get(`${id}.attempt`);
      return item.impossible ? { id, asked, choice: impossible } : actions === undefined ? undefined : { id, asked, actions };
    }
    if (!options) return { id, asked, choice: note, text: amount(Number(note), (document.getElementById(id)?.dataset["unit"] ?? "number") as Unit) };
    // As on the page, an option that has been revised since is no answer.
    const chose = options.find((o) => o.value === note)?.hash;
    return chose !== undefined || note === dontKnow ? { id, asked, choice: note, chose } : undefined;
  }

  /** The notes that #answer turns into a. earlier has those of the items before. */
  #notesOf(item: Item, a: Answer, earlier: ReadonlyMap<string, string | undefined>): [name: string, value: string | undefined][] {
    const { id, kind } = item, { options } = wordingOf(item, this.article.lang), [, block, number] = incident.exec(id) ?? [];
    if (kind === "written") return [[id, a.text]];
    if (kind === "challenge") {
      const solved = item.impossible ? a.choice === impossible : a.actions !== undefined;
      return [[id, solved ? String(a.actions?.match(/^at /gm)?.length ?? 0) : undefined], [`${id}.attempt`, a.actions]];
    }
    const value = !options || a.choice === dontKnow ? a.choice : chosen(options, a)?.value;
    if (!block) return [[id, value]];
    // The page asks incidents in order, so it can't show an answer after a gap.
    const values = earlier.get(block)?.split(" ") ?? [];
    return [[block, (value && values.length === Number(number) - 1 ? [...values, value] : values).join(" ") || undefined]];
  }

  /** Firefox keeps the text of a field across a reload, and the page would then save it. */
  #showWritten(textOf: (name: string) => string | undefined): void {
    for (const field of this.article.querySelectorAll<HTMLTextAreaElement>("textarea[data-note]")) field.value = textOf(field.dataset["note"] ?? "") ?? "";
  }
}

/** Fetches the lesson's key, until the server answers, and then shows the bar. */
export async function offerLesson(article: HTMLElement, notes: Notes): Promise<void> {
  const response = await fetch(`/assignments/material/lesson/${encodeURIComponent(article.dataset["lesson"] ?? "")}`).catch(() => undefined);
  const material = response?.ok ? ((await response.json().catch(() => undefined)) as Material | undefined) : undefined;
  if (material) offerHandIn(new LessonWork(material.work, article, notes, itemsOf(material.spec)));
  else if (response?.status !== 404) setTimeout(() => void offerLesson(article, notes), retryMs);
}
