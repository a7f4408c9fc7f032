// The class plan in the teacher's panel, and the moves between its parts. A part with a run moves everyone to that run under the
// same join code. For any other part, everyone is told where the class is.

import { fill, h, setText } from "../dom/dom";
import { icon } from "../draw/index";
import * as Say from "../words/class";
import { Words } from "../words/class";
import { partOpening } from "./part-opening";
import type { Done, Pass, Referral, Refusal, Room } from "./model";
import { kept, opened } from "./passes";
import { isCurrent } from "./planned-answer";
import { handOn, readyAt, readyFor, referralAt, type Part, type Ready } from "./ready";

export class Plan {
  readonly element = h("section", { class: "ql-p ql-plan-of", "aria-label": Words.plan, hidden: true });
  readonly #content = h("div");
  readonly #error = h("p", { class: "fault small", role: "alert" });
  #renderedKey: string | undefined;
  /** The part that the forms were last prepared for. */
  #preparedKey: string | undefined;
  #switching = false;

  constructor(private readonly room: Room, private readonly pass: Pass | undefined, /** Called when the prepared poll or goal changes. */ private readonly onPartChange: () => void) {
    this.element.append(this.#content, this.#error);
  }

  update(): void {
    // Disable the teacher's panel while the room switches runs.
    this.element.closest<HTMLElement>(".ql-class")?.toggleAttribute("inert", this.#switching);
    const { plan = [], part = 0 } = readyFor(this.room.code), key = JSON.stringify([plan, part, this.#switching]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const now = plan[part], next = plan[part + 1];
    this.element.hidden = !now;
    if (!now) return;
    // The plan can also come from the room, after the page has loaded or from a co-teacher.
    const partKey = JSON.stringify([now, part]);
    if (partKey !== this.#preparedKey) this.onPartChange();
    this.#preparedKey = partKey;
    const others = plan.map((p, i) => h("li", {}, i === part ? h("b", {}, p.name) : this.#button(p.name, "ql-b quiet", () => this.#go(p, i))));
    fill(
      this.#content,
      h("h2", { class: "ql-h" }, Words.plan, h("small", {}, Say.partOf(part + 1, plan.length))),
      h("p", {}, now.name),
      h("div", { class: "ql-ctl" },
        now.page ? h("a", { class: "ql-b", href: now.page }, icon("text"), Words.itsLesson) : null,
        next ? this.#button(Words.skip, "ql-b", () => this.#go(next, part + 1)) : null),
      h("details", {}, h("summary", { class: "small" }, Words.allParts), h("ol", {}, ...others)),
    );
  }

  /** The move to the next part, if there is one. */
  get next(): { label: string; run: () => Done } | undefined {
    const { plan = [], part = 0 } = readyFor(this.room.code), to = plan[part + 1];
    return to && { label: Say.nextPart(to.name), run: () => this.#go(to, part + 1) };
  }

  /** Whether the room is between two parts. */
  get switching(): boolean {
    return this.#switching;
  }

  /** Opens the current part's section of the lesson, and offers it to the students. */
  async openLesson(): Promise<void> {
    const { plan = [], part = 0 } = readyFor(this.room.code), now = plan[part];
    if (!now?.page) return;
    await this.room.refer(referralTo(this.room, now));
    location.assign(now.page);
  }

  #button(label: string, className: string, go: () => Done): HTMLElement {
    const click = (): void => void go().then((refused) => setText(this.#error, refused ?? ""));
    return h("button", { type: "button", class: className, disabled: this.#switching, click }, icon("play"), label);
  }

  async #go(to: Part, part: number): Done {
    if (to.run ?? to.roles) return this.#switchRun(to, part);
    const was = readyFor(this.room.code), { plan = [], script } = was;
    this.#setPart({ ...readyAt(plan, part), ...(script ? { script } : {}) });
    const refused = await this.room.refer(referralTo(this.room, to));
    if (refused !== undefined && readyFor(this.room.code).part === part) this.#setPart(was);
    return refused;
  }

  #setPart(ready: Ready): void {
    handOn(this.room.code, ready);
    this.onPartChange();
    this.update();
  }

  /** Moves everyone to a part's run, or to its tables. */
  async #switchRun(to: Part, part: number): Done {
    const { room } = this, runs = room.parts.length, within = kept(room.code) ?? this.pass, was = readyFor(room.code), { plan = [] } = was;
    this.#switching = true;
    this.update();
    try {
      const { opening, script } = await this.#openingOf(to);
      // The room may switch before the response arrives, so prepare the poll first.
      this.#setPart({ ...readyAt(plan, part), ...(script ? { script } : {}) });
      await opened({ ...opening, name: "", rules: [], lesson: /^lesson\/([^/]+)\//.exec(to.run ?? "")?.[1] ?? "", ...(to.view ? { view: to.view } : {}), key: "" }, within);
      await this.#arrival(runs);
      return undefined;
    } catch (e) {
      this.#setPart(was);
      return (e as Refusal).say ?? (e as Error).message;
    } finally {
      this.#switching = false;
      this.onPartChange();
      this.update();
    }
  }

  /** Waits until the room has more than this many runs. Until then, its polls are those of the previous part. */
  #arrival(runs: number): Promise<void> {
    return new Promise((arrived) => {
      const check = (): void => {
        if (this.room.parts.length <= runs) return;
        stop();
        arrived();
      };
      const stop = this.room.watch(check);
      check();
    });
  }

  /** Computes the opening for a part's run, in a session separate from the room's. */
  async #openingOf(to: Part): ReturnType<typeof partOpening> {
    const { view } = this.room;
    if (!view) throw new Error(Words.noRun);
    return partOpening(view.session.engine, to);
  }
}

/** Says where the class is. The lesson has the answer to the part's question, so its link waits for that. */
function referralTo(room: Room, part: Part): Referral {
  const unanswered = part.right !== undefined && !room.questions.some((q) => q.text === part.text && q.right !== undefined && isCurrent(room, q));
  return referralAt(part.name, unanswered ? "" : part.page);
}
