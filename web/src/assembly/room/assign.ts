// Assigns nodes to participants. An assigned node is manual: its messages wait for its owner.

import { hasFlag, nodeFrame } from "../../model/view/view";
import type { Done, Room } from "../../clients/room-client/model";

/** How long a message waits for its owner before it is delivered anyway. */
const patience = "600ms";
/** The server takes 20 entries at once and then 10 a second, and an assignment is two. */
const burst = 8, intervalMs = 250;

/** The goal that is reached when a message waits at a manual node. */
export const inbox = "inbox";

/** Returns the action that makes a node's messages wait. */
export const manualOn = (node: string): string => `manual ${node} on patience=${patience}`;

/** Reports whether the room pauses whenever a message waits for an owner. */
export const waitsForOwners = ({ clock: { until } }: Pick<Room, "clock">): boolean => until?.again === true && until.goal === inbox;

export async function assign(room: Room, node: string, p: number): Done {
  const frame = room.view && nodeFrame(room.view, node);
  // The owner comes second, so that the log lets the node run automatically if they are away.
  const turned = frame && hasFlag(frame, "manual") ? undefined : room.act(manualOn(node)), refused = await room.own(node, p);
  const notTurned = await turned;
  if (refused && turned && !notTurned) void room.act(`manual ${node} off`);
  return refused ?? notTurned;
}

/** Assigns each node to its participant, and returns the first refusal. */
export async function assignAll(room: Room, pairs: readonly (readonly [string, number])[]): Done {
  const results: Done[] = [];
  for (const [node, p] of pairs) {
    if (results.length >= burst) await new Promise((go) => setTimeout(go, intervalMs));
    results.push(assign(room, node, p));
  }
  return (await Promise.all(results)).find(Boolean);
}
