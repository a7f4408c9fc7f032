// What the panel shows of an exercise. A built-in one comes from the module. A teacher's is in the page, in a template that
// server/internal/pages/design.templ renders, and the module supplies only its targets.

import type { ExerciseTarget } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import { describe } from "../grading/exercise";
import { prose } from "./results";

export interface Content {
  readonly title: string;
  /** "" for a built-in exercise. */
  readonly spec: string;
  readonly targets: readonly ExerciseTarget[];
  readonly brief: readonly HTMLElement[];
  readonly hints: readonly HTMLElement[];
  readonly discussion: readonly HTMLElement[];
  readonly start: string;
  /** A teacher's reference design is never served. */
  readonly reference?: string;
}

export async function content(name: string): Promise<Content> {
  const template = [...document.querySelectorAll<HTMLTemplateElement>("template[data-exercise]")].find((t) => t.dataset["exercise"] === name);
  if (!template) {
    const e = await describe(name), paragraphs = (texts: readonly string[]): HTMLElement[] => texts.map((text) => prose("p", text));
    return { ...e, spec: "", brief: paragraphs(e.brief), hints: paragraphs(e.hints), discussion: paragraphs(e.discussion) };
  }
  const { title = "", spec = "", start = "" } = template.dataset, { targets } = await describe(name, spec);
  const parts = (selector: string): HTMLElement[] =>
    [...template.content.querySelectorAll(selector)].map((part) => h("div", { class: "markdown" }, ...document.importNode(part, true).childNodes));
  return { title, spec, start, targets, brief: parts("[data-part=brief]"), hints: parts("[data-part=hint]"), discussion: parts("[data-part=discussion]") };
}
