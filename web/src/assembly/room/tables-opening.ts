// Builds the request that opens a room on a page of "Play a node", or moves one there.

import { Words as Invite } from "../../base/words/invite";
import { Words } from "../../base/words/room";
import * as Say from "../../base/words/tables";
import type { Pass } from "../../clients/room-client/model";
import { nickname, openKey } from "../../clients/room-client/nickname";
import { opened, type Opening, type Venue } from "../../clients/room-client/passes";
import { classTables, playingVersion, rights } from "../../clients/room-client/state";

/** Every part of a room has a scenario. Here it only names the protocol, because each table's deal determines its own run. */
export const tablesOpening = (protocol: string, title: string, forClass: boolean): Pick<Opening, "scenario" | "page" | "view" | "num" | "den" | "v"> =>
  ({ scenario: `# Title: ${title}\n` + `cluster ${protocol}\n`, page: `/roles/${protocol}`, view: forClass ? [classTables] : [], num: 1, den: 1, v: playingVersion });

/** Opens a room at a protocol's tables or, given a host's pass, takes that room there. Rejects with a Refusal. */
export function openTables(protocol: string, title: string, forClass: boolean, within: Venue | undefined): Promise<Pass> {
  const name = nickname.kept || (forClass ? Words.teacher : Invite.host);
  // Friends may all start the game. In a class, only the teacher may.
  const can = rights.watch + (forClass ? 0 : rights.act + rights.drive);
  const opening = tablesOpening(protocol, Say.partTitle(title), forClass);
  return opened({ ...opening, name, can, rules: ["adopt", "freeze"], lesson: "", key: openKey.kept }, within);
}
