// The page /roles/PROTOCOL, as solo play and rooms see it. The server renders its start screen, which a game replaces.

import { fill, h, setText } from "../../base/dom/dom";
import { Engine } from "../../model/engine/engine";
import { Barred, Dead, Unreachable } from "../../model/engine/failures";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";

export class RolesPage {
  /** The protocol's name in requests and URLs. */
  readonly protocol: string;
  /** What the page calls the protocol: "Raft" for raft-small. */
  readonly title: string;
  readonly engine = new Engine(() => this.#showProgress());
  readonly #start: HTMLElement;
  readonly #game = h("div", { class: "rp-game" });
  readonly #failure = h("div", { class: "rp-failure", role: "alert" });
  /** The number of promises that loading waits for. */
  #loading = 0;

  constructor(start: HTMLElement) {
    this.protocol = start.dataset["roles"] ?? "";
    this.title = start.dataset["title"] ?? "";
    this.#start = start;
    start.after(this.#game, this.#failure);
  }

  /** Shows an element in place of the start screen. It does nothing if the element is already shown. */
  show(element: HTMLElement): void {
    this.clearFailure();
    if (element.parentNode === this.#game) return;
    this.#start.hidden = true;
    fill(this.#game, element);
    scrollTo(0, 0);
  }

  /** Returns to the start screen. */
  showStart(): void {
    fill(this.#game);
    this.#start.hidden = false;
    for (const part of this.#start.querySelectorAll<HTMLElement>(".rp-ways, .rp-joining")) part.hidden = part.matches(".rp-joining");
    this.#start.querySelector("h1")?.focus();
  }

  /** Shows the engine's download on the start screen until work is done. */
  async loading<T>(work: Promise<T>): Promise<T> {
    this.#loading++;
    this.#showProgress();
    try {
      return await work;
    } finally {
      this.#loading--;
      this.#showProgress();
    }
  }

  #showProgress(): void {
    const line = this.#start.querySelector(".rp-loading"), { coming } = this.engine;
    if (line) setText(line, !this.#loading ? "" : coming?.of ? Say.downloaded(coming.have, coming.of) : Words.loading);
  }

  /** A copy of the links to the lesson and the other protocols. */
  links(): Node | undefined {
    return this.#start.querySelector(".rp-more")?.cloneNode(true);
  }

  /** The other protocols that can be played. */
  others(): { protocol: string; title: string }[] {
    return [...this.#start.querySelectorAll<HTMLAnchorElement>(".rp-more a[href^='/roles/']")].map((a) => ({ protocol: a.pathname.slice("/roles/".length), title: a.text }));
  }

  /** Reports an error over whatever is shown, until the next call of show. */
  fail(why: unknown, retry?: () => void): void {
    if (why instanceof Dead) this.engine.restart();
    const lead = why instanceof Barred ? Words.noWasm : why instanceof Unreachable ? Words.notLoaded : Words.failed;
    const click = (): void => {
      this.clearFailure();
      retry?.();
    };
    fill(this.#failure, h("div", { class: "ql-toast alarm" },
      h("p", {}, h("b", {}, lead), " ", why instanceof Error ? why.message : String(why)),
      h("button", { type: "button", class: "ql-b", click }, retry ? Words.retry : Words.close)));
  }

  clearFailure(): void {
    fill(this.#failure);
  }
}
