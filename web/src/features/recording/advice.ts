// Formats the labeled paragraphs of a recording's verdict, which the engine writes as the plain text that `quorumlab run` prints.

import { fill, h } from "../../base/dom/dom";
import { hasSite, site } from "../../base/dom/site";
import * as Say from "../../base/words/recording";
import type { Part, View } from "../../model/view/view";

const labeled = /^(What to change:|Rule:|Lesson:) (.*)$/su;
const lesson = /^(.*)`(.*)`(.*)(http:\/\/localhost:8080(\/lessons\/([a-z0-9-]+)))$/;

const link = (href: string, text: string): HTMLElement => h("a", { href, target: "_blank", rel: "noopener" }, text);

/** Links to the lesson on this site. Without a site, it keeps the instructions for starting one. */
function withLesson(text: string): (Node | string)[] {
  const [, before = "", command = "", after = "", address = "", path = "", name] = lesson.exec(text) ?? [];
  if (!name) return [text];
  return hasSite ? [link(site + path, Say.readLesson(name))] : [before, h("code", {}, command), after, link(address, address)];
}

function formatted(line: string): HTMLElement {
  const [, label, text = ""] = labeled.exec(line) ?? [];
  return label ? h("span", {}, h("b", {}, label), " ", ...withLesson(text)) : h("span", {}, line);
}

/** It must come after the end card among a figure's parts. */
export class Advice implements Part {
  /** element: the figure. */
  constructor(readonly element: HTMLElement) {}

  update(view: View): void {
    if (!view.decl.recording || !view.card) return;
    // A short card has all its lines in one paragraph.
    for (const p of this.element.querySelectorAll<HTMLElement>(".end-card > :is(.answer, [role=status]) > p:not([class])")) {
      const lines = p.textContent.split("\n");
      if (!lines.some((line) => labeled.test(line))) continue;
      p.classList.add("labeled");
      fill(p, ...lines.map(formatted));
    }
  }
}
