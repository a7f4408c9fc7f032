// A link whose path has been found.

import type { LinkFrame, StageLink } from "../../base/bridge/schema";
import type { Leg } from "./geometry";

/** A link as it is drawn. */
export interface Wire {
  link: StageLink;
  legs: Leg[];
  /** The nodes at its ends; "" for a group or a card without one. */
  from: string;
  to: string;
  /** apart: it is cut, and crosses the line of a partition. */
  state: StageLink["state"] | LinkFrame["state"] | "apart";
  label: string | undefined;
  /** Whether it ends at a node on a ring, among arcs and other chords. */
  inRing: boolean;
  /** Whether the stage doesn't declare it, and it is there only to show a fault or to be selected. */
  extra: boolean;
}
