// The compact layout: the cluster, the latest narration and one row of controls. Clicking an item opens its actions.

import { h } from "../../base/dom/dom";
import compact from "../../../styles/compact.css";
import type { Layout } from "../../figure/features";
import type { CommonParts } from "./layout";
import { compactStage } from "./stage-height";
import { StageScale } from "../../figure/stage-scale";
import { scripted } from "../../model/engine/program";
import { Caption } from "../../features/story/caption";
import { Chapters } from "../../features/story/chapters";

/** Styles added to those that all figures share. */
export const styles = (): Promise<CSSStyleSheet> => new CSSStyleSheet().replace(compact);

export function low(figure: Element, { hands, stage, narration, explanation, notice, playing }: CommonParts, more: Element | null): Layout {
  figure.classList.add("compact");
  // Icons would leave out a Python program's fields, and there is no telling which of them matter. So its cards are fitted instead.
  const scale = new StageScale(stage.surface.svg, true);
  stage.surface.fit = (view, width) => {
    const hasFields = view.session.module === scripted && view.frame.stage !== undefined;
    stage.compact = !hasFields;
    stage.unscaled = hasFields;
    return scale.fit(view, width, hasFields ? compactStage : 0);
  };
  const chapters = new Chapters(hands), caption = new Caption(hands, narration, explanation, true);
  return {
    content: [stage.element, caption.element, notice.element, h("div", { class: "ql-ctl bar" }, playing.element, chapters.element, more)],
    parts: [stage, caption, playing, chapters],
  };
}
