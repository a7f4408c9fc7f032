// Looks up a poll's answer in the class plan. Only teachers have the plan, so students learn an answer only from the log entry that
// reveals it.

import { parseMoment } from "../../model/engine/time";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Answer, Question } from "../../clients/room-client/model";
import { readyFor } from "../../clients/room-client/ready";

/** Reports whether a poll was asked since the room first came to the run that it shows. A plan may open its run more than once. */
export function isCurrent({ part, parts }: RoomBase, { closed = Infinity }: Question): boolean {
  const first = part?.visit ? parts.find(({ visit }) => visit === part.visit) : part;
  return closed > (first?.since ?? 0);
}

/** Returns the answer to a poll, if the plan has one. An incident can always be revealed: "?" stands for an unknown option. */
export function plannedAnswer(room: RoomBase, q: Question): Answer | undefined {
  const { text, options = [], right = "?", why = "", whys, see, visit } = readyFor(room.code), at = parseMoment(see ?? "")?.t;
  const isPlanned = visit === room.part?.visit && q.text === (text ?? q.text);
  if (!isPlanned || !isCurrent(room, q)) return undefined;
  if (room.part?.hidden) return { right, why, ...(at === undefined ? {} : { see: at }) };
  if (q.text !== text || !q.options.includes(right)) return undefined;
  return { right, why, whys: q.options.map((option) => (option === right ? "" : (whys?.[options.indexOf(option)] ?? ""))) };
}
