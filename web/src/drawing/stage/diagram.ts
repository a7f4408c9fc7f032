// What only diagrams need: stages with rows, circles of large discs, and the widgets made of chips. It loads when a stage has one of them.

import type { Painter } from "./painter";
import { grid } from "./diagram-grid";
import { footer, steps, text } from "./diagram-notes";
import { rows } from "./diagram-rows";

export { arrange } from "./diagram-arrange";
export { drawBadge } from "./diagram-chips";
export { circleBlock, detour, labelCircle } from "./diagram-circle";
export { arrangeCompact } from "./diagram-compact";
export { widgetText } from "./diagram-describe";
export { drawHeading } from "./diagram-notes";
export { Partition } from "./diagram-partition";
export { Pills } from "./diagram-pills";
export { Timers } from "./diagram-timers";

export const painters: Readonly<Record<string, Painter>> = { rows, grid, text, steps, footer };
