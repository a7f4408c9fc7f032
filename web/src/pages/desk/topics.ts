// The list of topics, which the server has rendered. It shows one group, or every match of a search.

import type { Overview } from "../../clients/class-client/model";
import { fill, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icons";
import * as Say from "../../base/words/desk";
import { part } from "./part";
import { dayName, taughtAt, type Plan } from "./progress";

interface Row extends Plan {
  readonly element: HTMLElement;
  /** The index of its group. */
  readonly group: number;
  readonly words: readonly string[];
}

const wordsIn = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

function readRow(element: HTMLElement, group: number): Row {
  const { plan = "", minutes, search = "" } = element.dataset;
  const name = element.querySelector("a")?.textContent ?? "";
  return { id: plan, name, minutes: Number(minutes), element, group, words: wordsIn(search) };
}

export class Topics {
  /** There is one link for each group, in the same order. */
  readonly #links = [...part("groups").querySelectorAll("a")];
  readonly #groups = [...part("plans").querySelectorAll(".desk-group")];
  readonly #rows = this.#groups.flatMap((group, i) => [...group.querySelectorAll("li")].map((li) => readRow(li, i)));
  readonly #search = part<HTMLInputElement>("search");
  readonly #hint = part("found").textContent ?? "";
  /** The group of the class's next topic. It is shown until the teacher chooses one. */
  #suggested = 0;
  /** The history entry keeps it, for the way back from a plan. */
  #chosen = (history.state as { group?: number } | null)?.group;

  constructor() {
    for (const [i, link] of this.#links.entries()) {
      if (link.hash === location.hash) this.#chosen ??= i;
      link.addEventListener("click", (e) => {
        e.preventDefault();
        this.#choose(i);
      });
    }
    this.#search.addEventListener("input", () => this.#draw());
    this.#draw();
  }

  /** In the order of the syllabus. */
  get plans(): readonly Plan[] {
    return this.#rows;
  }

  /** Enables every "Start class". */
  onStart(start: (plan: Plan) => void): void {
    for (const row of this.#rows) {
      const button = row.element.querySelector("button");
      button?.addEventListener("click", () => start(row));
      button?.removeAttribute("disabled");
    }
  }

  /** Marks what a class has been taught. */
  showProgress(overview: Overview | undefined, next: Plan | undefined): void {
    const taught = taughtAt(overview?.meetings ?? []);
    for (const { id, element } of this.#rows) {
      const mark = element.querySelector("[data-taught]"), at = taught.get(id);
      const content = overview && at !== undefined ? [icon("ok"), Say.taught(dayName(at, overview.now))] : [];
      if (mark) fill(mark, ...content);
    }
    this.#suggested = this.#rows.find((row) => row.id === next?.id)?.group ?? 0;
    this.#draw();
  }

  #choose(group: number): void {
    this.#chosen = group;
    this.#search.value = "";
    history.replaceState({ group }, "");
    this.#draw();
  }

  #draw(): void {
    const query = wordsIn(this.#search.value), searching = query.length > 0;
    const current = searching ? undefined : this.#chosen ?? this.#suggested;
    const matches = this.#rows.filter((row) => query.every((typed) => row.words.some((word) => word.startsWith(typed))));
    for (const row of this.#rows) row.element.hidden = !matches.includes(row);
    for (const [i, group] of this.#groups.entries()) {
      group.toggleAttribute("data-shown", searching ? matches.some((row) => row.group === i) : i === current);
      this.#links[i]?.setAttribute("aria-current", String(i === current));
    }
    part("plans").dataset["shows"] = searching ? "matches" : "group";
    setText(part("found"), searching ? Say.found(matches.length, this.#search.value.trim()) : this.#hint);
  }
}
