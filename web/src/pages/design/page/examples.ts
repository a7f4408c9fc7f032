// The Examples menu, and the open example's explanation with a way to its counterpart.

import { effect } from "@preact/signals-core";
import { fill, h, setAttr } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-page";
import { part } from "../dom";
import type { Workspace } from "../workspace";
import type { Library } from "./library";
import { closeMenus } from "./menu";

/** The comment under the title. */
function explanation(text: string): string {
  const lines = text.split("\n"), comments = lines.slice(0, lines.findIndex((line) => !line.startsWith("#")));
  return comments.filter((line) => !/^# (Title|Target|Layout|Note)\b[^:]*:/.test(line)).map((line) => line.slice(1).trim()).join(" ");
}

export function mountExamples({ design }: Workspace, library: Library): void {
  const links = [...part("examples").querySelectorAll<HTMLElement>("[data-example]")], root = part("example");
  const about = h("p"), beside = h("button", { type: "button", class: "ql-b", click: () => void library.openExample(beside.value) });
  fill(root, h("details", {}, h("summary", {}, Words.aboutExample), about), beside);
  for (const link of links) {
    link.addEventListener("click", (e) => {
      if (e.ctrlKey || e.metaKey || e.shiftKey) return;
      e.preventDefault();
      closeMenus();
      void library.openExample(link.dataset["example"] ?? "");
    });
  }
  effect(() => {
    const example = library.example.value;
    // The explanation may not be true of a changed design.
    const open = example?.run === design.description.value?.run ? links.find((link) => link.dataset["example"] === example?.name) : undefined;
    for (const link of links) setAttr(link, "aria-current", link === open ? "true" : undefined);
    root.hidden = !open;
    if (!open || !example) return;
    about.textContent = explanation(example.text);
    beside.value = open.dataset["beside"] ?? "";
    beside.hidden = !beside.value;
    beside.textContent = open.hasAttribute("data-fixed") ? Words.seeNaive : Words.seeFix;
  });
}
