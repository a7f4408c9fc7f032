// The answers of a teacher's lesson or exercise, for a reader with a link to them.

import { answersLinkForm } from "../../assembly/class-ui/answers-link";
import { fill, h } from "../../base/dom/dom";
import { Words } from "../../base/words/answers";
import { answersPath, authorKey, keepAuthorKey, keyIn, openAnswers, type Answers } from "../../clients/class-client/answers";
import { publicUrl, siteAddress } from "../../clients/class-client/site-address";
import type { Refusal } from "../../clients/room-client/model";

export class AnswersPage {
  /** folder is "" for the list of folders. */
  constructor(private readonly root: HTMLElement, private readonly folder: string) {}

  start(): void {
    const key = location.hash.startsWith("#key=") ? keyIn(location.hash) : authorKey();
    if (key === undefined) this.#askForLink();
    else void this.#open(key);
  }

  #askForLink(refusal?: string): void {
    fill(this.root, h("div", { class: "access" },
      refusal && h("p", { class: "fault", role: "alert" }, refusal),
      h("p", {}, Words.needsLink),
      answersLinkForm((key) => void this.#open(key))));
  }

  async #open(key: string): Promise<void> {
    let answers: Answers;
    try {
      answers = await openAnswers(this.folder, key);
    } catch (e) {
      return this.#askForLink((e as Refusal).say);
    }
    // The address bar may be projected.
    if (answers.author) history.replaceState(null, "", location.pathname);
    const body = h("div", { class: "body" });
    body.innerHTML = answers.html;
    fill(this.root, body, answers.author && (answers.key ? await this.#studentsLink(answers.key) : this.#remembered()));
  }

  async #studentsLink(key: string): Promise<HTMLElement> {
    const field = h("input", { class: "ql-in", readonly: true, "aria-label": Words.studentsLink, focus: () => field.select() });
    field.value = publicUrl(await siteAddress(), `${answersPath(this.folder)}#key=${key}`);
    return h("section", { class: "access text" }, h("h2", {}, Words.studentsLink), h("p", {}, Words.share), field);
  }

  #remembered(): HTMLElement {
    const forget = (): void => {
      keepAuthorKey(undefined);
      this.#askForLink();
    };
    if (!authorKey()) return h("p", { class: "fault" }, Words.notRemembered);
    return h("div", { class: "access" }, h("p", {}, Words.remembered), h("button", { type: "button", class: "ql-b", click: forget }, Words.forget));
  }
}
