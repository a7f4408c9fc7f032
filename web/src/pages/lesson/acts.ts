// What can be done to a figure with one press, and the way back to how it was.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { alive, handOver, labFor, revealEffect, textOf, type Lab, type Shown } from "./figures";
import { say } from "./words";

export function serveActs(article: HTMLElement): void {
  article.addEventListener("click", (e) => {
    const button = e.target instanceof Element ? e.target.closest<HTMLElement>("button[data-act]") : null;
    const lab = button && labFor(button);
    if (button && lab) void act(lab, button);
  });
  for (const lab of article.querySelectorAll<Lab>("quorum-lab")) if (firstButton(lab) || lab.getAttribute("tools")) offerStart(lab);
}

const firstButton = (lab: Lab): Element | null => (lab.closest("ql-spread") ?? lab).querySelector("[data-act]");

/** Does what a button says, line by line, and lets the run go on: what comes of it is the point. */
async function act(lab: Lab, button: HTMLElement): Promise<void> {
  const lines = button.dataset["act"] ?? "";
  if (!lab.contains(button)) revealEffect(lab);
  const conductor = await alive(lab);
  // Where something is to be decided first, the figure says so.
  if (conductor.shut) return conductor.play();
  // If steps describe the action, their follower plays it.
  if (conductor.unchanged && !button.dispatchEvent(new CustomEvent("ql-acting", { bubbles: true, cancelable: true }))) return;
  for (const line of lines.split("\n").map((l) => l.trim()).filter(Boolean)) {
    if (!(await conductor.act(line))) continue;
    // A message that it is about has arrived since the figure's start. Anything else may be possible only where the figure stops.
    const isAboutMessage = /^(drop|deliver|delay|duplicate) /.test(line), stop = conductor.unchanged ? lab.getAttribute("stop") : null;
    const at = isAboutMessage ? (lab.getAttribute("at") ?? "0ms") : stop;
    if (!at) return;
    await conductor.show(at, { keepsSettings: true });
    if (await conductor.act(line)) return;
  }
  button.dispatchEvent(new CustomEvent("ql-acted", { bubbles: true }));
  // A challenge may need several actions at one moment.
  if (!lab.closest(".ql-tried")) conductor.play();
}

/** Once a hand has changed the run, it can be had as it was. */
function offerStart(lab: Lab): void {
  const again = h("button", { type: "button", class: "ql-b quiet", slot: "again", hidden: true, click: () => {
    handOver(lab, "returned");
    void alive(lab).then((conductor) => conductor.open(textOf(lab), lab.getAttribute("at") ?? ""));
  } }, icon("restart"), say("startAgain"));
  const text = lab.closest("ql-spread")?.querySelector(".ql-beside");
  (text ? (firstButton(lab)?.parentElement ?? text) : lab).append(again);
  let first: string | undefined;
  lab.addEventListener("ql-moment", (e) => {
    const { text } = (e as CustomEvent<Shown>).detail;
    first ??= text;
    again.hidden = text === first;
  });
}
