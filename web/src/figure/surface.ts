// What the cluster diagram offers to tools that draw on it.

import type { Picture } from "../drawing/picture/picture";
import type { Point } from "../drawing/stage/geometry";
import type { Ref } from "../model/view/scene";
import type { View } from "../model/view/view";

/** The cluster diagram, as a surface to draw on. */
export interface Surface {
  readonly svg: SVGSVGElement;
  readonly drawing: Picture;
  /** The size at which to draw the cluster, when the page gives it a fixed height. */
  fit?: (view: View, width: number) => readonly [width: number, height: number] | undefined;
  /** The height that a room's poll or notices leave for the drawing, in px. */
  heightLeft?: number | undefined;
  hit(at: Point): Ref | undefined;
  nodeAt(id: string): (Point & { r: number }) | undefined;
  /** The drawn links, as pairs of node IDs. */
  links(): readonly (readonly [string, string])[];
  /** Ignores the next click, which ends a drawn line and must not select anything. */
  swallow(): void;
}
