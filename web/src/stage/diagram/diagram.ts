// What only diagrams need: stages with rows, circles of large discs, and the widgets made of chips. It loads when a stage has one of them.

import type { Painter } from "../painter";
import { grid } from "./grid";
import { footer, steps, text } from "./notes";
import { rows } from "./rows";

export { arrange } from "./arrange";
export { drawBadge } from "./chips";
export { circleBlock, detour, labelCircle } from "./circle";
export { widgetText } from "./describe";
export { drawHeading } from "./notes";
export { Partition } from "./partition";
export { Pills } from "./pills";
export { Timers } from "./timers";

export const painters: Readonly<Record<string, Painter>> = { rows, grid, text, steps, footer };
