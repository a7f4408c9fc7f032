// The compact layout: the cluster, the latest narration and one row of controls. Clicking an item opens its actions.

import { h } from "../../base/dom/dom";
import compact from "../../../styles/compact.css";
import type { Layout } from "../../figure/features";
import type { CommonParts } from "./layout";
import { Caption } from "../../features/story/caption";
import { Chapters } from "../../features/story/chapters";

/** Styles added to those that all figures share. */
export const styles = (): Promise<CSSStyleSheet> => new CSSStyleSheet().replace(compact);

export function low(figure: Element, { hands, stage, narration, explanation, notice, playing }: CommonParts, more: Element | null): Layout {
  figure.classList.add("compact");
  stage.compact = true;
  const chapters = new Chapters(hands), caption = new Caption(hands, narration, explanation, true);
  return {
    content: [stage.element, caption.element, notice.element, h("div", { class: "ql-ctl bar" }, playing.element, chapters.element, more)],
    parts: [stage, caption, playing, chapters],
  };
}
