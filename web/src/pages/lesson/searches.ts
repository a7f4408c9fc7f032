// A lesson's search, which runs in the reader's browser: its progress, and the run that it finds, as a figure with a list of steps.

import type { Counterexample, SearchFinding } from "../../base/bridge/schema";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icons";
import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { Search, maxMemory } from "../../features/search/search";
import { SearchProgress, asSentence } from "../../features/search/progress";
import type { StepList } from "../../features/search/step-list";
import * as Say from "../../base/words/search";
import { Words } from "../../base/words/search";
import { alive, reveal, type Lab } from "./figures";
import { openRun } from "./run-figure";
import css from "../../../styles/find.css";

const styles = new LazyStyles(css);

export class Find {
  readonly #button = h("button", { type: "button", class: "ql-b main", click: () => void this.#onClick() });
  readonly #report = new SearchProgress(() => this.#draw());
  /** Whether it looks for a challenge's goal rather than a violation. */
  readonly #goal: boolean;
  #search: Search | undefined;
  #stepList: StepList | undefined;

  constructor(private readonly figure: HTMLElement) {
    this.#goal = figure.hasAttribute("data-goal");
    styles.on(figure);
    figure.querySelector("[data-controls]")?.append(h("div", { class: "ql-ctl" }, this.#button, this.#report.numbers), this.#report.says);
    this.#draw();
  }

  /** Whether the search can be resumed. */
  get #canResume(): boolean {
    const search = this.#search, p = search?.progress;
    return search !== undefined && p !== undefined && (search.state === "stopped" || (p.limit === "bytes" && search.memory < maxMemory));
  }

  async #onClick(): Promise<void> {
    const resumed = this.#canResume ? this.#search : undefined;
    if (this.#search?.busy) return this.#search.stop();
    if (!resumed) this.#search?.close();
    this.#stepList?.close();
    const { find = "" } = this.figure.dataset, text = this.figure.querySelector("[data-text]")?.textContent ?? "";
    const search: Search = (this.#search = resumed ?? new Search(find, text, () => this.#report.soon(search)));
    try {
      const work = resumed ? search.go() : search.begin();
      this.#draw();
      await work;
      if (search.found) await this.#reportResult(search, search.found);
      if (search.found || search.progress?.all) search.close();
    } catch (e) {
      if (this.#search !== search) return;
      search.close();
      this.#search = undefined;
      this.#draw();
      this.#report.say(Say.failed((e as Error).message));
    }
  }

  #draw(): void {
    const search = this.#search, first = this.#goal ? Words.tryAll : Words.title;
    const label = !search ? first : search.busy ? Words.stop : !this.#canResume ? Words.again : search.state === "stopped" ? Words.goOn : Say.more(2 * search.memory);
    if (this.#button.textContent !== label) fill(this.#button, search?.busy ? null : icon("find"), label);
    this.#button.classList.toggle("main", label !== Words.again);
    if (!search || search.found) return;
    this.#report.tell(search, this.#goal);
    if (search.progress?.all) this.#removeStaticAnswer();
  }

  /** Removes the page's precomputed answer once there is a live one. */
  #removeStaticAnswer(): void {
    this.figure.querySelector("[data-comes]")?.remove();
  }

  async #reportResult(search: Search, { name, text, steps }: SearchFinding): Promise<void> {
    this.#report.say(Words.telling);
    const counterexample = await search.tell(), invariant = this.figure.dataset["promise"] ?? name;
    this.#report.say(this.#goal ? Say.reachedGoal(steps ?? 0) : `${asSentence(steps ? Say.found(steps, invariant) : Say.drawnFound(invariant))} ${asSentence(text)}`);
    this.#removeStaticAnswer();
    await this.#show(search, counterexample);
  }

  /** Shows the run in a figure, with a clickable list of its steps. */
  async #show(search: Search, { scenario, steps }: Counterexample): Promise<void> {
    // A figure is too wide for a note, so it goes after the enclosing one.
    const lab = openRun(this.figure.closest(".ql-model") ?? this.figure, scenario, Words.foundRun) as Lab & QuorumLab;
    const [conductor, { StepList }] = await Promise.all([alive(lab), import("../../features/search/step-list")]), { figure } = lab, session = figure?.player?.session;
    if (!session) return;
    await session.reachScriptEnd();
    const stepList = (this.#stepList = new StepList(steps, session.run, figure, (event) => {
      void conductor.showEvent(event);
      reveal(lab);
    }));
    const follow = (): void => stepList.update(figure.shown());
    lab.addEventListener("ql-moment", follow);
    this.#report.says.after(stepList.element);
    reveal(this.figure); // the new figure has shifted the layout
    if (!this.#goal) await stepList.weigh(search, follow);
  }
}
