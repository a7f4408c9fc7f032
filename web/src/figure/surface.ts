// What the cluster diagram offers to tools that draw on it.

import type { Picture } from "../drawing/picture/picture";
import type { Point } from "../drawing/stage/geometry";
import type { Ref } from "../model/view/scene";
import type { View } from "../model/view/view";

/** The size at which a cluster is drawn, and the height that it must not exceed, in px. */
export type DrawnSize = readonly [width: number, height: number, maxHeight?: number | undefined];

/** The cluster diagram, as a surface to draw on. */
export interface Surface {
  readonly svg: SVGSVGElement;
  readonly drawing: Picture;
  /** The size at which to draw the cluster, when the page gives it a fixed height. */
  fit?: (view: View, width: number) => DrawnSize | undefined;
  /** The height that a room's poll or notices leave for the drawing, in px. */
  heightLeft?: number | undefined;
  /** Draws the last view again at once, without waiting for the figure's next render. */
  redraw(): void;
  hit(at: Point): Ref | undefined;
  nodeAt(id: string): (Point & { r: number }) | undefined;
  /** The drawn links, as pairs of node IDs. */
  links(): readonly (readonly [string, string])[];
  /** Ignores the next click, which ends a drawn line and must not select anything. */
  swallow(): void;
}
