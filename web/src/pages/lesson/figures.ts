// The figures of a lesson, found by name. A figure is conducted once it is alive; whoever asks before that waits.

import type { Conductor } from "../../assembly/element/conductor";

export interface Lab extends HTMLElement {
  readonly conductor: Conductor | undefined;
  /** Makes it alive, wherever it stands. */
  wake(): void;
}

/** What a figure says of the moment that it shows. */
export interface Shown {
  readonly event: number;
  readonly t: number;
  readonly text: string;
}

export function labOf(name: string | undefined): Lab | undefined {
  if (!name) return undefined;
  return document.getElementById(`fig-${name}`)?.querySelector<Lab>("quorum-lab") ?? undefined;
}

/** The figure that a control belongs to: the one that it names, or the one that it stands in. */
export function labFor(control: HTMLElement): Lab | undefined {
  return labOf(control.dataset["figure"]) ?? control.closest<Lab>("quorum-lab") ?? control.closest("figure, ql-spread")?.querySelector<Lab>("quorum-lab") ?? undefined;
}

/** Wakes a figure, and waits until it can be conducted. */
export function alive(lab: Lab): Promise<Conductor> {
  if (!lab.conductor) void customElements.whenDefined("quorum-lab").then(() => lab.wake());
  return onceAlive(lab);
}

/** Waits until a figure can be conducted, however long it sleeps. */
export function onceAlive(lab: Lab): Promise<Conductor> {
  const now = lab.conductor;
  if (now) return Promise.resolve(now);
  return new Promise((resolve) => {
    const hear = (): void => {
      if (!lab.conductor) return;
      lab.removeEventListener("ql-alive", hear);
      resolve(lab.conductor);
    };
    lab.addEventListener("ql-alive", hear);
  });
}

/** The scenario that the page brought. */
export const textOf = (lab: Lab): string => lab.querySelector('[slot="text"]')?.textContent ?? "";

/** A branch's own lines in such a text, from its `branch` line on. It is empty for the main branch, which has no such line. */
export function sectionOf(scenario: string, branch: string): string {
  const [script = ""] = scenario.split("\n----\n", 1);
  return script.split(/^(?=branch )/m).find((section) => /^branch +(\S+)/.exec(section)?.[1] === branch) ?? "";
}

/** The branch that a figure shows first. */
export const branchOf = (lab: Lab): string => lab.getAttribute("branch") ?? "main";

/** Whether a figure stays in view while its text scrolls. */
export const isPinned = (lab: Lab): boolean => lab.closest('ql-spread:not([data-place="inline"])') !== null;

/** Whether a figure stays in view while an element is read. */
export const isPinnedBy = (lab: Lab, e: Element): boolean => isPinned(lab) && lab.closest("ql-spread") === e.closest("ql-spread");

/** Tells a figure's follower that the reader has taken control of the run, or has returned to the lesson's. */
export function handOver(lab: Lab, how: "taken" | "returned"): void {
  lab.dispatchEvent(new Event(`ql-${how}`));
}

const calm = matchMedia("(prefers-reduced-motion: reduce)");

/** Brings an element into sight where it is not: the head of it, where there is no room for all. */
export function reveal(e: Element, block: ScrollLogicalPosition = "nearest"): void {
  const behavior = calm.matches ? "auto" : "smooth";
  // The margin is what a figure on top covers.
  const room = innerHeight - parseFloat(getComputedStyle(e).scrollMarginTop);
  e.scrollIntoView({ block: e.getBoundingClientRect().height > room ? "start" : block, behavior });
}

/** Brings a figure into sight: its title too, where there is room for that and all of it. */
export function revealFigure(lab: Lab, block?: ScrollLogicalPosition): void {
  if (isPinned(lab)) return revealPinned(lab);
  const whole = lab.closest("figure");
  reveal(whole && whole.getBoundingClientRect().height <= innerHeight ? whole : lab, block);
}

/** Shows what a control in the text does to its figure. */
export function revealEffect(lab: Lab): void {
  if (isPinned(lab) || !inSight(lab)) revealFigure(lab);
}

/** A pinned figure is cut off only at either end of its text, so the page moves by just that much. */
function revealPinned(lab: Lab): void {
  const { top, bottom } = lab.getBoundingClientRect();
  if (lab.hasAttribute("data-folded")) lab.querySelector<HTMLElement>(".fold")?.click();
  if (top < -1 || bottom > innerHeight + 1) reveal(lab);
}

/** Whether most of an element can be seen now. */
export function inSight(e: Element): boolean {
  const { top, bottom, height } = e.getBoundingClientRect();
  return Math.min(bottom, innerHeight) - Math.max(top, 0) > 0.7 * Math.min(height, innerHeight);
}

/** Whether anything of an element can be seen now. */
export function inView(e: Element): boolean {
  const { top, bottom } = e.getBoundingClientRect();
  return top < innerHeight && bottom > 0;
}

/** Focus goes to a result that is no control of its own. */
export function attend(e: HTMLElement): void {
  if (!e.hasAttribute("tabindex")) e.tabIndex = -1;
  e.focus({ preventScroll: true });
  reveal(e);
}
