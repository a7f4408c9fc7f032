// Links from the text into a run: the figure goes to the event and lights its causes. Where the figure was out of sight, a way
// back to the sentence stands in it.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { alive, attend, branchOf, inSight, isPinnedBy, labOf, reveal, revealFigure, type Lab } from "./figures";
import { say } from "./words";

export function serveLinks(article: HTMLElement): void {
  article.addEventListener("click", (e) => {
    const link = e.target instanceof Element ? e.target.closest<HTMLAnchorElement>("a[data-moment]") : null;
    if (!link || e.defaultPrevented || e.ctrlKey || e.metaKey || e.shiftKey) return;
    const lab = labOf(link.dataset["figure"]), at = link.dataset["moment"];
    if (!lab || at === undefined) return;
    e.preventDefault();
    lab.dispatchEvent(new CustomEvent("ql-lift"));
    lab.dispatchEvent(new CustomEvent("ql-linked", { detail: link }));
    const { branch = branchOf(lab), view } = link.dataset;
    // A step looks the same whether it is clicked or scrolled to.
    const isStep = link.closest(".ql-beside [data-step]") !== null;
    void alive(lab).then((conductor) => conductor.show(at, { branch, view, why: !isStep }));
    if (isPinnedBy(lab, link)) revealFigure(lab);
    else if (!inSight(lab)) {
      offerWayBack(lab, link);
      attend(lab);
      revealFigure(lab, "center");
    }
  });
}

function offerWayBack(lab: Lab, link: HTMLElement): void {
  lab.querySelector("[data-back]")?.remove();
  const back = h("button", { type: "button", class: "ql-b quiet", slot: "acts", "data-back": true, click: () => {
    back.remove();
    link.focus({ preventScroll: true });
    reveal(link, "center");
  } }, icon("back"), say("backToText"));
  lab.append(back);
}
