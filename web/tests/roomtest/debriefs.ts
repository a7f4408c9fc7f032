// What a player is shown of a round. The argument is a file of debriefs. Prints one line of JSON.

import { readFileSync } from "node:fs";
import type { Deal, Debrief, RoundView, SeatMessage } from "../../src/base/bridge/schema";
import { decidedNotice } from "../../src/pages/roles/decided";
import { keySteps } from "../../src/pages/roles/key-steps";
import { reasonsFor, withReasons } from "../../src/pages/roles/room/reasons";
import type { Entry } from "../../src/clients/room-client/frames";

const cases = JSON.parse(readFileSync(process.argv[2] ?? "", "utf8")) as { seat: number; debrief: Debrief }[];
const keys = cases.map(({ seat, debrief }) => keySteps(debrief, seat).map((step) => debrief.steps.indexOf(step)));

const skip = (of: number, q: number, seat: number, text: string, table = 1): Entry => ({ is: "choice", table, of, q, seat, text });
const message = (kind: SeatMessage["kind"], head: string, text = ""): SeatMessage => ({ kind, head, text, peers: "", times: 1, current: false });
const automatic = message("protocol", "Wait");

/** What seat 0 of table 1 is told in the deal that entry 5 began. */
function notice(log: Entry[], unanswered: number[], ...messages: SeatMessage[]): string {
  const deal: Deal = { protocol: "", round: 0, seed: 0, players: [], answers: unanswered.map((q) => ({ q, option: "" })) };
  const view = { node: { seat: 0, messages } } as unknown as RoundView;
  return decidedNotice(withReasons(view, reasonsFor(log, 1, 5, deal, 0)).node?.messages ?? []);
}

const notices = {
  otherDeals: notice([skip(1, 0, 0, "table"), skip(5, 0, 0, "timeout"), skip(5, 0, 0, "table", 2), skip(9, 0, 0, "table")], [0], automatic),
  rewound: notice([skip(1, 0, 0, "teacher")], [0], automatic),
  several: notice([skip(5, 0, 0, "timeout"), skip(5, 1, 1, "table"), skip(5, 2, 0, "offline")], [0, 1, 2], automatic, automatic),
  olderLog: notice([{ is: "choice", table: 1, of: 5 }], [0], automatic),
  limit: notice([skip(5, 0, 0, "timeout")], [0], automatic, message("choice", "Ask"), message("protocol", "Wait", "a limit")),
  answeredSince: notice([skip(5, 0, 0, "timeout")], [0], automatic, message("choice", "Ask")),
};

console.log(JSON.stringify({ keys, notices }));
