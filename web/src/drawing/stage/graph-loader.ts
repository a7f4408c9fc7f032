// The graph widget's size, which the layout needs at once. The code that draws it loads only for a stage that has one, and so does the
// code for a system's boxes and for diagrams.

import type { Card, Stage, Widget } from "../../base/bridge/schema";
import type { Painter } from "./painter";
import { widthOf } from "./pen";

let loaded: typeof import("./graph") | undefined;
export let boxes: typeof import("./boxes") | undefined;
export let diagram: typeof import("./diagram") | undefined;

const heightOf = ({ height = 0 }: Widget): number => (height > 4 ? 208 : height > 2 ? 184 : 112);

export const graph: Painter = {
  size: (w) => ({ min: 270, want: 330, height: heightOf(w) }),
  draw: (pen, w, width) => loaded?.drawGraph(pen, w, width, heightOf(w), widthOf),
};

export const graphText = (w: Widget): string => loaded?.graphText(w) ?? "";

const hasGraph = (c: Card): boolean | undefined => c.widgets?.some((w) => w.kind === "graph") || c.parts?.some(hasGraph);

/** Whether the code for all of a stage's widgets has loaded. */
export const canDraw = (stage: Stage): boolean =>
  hasBoxes(stage) ? boxes !== undefined : (loaded !== undefined || !stage.cards.some(hasGraph)) && (diagram !== undefined || !isDiagram(stage));

const hasChips = (c: Card): unknown => c.badge ?? c.style ?? (c.widgets?.some((w) => /rows|grid|text|steps|footer/.test(w.kind)) || c.parts?.some(hasChips));
const isDiagram = (stage: Stage): unknown => stage.rows ?? stage.timers ?? (stage.groups?.some((g) => g.large) || stage.cards.some(hasChips));

/** A stage of boxes has no widgets. */
const hasBoxes = ({ groups }: Stage): string | undefined => groups?.[0]?.kind;

/** The names of the optional modules that a stage needs, separated by spaces. */
export const modulesOf = (stage: Stage): string =>
  [hasBoxes(stage) && "boxes", stage.cards.some(hasGraph) && "graph", Boolean(isDiagram(stage)) && "diagram"].filter(Boolean).join(" ");

export async function loadModules(names: string): Promise<void> {
  if (names.includes("boxes")) boxes ??= await import("./boxes");
  if (names.includes("graph")) loaded ??= await import("./graph");
  if (names.includes("diagram")) diagram ??= await import("./diagram");
}

export const bringWidgets = (stage: Stage): Promise<void> => loadModules(modulesOf(stage));
