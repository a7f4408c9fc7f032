// What a student needs during an attempt at a challenge: the task, whether it is solved, and a control for each thing that it allows.

import css from "../../../styles/attempt-panel.css";
import { fill, h, setText } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { named } from "../../model/engine/names";
import type { Part, View } from "../../model/view/view";
import * as Say from "../../base/words/challenge";
import { Words } from "../../base/words/challenge";
import { goal, Words as Player } from "../../base/words/player";
import { attemptSliders } from "./attempt-sliders";
import type { AttemptCommands } from "../../model/view/attempt-commands";
import type { Challenge, Room, Trying } from "../../clients/room-client/model";

const styles = new LazyStyles(css);

/** These are used in a node's inbox or in the settings, and have no menu. */
const menuless: ReadonlySet<string> = new Set(["deliver", "fire", "manual", "set"]);

/** The largest power of ten that fits five times into a duration, in µs. It is at least 1 ms. */
const waitStep = (duration: number): number => 10 ** Math.floor(Math.log10(Math.max(duration / 5, 1000)));

const button = (label: string, click: () => void): HTMLButtonElement => h("button", { type: "button", class: "ql-b", click }, label);

/** The button for a control of the form "act LABEL ;; ACTION ;; ACTION…". */
function actionButton(control: string, commands: AttemptCommands): HTMLElement {
  const [label = "", ...lines] = control.slice("act ".length).split(" ;; ");
  const act = async (): Promise<void> => {
    for (const line of lines) if (await commands.act(line)) return;
  };
  return button(label, () => void act());
}

export class AttemptPanel {
  readonly element = h("div", { class: "ql-attempt", "aria-live": "off", hidden: true });
  readonly #status = h("p");
  readonly #solution = h("div", { hidden: true });
  readonly #solutionNote = h("span", { class: "good" });
  /** By verb. They are kept while the attempt lasts, so that a press or the focus survives the next frame. */
  readonly #budgets = new Map<string, HTMLElement>();
  /** The challenge and participant that the controls were built for. */
  #builtFor = "";
  #hasSliders = false;
  #view: View | undefined;
  #outcomes: Part | undefined;

  constructor(private readonly room: Pick<Room, "me" | "trying" | "challenges" | "view" | "attemptAt" | "replaySolution">) {
    this.#solution.append(this.#solutionNote, button(Words.replaySolution, () => void (room.trying && room.replaySolution(room.trying.c))));
  }

  update(): void {
    const { trying, challenges, view, me } = this.room;
    const challenge = challenges.find(({ c }) => c === trying?.c), progress = view?.frame.challenge;
    this.element.hidden = !challenge;
    if (!trying || !challenge || !view || !progress) return;
    const key = `${trying.c} ${trying.p} ${trying.replay}`;
    if (key !== this.#builtFor) this.#build(challenge, trying, view);
    this.#builtFor = key;
    this.#view = view;
    this.#outcomes?.update(view);
    this.element.classList.toggle("solved", trying.goal);
    setText(this.#status, named(this.#statusOf(trying, view), view.nodes));
    const solution = trying.p === me && !trying.goal ? this.room.attemptAt(trying.c)?.solution : undefined;
    this.#solution.hidden = !solution;
    setText(this.#solutionNote, solution ? Say.youSolved(solution) : "");
    for (const { verb, left } of progress.left) {
      const control = this.#budgets.get(verb), prefix = `budget ${verb} `;
      if (!control) continue;
      const label = challenge.controls.find((line) => line.startsWith(prefix))?.slice(prefix.length);
      setText(control, Say.budget(label ?? verb, left));
      if (control instanceof HTMLButtonElement) control.disabled = left === 0;
    }
  }

  #statusOf({ goal: solved, missed, acts }: Trying, { frame, t }: View): string {
    if (solved) return Words.solved;
    const { goals = [], until = Infinity } = frame.challenge ?? {};
    const complete = this.#hasSliders || t >= until;
    if (complete && missed) return Say.notSolved(missed);
    if (t >= until && !this.#hasSliders && acts === 0) return Words.timeIsUp;
    if (this.#hasSliders && acts > 0) return Words.checking;
    return (goals.find(({ ok }) => !ok) ?? goals.at(-1))?.near ?? "";
  }

  #build(challenge: Challenge, { commands, opened }: Trying, { frame, decl }: View): void {
    styles.on(this.element);
    const { left = [], until = 0 } = frame.challenge ?? {};
    const sliders = attemptSliders(challenge.controls, opened, (text) => commands.restart(text));
    this.#hasSliders = sliders.length > 0;
    this.#budgets.clear();
    for (const { verb } of left) {
      if (verb === "set" && this.#hasSliders) continue;
      const control: HTMLElement = menuless.has(verb) ? h("span") : button("", () => commands.offer(verb, control));
      this.#budgets.set(verb, control);
    }
    const step = waitStep(until - challenge.at.t);
    const wait = button(Say.wait(step), () => commands.seek(Math.min((this.#view?.t ?? 0) + step, until)));
    const next = button(Words.nextEvent, () => commands.step());
    const toEnd = button(Words.toEnd, () => commands.seek(until));
    const actions = challenge.controls.filter((line) => line.startsWith("act ")).map((line) => actionButton(line, commands));
    const startOver = button(Words.startOver, () => commands.restart(""));
    // In the order of use: find the moment, act, and see the outcome.
    const acting = [...actions, ...this.#budgets.values(), toEnd];
    const controls = this.#hasSliders ? [...sliders, ...acting] : [next, wait, ...acting, startOver];
    fill(
      this.element,
      h("details", {},
        h("summary", {}, Words.task),
        h("p", {}, challenge.text || goal(decl, challenge.goal)),
        h("p", { class: "dim" }, Say.limitsOf(challenge))),
      h("div", {}, ...controls),
      this.#status,
      this.#solution,
    );
    this.#outcomes = undefined;
    if (challenge.controls.includes("outcomes")) this.#addOutcomes(commands);
  }

  /** Adds the list of pending steps, with what the run can still decide after each. */
  #addOutcomes(commands: AttemptCommands): void {
    const place = this.element.appendChild(h("section"));
    import("../../figure/outcomes").then(({ Outcomes }) => {
      if (!place.isConnected) return;
      const outcomes = new Outcomes(commands);
      place.replaceWith(outcomes.element);
      this.#outcomes = outcomes;
      if (this.#view) outcomes.update(this.#view);
    }, () => setText(place, Player.partMissing));
  }
}
