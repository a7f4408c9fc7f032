// A figure's steps: the paragraphs and list items whose first link sets its moment.

import { parseMoment } from "../../model/engine/time";
import { branchOf, sectionOf, textOf, type Lab } from "./figures";
import type { Prediction } from "./predict";

export interface Step {
  readonly element: HTMLElement;
  readonly link: HTMLElement;
  readonly at: string;
  readonly branch: string;
  /** The button whose action makes the step's branch. Until it is pressed, scrolling doesn't show the step. */
  readonly action: HTMLElement | undefined;
  /** When that branch begins, if its first line says so. */
  readonly forksAt: string | undefined;
}

export function stepsOf(spread: Element, lab: Lab): Step[] {
  const buttons = [...spread.querySelectorAll<HTMLElement>("[data-act]")];
  return [...spread.querySelectorAll<HTMLElement>(".ql-beside [data-step]")].flatMap((element) => {
    const link = element.querySelector<HTMLElement>("a[data-moment]");
    if (!link) return [];
    const { moment: at = "", branch = branchOf(lab) } = link.dataset;
    const isReachedOtherwise = branch === branchOf(lab) || spread.querySelector(`.ql-predict[data-branch="${branch}"]`) !== null;
    const lines = isReachedOtherwise ? [] : sectionOf(textOf(lab), branch).split("\n").map((line) => line.replace(/^at \S+/, "").trim());
    const action = buttons.find((button) => lines.includes(button.dataset["act"]?.split("\n")[0] ?? ""));
    return [{ element, link, at, branch, action, forksAt: / at=(\S+)/.exec(lines[0] ?? "")?.[1] }];
  });
}

const timeOf = (at: string | undefined): number => parseMoment(at ?? "")?.t ?? 0;

/** Whether a step gives away nothing about the figure's first unanswered prediction. */
export function isOpen({ element, at }: Step, prediction: Prediction | undefined): boolean {
  if (element.closest("[hidden]")) return false;
  if (!prediction) return true;
  const precedes = (element.compareDocumentPosition(prediction.form) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  return precedes && timeOf(prediction.floor) <= timeOf(at) && timeOf(at) <= timeOf(prediction.gate);
}
