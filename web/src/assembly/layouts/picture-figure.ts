// The layout of a figure whose page has the controls and the narration: only the stage, scaled to the figure's width.

import type { Layout } from "../../figure/features";
import type { CommonParts } from "./layout";

/** The sizes at which the stage is drawn, in px. They are fixed, so that it matches its prerendered picture at any width. */
const broad = [584, 350] as const, slim = [352, 0] as const;
/** As in element/fold.ts. */
const slimBelow = 520;

export function pictureOnly(figure: Element, { stage, notice }: CommonParts): Layout {
  figure.classList.add("picture");
  stage.surface.fit = (_, width) => (width < slimBelow ? slim : broad);
  return { content: [stage.element, notice.element], parts: [stage] };
}
