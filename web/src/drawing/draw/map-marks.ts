// Layout and drawing for nodes whose positions carry meaning: in regions, or on a hash ring.

import type { RegionFrame } from "../../base/bridge/schema";
import { KeyRing, ringPlan } from "./key-ring";
import type { Ground, Plan } from "./places";
import { RegionMarks } from "./region-marks";
import { regionPlan } from "./regions";
import type { Box } from "./room";
import type { Scene } from "../../model/view/scene";

/** The layout; undefined if the nodes have no such positions. */
export const mapPlan = (g: Ground, regions: readonly RegionFrame[] | undefined): Plan | undefined => (regions?.length ? regionPlan(g, regions) : ringPlan(g));

/** The regions and ring markings around the nodes. */
export class MapMarks {
  private readonly regions = new RegionMarks();
  private readonly ring = new KeyRing();

  /** under and over: the layers below and above the messages. */
  constructor(under: Element, over: Element) {
    under.append(this.regions.root);
    over.append(this.regions.words, this.ring.root);
  }

  get lines(): RegionMarks["lines"] {
    return this.regions.lines;
  }

  draw(scene: Scene, plan: Plan, narrow: boolean, taken: Box[]): void {
    this.regions.draw(scene, plan, narrow, taken);
    this.ring.draw(scene, plan, taken);
  }
}
