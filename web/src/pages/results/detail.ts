// The building blocks of the side panel's contents, for the sources to use.

import { fill, h, newId } from "../../base/dom/dom";
import { drawSign, FEW, icon } from "../../drawing/draw/icon";
import type { Refusal } from "../../clients/room-client/model";
import { verdicts, Words } from "../../base/words/results";
import type { Cell } from "./model";

type Child = Node | string | undefined | null | false;

const signs = { right: FEW.ok, wrong: FEW.no, unknown: "M7 7.5a3 3 0 1 1 4.2 2.8Q10 10.9 10 12.5M10 15.8V16" };

/** A verdict's icon, and its name for screen readers. */
export const verdictMark = (verdict: Cell["verdict"]): Node[] =>
  verdict === "none" ? [] : [drawSign(signs[verdict]), h("span", { class: "ql-vh" }, `${verdicts[verdict]} `)];

/** The sentence of a Refusal, or the fallback for any other error. */
export const reasonOf = (error: unknown, fallback: string): string => (error as Partial<Refusal> | undefined)?.say ?? fallback;

/** A whole panel. context is the small line above the heading, and notes are the lines under it. */
export const detail = (context: string, heading: string, notes: readonly (string | undefined | false)[], ...parts: Child[]): HTMLElement =>
  h("div", { class: "ql-detail" }, h("header", {}, h("p", {}, context), h("h2", {}, heading), ...notes.map((note) => note && h("p", {}, note))), ...parts);

/** A section of a panel. remark follows the title: "7 of 8 pass". */
export const part = (title: string, remark: string, ...children: Child[]): HTMLElement =>
  h("section", {}, title && h("h3", {}, title, " ", remark && h("small", {}, remark)), ...children);

export const checks = (all: readonly { readonly verdict: Cell["verdict"]; readonly text: string; readonly aside?: string | undefined }[]): HTMLElement =>
  h("ul", { class: "ql-checks" }, ...all.map(({ verdict, text, aside }) =>
    h("li", { "data-verdict": verdict }, ...verdictMark(verdict), h("span", { dir: "auto" }, text), " ", aside && h("small", {}, aside))));

export const steps = (texts: readonly string[], lastIsFault = false): HTMLElement =>
  h("ol", { class: "ql-run-steps", "data-fault": lastIsFault }, ...texts.map((text) => h("li", {}, text)));

export const buttons = (...children: Child[]): HTMLElement => h("div", { class: "ql-buttons" }, ...children);

/** Opens a run in a new tab, so that the grid stays as it is. */
export const replayLink = (label: string, href: string): HTMLElement =>
  h("a", { class: "ql-b", href, target: "_blank", rel: "noopener" }, icon("play"), label, h("span", { class: "ql-vh" }, ` ${Words.newTab}`));

/** Shows that something is loading until it arrives, or why it didn't. */
export function later(contents: Promise<Child>): HTMLElement {
  const element = h("div", {}, h("p", { class: "small dim" }, Words.loading));
  contents.then((child) => fill(element, child), (e: unknown) => fill(element, h("p", { class: "small dim" }, reasonOf(e, Words.unavailable))));
  return element;
}

/** A button that asks a question before it acts, and shows why if the action is refused. */
export function confirmed(label: string, question: string, act: () => Promise<unknown>): HTMLElement {
  const id = newId(), refusal = h("p", { class: "fault", role: "alert" });
  const start = h("button", { type: "button", class: "ql-b", click: ask }, label), element = h("div", { class: "ql-confirm" }, start);
  const cancel = h("button", { type: "button", class: "ql-b", "aria-describedby": id, click: reset }, Words.cancel);
  const go = h("button", { type: "button", class: "ql-b danger", "aria-describedby": id, click: () => void run() }, label);

  function ask(): void {
    fill(refusal);
    fill(element, h("p", { id }, question), buttons(cancel, go), refusal);
    cancel.focus();
  }

  function reset(): void {
    const focused = element.contains(document.activeElement);
    fill(element, start);
    if (focused) start.focus();
  }

  async function run(): Promise<void> {
    if (go.hasAttribute("aria-disabled")) return;
    go.setAttribute("aria-disabled", "true");
    try {
      await act();
      reset();
    } catch (e) {
      fill(refusal, reasonOf(e, Words.actionFailed));
    }
    go.removeAttribute("aria-disabled");
  }

  return element;
}
