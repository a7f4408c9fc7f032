// Builds the request that opens a room on a page of "Play a node", or moves one there.

import type { Opening } from "./passes";
import { classTables, playingVersion } from "./state";

/** Every part of a room has a scenario. Here it only names the protocol, because each table's deal determines its own run. */
export const tablesOpening = (protocol: string, title: string, forClass: boolean): Pick<Opening, "scenario" | "page" | "view" | "num" | "den" | "v"> =>
  ({ scenario: `# Title: ${title}\n` + `cluster ${protocol}\n`, page: `/roles/${protocol}`, view: forClass ? [classTables] : [], num: 1, den: 1, v: playingVersion });
