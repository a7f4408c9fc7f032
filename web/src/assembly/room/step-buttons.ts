// The Class drawer's main button, which is the plan's next step, and the links to what the teacher may do instead.

import { h, setAttr, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import type { RoomBase } from "../../clients/room-client/room-base";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import type { ClassPlan } from "./class-plan";
import { destination } from "../../clients/room-client/page-path";
import type { Step } from "./places";

export class StepButtons {
  readonly element = h("section", { class: "ql-class-bar", "aria-label": Words.nextStep });
  readonly #progress = h("progress", { "aria-hidden": "true" });
  readonly #status = h("b", { class: "num" });
  readonly #error = h("p", { class: "fault small", role: "alert" });
  /** The buttons are reused from step to step, so that the main one keeps the keyboard focus. */
  readonly #buttons = [0, 1, 2].map((i) =>
    h("button", { type: "button", class: i ? "ql-b quiet" : "ql-b main", hidden: true, click: (e) => this.#press(i, e as MouseEvent) }));
  #steps: readonly (Step | undefined)[] = [];
  /** A step can take several log entries. Presses are ignored until the last, so the next step must not be offered before it. */
  #taking = false;

  /** afterPlan is the main button's step once the plan has no more. */
  constructor(
    private readonly room: RoomBase,
    private readonly plan: ClassPlan,
    private readonly afterPlan: Step | undefined,
    private readonly changed: () => void,
  ) {
    const [main, ...others] = this.#buttons;
    this.element.append(this.#progress, h("div", {}, this.#status, ...others), main ?? "", this.#error);
  }

  /** Whether a step is in progress. One that leads to another page lasts until the browser has left this one. */
  get busy(): boolean {
    const { part, code, may } = this.room;
    return this.#taking || (may.teach && destination(location.pathname, part?.page, code, false) !== undefined);
  }

  /** Whether there is a main button. */
  get leads(): boolean {
    return this.#steps[0] !== undefined;
  }

  update(): void {
    const { plan, room: { questions, people, may } } = this, open = questions.findLast((q) => q.is === "open");
    setAttr(this.element, "aria-busy", String(this.busy));
    if (this.busy) return;
    const { next } = plan, finished = plan.part !== undefined && !next;
    this.#steps = may.teach ? [finished ? this.afterPlan : next, ...plan.alternatives] : [];
    this.#buttons.forEach((button, i) => {
      button.hidden = !this.#steps[i];
      setText(button, this.#steps[i]?.label ?? "");
    });
    // Someone who has answered still counts when their phone sleeps.
    const asked = people.filter((p) => !p.may.teach && (p.here || open?.who.includes(p.p))).length;
    this.element.hidden = !may.teach || (!finished && !this.#steps.some(Boolean));
    this.#progress.hidden = !open;
    setAttr(this.#progress, "value", String((open?.who.length ?? 0) / Math.max(1, asked)));
    setText(this.#status, open ? Say.voted(open.who.length, asked) : finished ? Words.lastStep : "");
  }

  #press(i: number, { detail }: MouseEvent): void {
    const step = this.#steps[i];
    // The second click of a double click would take the following step too.
    if (step && detail < 2) void this.take(step.run);
  }

  /** Takes a step, unless another is in progress, and shows why it fails. */
  async take(run: Step["run"]): Promise<void> {
    if (this.busy) return;
    this.#taking = true;
    this.update();
    try {
      setText(this.#error, unreported((await run()) ?? ""));
    } finally {
      this.#taking = false;
      this.changed();
    }
  }
}
