// Keeps a pinned figure at the moment of the step that is being read. Scrolling moves only the figure: never the page or the
// focus. It also leaves alone a figure that the reader controls, a running prediction, and a curtain.

import { setAttr } from "../../base/dom/dom";
import { alive, branchOf, inView, isPinned, type Lab } from "./figures";
import type { Prediction } from "./predict";
import { StepRail } from "./step-rail";
import { isOpen, stepsOf, type Step } from "./steps";
import { say } from "./words";

/** The step being read is the last one that begins above this share of the text's visible height. */
const readingLine = 0.4;
/** Scrolling has come to rest after this long, in ms. */
const restMs = 90;

export class Follower {
  readonly #steps: readonly Step[];
  readonly #rail = new StepRail({ go: (step) => this.#goTo(step), follow: () => this.#followText(), fold: () => this.#fold() });
  /** The buttons that the reader has pressed, or has skipped by selecting a step. */
  readonly #actionsDone = new Set<EventTarget | null | undefined>();
  #following = true;
  /** The index of the step at the reading line: -1 before the first, and the number of open steps at an open prediction. */
  #read = -1;
  /** The step that the figure shows. Invariant: undefined unless following. */
  #shown: Step | undefined;
  /** The step that the reader has selected, until scrolling shows another. */
  #selected: Step | undefined;
  /** How many steps were open when last drawn. */
  #openCount = 0;
  /** Whether the scrolling in progress is older than the figure's moment, or is the page's own, to bring the figure into view. */
  #ignoresScroll = false;
  /** Where the page last came to rest. */
  #restY = scrollY;
  #restTimer: ReturnType<typeof setTimeout> | undefined;

  /** openPrediction returns the figure's first unanswered prediction. */
  constructor(private readonly spread: HTMLElement, readonly lab: Lab, private readonly openPrediction: () => Prediction | undefined) {
    this.#steps = stepsOf(spread, lab);
    lab.append(this.#rail.element);
    for (const moves of ["scroll", "resize"]) addEventListener(moves, () => this.#awaitRest(), { passive: true });
    lab.addEventListener("ql-alive", () => this.#awaitRest());
    lab.addEventListener("ql-taken", () => this.#setFollowing(false));
    lab.addEventListener("ql-comparing", () => this.#setFollowing(false));
    lab.addEventListener("ql-returned", () => this.#setFollowing(true));
    lab.addEventListener("ql-linked", (e) => this.#onLink((e as CustomEvent<Element>).detail));
    spread.addEventListener("ql-acting", (e) => this.#playDescribed(e));
    spread.addEventListener("ql-acted", (e) => this.#actionsDone.add(e.target));
    spread.addEventListener("click", (e) => this.#onClick(e.target));
    spread.addEventListener("focusin", (e) => this.#uncover(e.target));
    this.#draw();
  }

  /** Called when a prediction has opened or closed steps. */
  refresh(): void {
    // A step that has just opened has not been read, even if it is where the prediction was.
    this.#read = Math.min(this.#read, this.#indexAtLine(), this.#openCount - 1);
    if (this.#shown && !this.#open.includes(this.#shown)) this.#shown = undefined;
    this.#draw();
  }

  get #open(): Step[] {
    const prediction = this.openPrediction();
    return this.#steps.filter((step) => isOpen(step, prediction));
  }

  /** Where the visible text begins while the figure is pinned, in px from the top of the window. */
  get #textTop(): number {
    const bars = parseFloat(getComputedStyle(this.spread).getPropertyValue("--ql-bars")) || 0;
    return bars + (this.spread.dataset["place"] === "top" ? this.lab.offsetHeight : 0);
  }

  get #line(): number {
    return this.#textTop + readingLine * (innerHeight - this.#textTop);
  }

  #indexAtLine(): number {
    const line = this.#line, elements = [...this.#open.map((step) => step.element), this.openPrediction()?.form];
    return elements.findLastIndex((element) => element && element.getBoundingClientRect().top <= line);
  }

  #awaitRest(): void {
    clearTimeout(this.#restTimer);
    this.#restTimer = setTimeout(() => this.#onRest(), restMs);
  }

  #onRest(): void {
    const before = this.#read, isIgnored = this.#ignoresScroll, isUp = scrollY < this.#restY;
    this.#ignoresScroll = false;
    this.#restY = scrollY;
    if (!this.lab.conductor || !isPinned(this.lab) || !inView(this.spread)) return;
    const now = (this.#read = this.#indexAtLine());
    // After a prediction's run, the reader has scrolled back to the step above it.
    const returns = isUp && !this.#shown && (this.#open[now]?.element.getBoundingClientRect().top ?? 0) > this.#textTop;
    if (now === before && !returns) return;
    // The reader has selected a step, and the reading line is only catching up with it.
    const catchesUp = this.#selected !== undefined && (now - before) * (this.#open.indexOf(this.#selected) - now) >= 0;
    // A button above the first step must not lose its effect while it is being looked at.
    const isAtButton = now < 0 && this.#selected?.action !== undefined && this.#selected === this.#open[0];
    if (this.#following && !catchesUp && !isAtButton && !isIgnored) this.#showRead(now === before + 1);
    else this.#draw();
  }

  /** Shows the moment of whatever is at the reading line. */
  #showRead(glides: boolean): void {
    const { lab } = this, { conductor } = lab, step = this.#open[this.#read], prediction = this.openPrediction();
    const isHeld = conductor?.veiled || prediction?.waits === false || this.#awaitedAction !== undefined;
    if (conductor && !isHeld) {
      const atQuestion = this.#read >= 0 ? prediction : undefined;
      const at = step?.at ?? atQuestion?.gate ?? lab.getAttribute("at") ?? "0ms";
      const branch = step?.branch ?? atQuestion?.form.dataset["branch"] ?? branchOf(lab);
      this.#shown = step;
      this.#selected = undefined;
      this.spread.toggleAttribute("data-begun", true);
      void conductor.follow(at, { branch, view: step?.link.dataset["view"], glides });
    }
    this.#draw();
  }

  get #awaitedAction(): HTMLElement | undefined {
    const action = this.#open[this.#read]?.action;
    return this.#actionsDone.has(action) ? undefined : action;
  }

  #setFollowing(following: boolean, shown?: Step): void {
    this.#following = following;
    this.#shown = this.#selected = shown;
    this.#read = this.#indexAtLine();
    this.#ignoresScroll = true;
    this.#awaitRest();
    this.spread.toggleAttribute("data-begun", true);
    if (!following) this.lab.conductor?.stopFollowing();
    this.#draw();
  }

  #followText(): void {
    this.#setFollowing(true);
    this.#actionsDone.add(this.#awaitedAction);
    this.#showRead(false);
    // The button that had the focus is hidden now.
    this.lab.shadowRoot?.querySelector<HTMLElement>(".lab")?.focus({ preventScroll: true });
  }

  /** A link in the text has set the moment. */
  #onLink(link: Element): void {
    const step = this.#open.find(({ element }) => element.contains(link));
    this.#actionsDone.add(step?.action);
    this.#setFollowing(true, step);
  }

  /** Plays a button's action in the branch that the steps describe. At another moment, the same action could end otherwise. */
  #playDescribed(press: Event): void {
    const { lab } = this, { conductor } = lab;
    const step = [this.#open[this.#read], ...this.#open].find((one) => one?.action === press.target);
    if (!conductor || !step) return;
    press.preventDefault();
    this.#actionsDone.add(step.action);
    this.#setFollowing(true, step);
    void conductor.playUntil(step.at, { branch: step.branch, from: step.forksAt ?? lab.getAttribute("at") ?? "0ms" });
  }

  /** A click on a step's number or text counts as one on its link. */
  #onClick(target: EventTarget | null): void {
    if (!(target instanceof Element) || target.closest("a, .ql-definition")) return;
    const selectsText = getSelection()?.isCollapsed === false;
    if (isPinned(this.lab) && !selectsText) this.#open.find(({ element }) => element.contains(target))?.link.click();
  }

  /** The reader has selected a step under the figure, so the text comes along. */
  #goTo({ element, link }: Step): void {
    if (isPinned(this.lab)) scrollBy({ top: element.getBoundingClientRect().top - this.#line + 8, behavior: "instant" });
    link.click();
  }

  #fold(): boolean {
    void alive(this.lab).then((conductor) => conductor.pause());
    return this.lab.toggleAttribute("data-folded");
  }

  /** Browsers don't know that a figure on top covers what the keyboard has reached. */
  #uncover(focused: EventTarget | null): void {
    if (!(focused instanceof Element) || !focused.matches("[data-place=top] > .ql-beside :focus-visible")) return;
    requestAnimationFrame(() => {
      const covered = this.lab.getBoundingClientRect().bottom - focused.getBoundingClientRect().top;
      if (covered > 0) scrollBy({ top: focused.getBoundingClientRect().top - this.#textTop - 8, behavior: "instant" });
    });
  }

  #draw(): void {
    const steps = this.#open, current = this.#shown, following = this.#following, waitsFor = this.#waitsFor(steps);
    this.#openCount = steps.length;
    for (const step of this.#steps) setAttr(step.link, "aria-current", step === current ? "step" : undefined);
    this.#rail.show({ steps, current, following, waitsFor, action: this.#awaitedAction?.textContent });
    const guided = following && (steps.length > 0 || waitsFor !== "");
    this.lab.toggleAttribute("data-guided", guided);
  }

  #waitsFor(steps: readonly Step[]): string {
    if (this.#awaitedAction) return say("pressFirst");
    const atQuestion = steps.length === 0 || this.#read === steps.length;
    return atQuestion && this.openPrediction()?.waits ? say("predictFirst") : "";
  }
}
