// What lies over the lines of a space-time diagram: what was asked for, what was believed, what was cut. A first picture
// has none of it, so it is loaded after that.

import { Bars } from "./bars";
import { Outages } from "./outages";
import type { Box } from "./room";
import type { SpaceTimeData } from "../../model/view/scene";
import type { Sheet } from "./sheet";
import { Spans } from "./spans";

/** What lies over the lines where a reader or a run has more to show. */
export interface Layer {
  readonly root: Element;
  /** taken: where words of other things stand. */
  draw(d: SpaceTimeData, sheet: Sheet, taken: readonly Box[]): void;
  /** Whether it draws bars on a node's row. */
  hasBars?(node: string): boolean;
  /** What the window shows of the sheet. */
  clip?(from: number, to: number): void;
}

export class Over {
  readonly bars = new Bars();
  readonly spans = new Spans();
  readonly outages = new Outages();
  layers: readonly Layer[] = [];
}
