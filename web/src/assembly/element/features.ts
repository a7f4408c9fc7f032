// The features of a figure. The element and the prerenderer both pass this list to their figures, so that they draw the
// same. A static import here is part of every figure's first download; load anything else with import().

import { handleKey } from "../../features/actions/keys";
import { ConsoleLoader } from "../../features/console/console-loader";
import { isSystem } from "../../model/engine/program";
import type { Feature, Features, Opening } from "../../figure/features";
import type { Figure } from "../../figure/figure";
import { arrange } from "../layouts/arrange";
import { maxStageHeight, stageHeight } from "../layouts/stage-height";
import { Explanation } from "../../features/story/explanation";

/** A module that adds its parts to a figure. */
interface Joining {
  readonly join: (figure: Figure, opening: Opening) => void;
}

export function features(figure: Figure): Features {
  const consoles = new ConsoleLoader(figure);
  const explanation = new Explanation(figure, figure.options.whole);
  /** A feature whose code loads only for the runs that need it. */
  const when = (needed: (opening: Opening) => unknown, load: () => Promise<Joining>): Feature => ({
    async prepare(opening) {
      if (needed(opening)) (await load()).join(figure, opening);
    },
  });
  return {
    list: [
      { key: (e, view) => !figure.options.picture && handleKey(e, view, figure) },
      explanation,
      consoles,
      when(({ session }) => session.decl.masses, () => import("../../figure/bulk-traffic")),
      when(({ session }) => isSystem(session.module), () => import("../../features/system/system")),
      when(({ session }) => session.decl.recording, () => import("../../features/recording/recording")),
    ],
    layout: (core) => arrange(figure, core, { consoles, explanation }),
    stageHeight: (view, core) => stageHeight(figure, view, core),
    maxStageHeight: (view, core) => maxStageHeight(figure, view, core),
    overlays: async () => new (await import("../layouts/overlays")).FigureOverlays(figure),
  };
}
