// Shows a glossary term's definition in place. Without this script, the term is an ordinary link to the glossary.

import { h } from "../../base/dom/dom";
import { say } from "./words";

/** The least distance between a definition and the window's edge, in px. */
const margin = 12;

export function serveTerms(article: HTMLElement): void {
  let shown: { term: HTMLElement; box: HTMLElement } | undefined;
  const close = (): void => {
    shown?.box.remove();
    shown?.term.setAttribute("aria-expanded", "false");
    shown = undefined;
  };
  for (const term of article.querySelectorAll(".ql-term")) term.setAttribute("aria-expanded", "false");
  document.addEventListener("click", (e) => {
    const target = e.target as Element, term = target.closest<HTMLAnchorElement>("a.ql-term"), was = shown?.term;
    if (shown?.box.contains(target) || e.ctrlKey || e.metaKey || e.shiftKey) return;
    close();
    if (!term) return;
    e.preventDefault();
    if (term !== was) shown = { term, box: showDefinition(term) };
  });
  document.addEventListener("keydown", (e) => {
    if (e.key !== "Escape") return;
    shown?.term.focus();
    close();
  });
  addEventListener("resize", close);
}

/** Puts the definition right after the term in the reading order, and below it on the screen. */
function showDefinition(term: HTMLAnchorElement): HTMLElement {
  const box = h("span", { class: "ql-definition", role: "note", tabindex: -1 }, term.dataset["definition"] ?? "", " ", h("a", { href: term.href }, say("glossary")));
  // A table scrolls sideways, and would clip the definition.
  (term.closest(".ql-scroll") ?? term).after(box);
  const at = term.getBoundingClientRect(), own = box.getBoundingClientRect();
  const left = Math.max(margin, Math.min(at.left, document.documentElement.clientWidth - own.width - margin));
  box.style.left = `${box.offsetLeft + left - own.left}px`;
  box.style.top = `${box.offsetTop + at.bottom - own.top}px`;
  term.setAttribute("aria-expanded", "true");
  box.focus();
  return box;
}
