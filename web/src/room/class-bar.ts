// The bar that stays at the top of the Teach drawer. Its primary button is the plan's next step; below it are the other ways to end
// an open poll.

import { fill, h, setAttr, setText } from "../dom/dom";
import * as Say from "../words/class";
import { Words } from "../words/class";
import type { Done, Question, Room } from "./model";
import type { Plan } from "./plan";
import { closesPoll, nextStep, opensPoll, stepsOf } from "./plan-steps";
import { isCurrent, plannedAnswer } from "./planned-answer";
import { handOn, readyFor } from "./ready";

/** What the bar needs from the teacher's panel. */
export interface Panel {
  readonly plan: Plan;
  /** The panel's controls that a plan may name, by label. */
  readonly controls: ReadonlyMap<string, () => Done | void>;
  /** Starts the plan's poll. */
  ask(): Done;
  /** Whether that poll will be named. */
  readonly naming: { readonly on: boolean };
}

interface Action {
  readonly label: string;
  readonly run: () => Done | void;
}

export class ClassBar {
  readonly element = h("section", { class: "ql-class-bar", "aria-label": Words.nextStep });
  readonly #place = h("b");
  readonly #count = h("span", { class: "num" });
  readonly #error = h("p", { class: "fault small", role: "alert" });
  /** The buttons are reused from step to step, so that the primary one keeps the keyboard focus. */
  readonly #buttons = [0, 1, 2].map((i) => h("button", { type: "button", class: i ? "ql-b" : "ql-b main", hidden: true, click: (e) => void this.#press(i, e) }));
  #actions: readonly (Action | undefined)[] = [];
  #busy = false;

  constructor(private readonly room: Room, private readonly lab: HTMLElement, private readonly panel: Panel) {
    fill(this.element, h("p", {}, this.#place, this.#count), h("div", {}, ...this.#buttons), this.#error);
  }

  update(): void {
    const { questions, people, line, code, may } = this.room, { plan = [], part = 0 } = readyFor(code), current = plan[part];
    const open = questions.findLast((q) => q.is === "open"), primary = may.teach ? this.#primary(open) : undefined;
    // A step can take several log entries. Presses are ignored until the last, so the next step must not be offered before it.
    const busy = this.#busy || this.panel.plan.switching;
    setAttr(this.element, "aria-busy", String(busy));
    if (busy) return;
    this.#actions = [primary, ...this.#others(open).filter((a) => a.label !== primary?.label)];
    this.element.hidden = line.is === "ended" || (!current && !this.#actions.some(Boolean));
    this.#buttons.forEach((button, i) => {
      button.hidden = !this.#actions[i];
      setText(button, this.#actions[i]?.label ?? "");
    });
    setText(this.#place, current ? Say.partNamed(part + 1, plan.length, current.name) : (open?.text ?? ""));
    const nextPoll = primary && opensPoll(primary.label) ? (this.panel.naming.on ? Words.namedPoll : Words.anonymousPoll) : "";
    setText(this.#count, open ? Say.voted(open.who.length, people.filter((p) => p.here && !p.may.teach).length) : nextPoll);
    this.lab.toggleAttribute("data-guided", primary !== undefined && !this.element.closest("[hidden]"));
  }

  async #press(i: number, e: Event): Promise<void> {
    // The second click of a double click would take the following step too.
    if (this.#busy || this.panel.plan.switching || (e as MouseEvent).detail > 1) return;
    this.#busy = true;
    try {
      const done = this.#actions[i]?.run();
      this.update();
      setText(this.#error, (await done) ?? "");
    } finally {
      this.#busy = false;
      this.update();
    }
  }

  /** Returns the plan's next step. An open poll must end before another one starts or the class moves on. */
  #primary(open: Question | undefined): Action | undefined {
    const { room, panel } = this, ready = readyFor(room.code), part = ready.plan?.[ready.part ?? 0];
    if (!part || (open && open.text !== part.text)) return open && this.#close(open, room.part?.hidden ? Words.lift : Words.closeAndShow);
    const steps = stepsOf(part, (label) => opensPoll(label) || closesPoll(label) || panel.controls.has(label));
    const polls = room.questions.filter((q) => q.text === part.text && isCurrent(room, q)), poll = polls.at(-1);
    const i = nextStep(steps, ready.step ?? 0, polls, poll !== undefined && plannedAnswer(room, poll) !== undefined), label = steps[i];
    if (poll && label && closesPoll(label)) return this.#close(poll, label);
    if (open && (!label || opensPoll(label) || !steps.slice(i).some(closesPoll))) return this.#close(open, steps.findLast(closesPoll) ?? Words.closeAndShow);
    if (!label) return panel.plan.next;
    if (opensPoll(label)) return { label, run: () => panel.ask() };
    const run = async (): Done => {
      const refused = await panel.controls.get(label)?.();
      if (!refused) handOn(room.code, { ...readyFor(room.code), step: i + 1 });
      return refused ?? undefined;
    };
    return { label, run };
  }

  /** Returns what the teacher may do instead of the next step. */
  #others(open: Question | undefined): Action[] {
    const { room } = this, last = open ?? room.questions.at(-1), graded = last && last.right === undefined && plannedAnswer(room, last);
    if (open) return [this.#close(open, Words.closeAndShow), this.#close(open, graded ? Words.lift : Words.closeAndRun)];
    return graded ? [this.#close(last, Words.lift)] : [];
  }

  /** Returns the action that ends a poll in the named way. Showing only the results lets the class discuss and vote again. */
  #close(q: Question, label: string): Action {
    const { room } = this, answer = plannedAnswer(room, q), plays = label === (Words.closeAndRun as string);
    if (!answer || label === (Words.closeAndShow as string)) return { label: plays ? label : Words.closeAndShow, run: () => room.close(q.q, plays) };
    const run = async (): Done => {
      const refused = await room.lift(q.q, answer);
      if (refused === undefined && answer.see !== undefined) room.seeAt(answer.see);
      return refused ?? (plays ? room.play() : undefined);
    };
    return { label: plays && q.is !== "open" ? Words.revealAndRun : label, run };
  }

  close(): void {
    this.lab.removeAttribute("data-guided");
    this.element.remove();
  }
}
