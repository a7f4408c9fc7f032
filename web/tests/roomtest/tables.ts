// The rules of a table in "Play a node", on a fake clock. Prints one line of JSON with what happened in each case.

import type { Deal, RoundView, Table, TableMember, Tables } from "../../src/base/bridge/schema";
import { Absences, countdown, mateAction } from "../../src/pages/roles/room/patience";
import { progressOf } from "../../src/pages/roles/room/progress";
import { Reading, type Bookmark } from "../../src/pages/roles/room/reading";
import { wasTimedOut } from "../../src/pages/roles/room/tables";
import type { Entry } from "../../src/clients/room-client/frames";
import { Outbox } from "../../src/clients/room-client/outbox";
import { destination } from "../../src/clients/room-client/page-path";

const chooser = 2;

/** Follows a question from second 0, long after everyone connected. Returns when a table-mate's phone first offers, and first decides. */
function wait(script: (second: number, absences: Absences) => void, { timedOut = false, away = false } = {}): string {
  let second = -300, offer = "never";
  const absences = new Absences(() => second * 1000);
  absences.reset(true);
  absences.note(chooser, true);
  for (; second < 600; second++) {
    script(second, absences);
    // A phone without a connection does nothing.
    if (second < 0 || absences.connected === 0) continue;
    const action = mateAction({ waited: second * 1000, connected: absences.connected, absent: absences.of(chooser), away, timedOut });
    if (action === "offer" && offer === "never") offer = String(second);
    if (action === "decide") return `offer ${offer}, decide ${second}`;
  }
  return `offer ${offer}, decide never`;
}

const leaves = (at: number, back?: number) => (second: number, absences: Absences): void => {
  if (second === at || second === back) absences.note(chooser, second === back);
};
/** The server is down from second 5 to second 200. */
const restart = (back?: number) => (second: number, absences: Absences): void => {
  if (second === 5 || second === 200) absences.reset(second === 200);
  if (second === back) absences.note(chooser, true);
};
const counts = (timedOut: boolean, mates: number): string => [0, 39, 40, 59, 70].map((s) => countdown({ waited: s * 1000, timedOut }, mates) ?? "-").join(" ");

const timing = {
  slow: wait(() => undefined),
  slowAgain: wait(() => undefined, { timedOut: true }),
  leaves: wait(leaves(10)),
  reloads: wait(leaves(10, 20)),
  justLeft: wait(leaves(-16)),
  longGone: wait(leaves(-100), { away: true }),
  restart: wait(restart(205), { away: true }),
  lostInRestart: wait(restart()),
  countdown: counts(false, 1),
  countdownAgain: counts(true, 1),
  countdownAlone: counts(true, 0),
};

const dealOf = (round: number, answers = 0): Deal => ({ protocol: "twophase", round, seed: 1, players: [], answers: Array.from({ length: answers }, (_, q) => ({ q, option: "" })) });
const tableOf = (of: number, deal: Deal, played: Deal[] = [], shift = 0): Table => ({ table: 1, of, shift, since: 0, members: [], deal, played });

/** Whether the member, who began at seat 1, counts as timed out. Entry 1 formed the tables. */
function timedOut(shift: number, ...later: Entry[]): string {
  const tables: Tables = { n: 1, protocol: "twophase", size: 3, tables: [] }, member: TableMember = { p: chooser, seat: 1 + shift, name: "", away: false };
  return String(wasTimedOut([{ is: "tables" }, ...later], tables, tableOf(1, dealOf(0), [], shift), member));
}
const choice = (by: number, q: number, seat: number, option = "", table = 1): Entry => ({ is: "choice", by, table, of: 1, q, seat, ...(option ? { do: option } : {}) });
const swap: Entry = { is: "deal", table: 1, shift: 1 };

const timeouts = {
  timedOut: timedOut(0, choice(3, 0, 1)),
  answeredSince: timedOut(0, choice(3, 0, 1), choice(chooser, 1, 1, "yes")),
  wonTheRace: timedOut(0, choice(chooser, 0, 1, "yes"), choice(3, 0, 1)),
  otherTable: timedOut(0, choice(7, 0, 1, "", 2)),
  beforeSwap: timedOut(1, choice(3, 0, 1), swap),
  formerHolder: timedOut(1, choice(3, 0, 2), swap),
};

let stored: Bookmark | undefined;
const storage = { read: () => stored, write: (mark: Bookmark | undefined) => void (stored = mark) };
/** Each look is a new page, as after a reload. */
function look(table: Table, seat: number, mine = false, tables = 1): string {
  const { deal, seat: at, since = "live" } = new Reading(storage).shown(tables, table, seat, mine);
  return `round ${deal.round}, ${deal.answers.length} answers, seat ${at}, ${since}`;
}
const proceed = (table: Table, seat: number): string => (new Reading(storage).continue(), look(table, seat));
const first = dealOf(0, 3), second = dealOf(1, 4), again = dealOf(1, 5);

const reading = {
  playing: look(tableOf(1, dealOf(0, 1)), 0),
  // The phone was locked while the round ended.
  nextRound: look(tableOf(10, dealOf(1), [first]), 0),
  stillReading: look(tableOf(10, dealOf(1, 1), [first]), 0),
  continued: proceed(tableOf(10, second, [first]), 0),
  rewound: look(tableOf(20, dealOf(1, 2), [first, second]), 0),
  afterRewind: proceed(tableOf(20, again, [first, second]), 0),
  swapped: look(tableOf(30, dealOf(1), [first, second, again], 1), 1),
  ownDeal: look(tableOf(40, dealOf(2), [first, second, again, second], 1), 1, true),
  newTables: look(tableOf(60, dealOf(1), [first]), 2, false, 50),
};

/** In these deals the number of answers stands for the verdict. */
const viewOf = ({ answers }: Deal): RoundView => (answers.length ? { debrief: { verdict: ["safe", "lucky", "violated"][answers.length - 1] } } : {}) as RoundView;
function card(table: Table, seconds: number): string {
  const { state, rounds = [] } = progressOf(table, 2, viewOf, seconds * 1000, true) ?? {};
  return `${state}: ${rounds.map((outcomes) => outcomes.map((o) => o.verdict).join(" ")).join("; ")}`;
}

const cards = {
  rewound: card(tableOf(1, dealOf(1), [dealOf(0, 2), dealOf(0, 3), dealOf(0, 1)]), 59),
  stalled: card(tableOf(1, dealOf(0)), 120),
  finished: card(tableOf(1, dealOf(1, 2), [dealOf(0, 1)]), 120),
};

/** What is sent after an outage of a minute. */
function resent(entry: Entry): string {
  let now = 0, result = "dropped";
  const box = new Outbox(() => now > 0 && Boolean((result = "sent")), () => now, () => undefined, () => (result = "reported"));
  void box.add(entry, 1);
  now = 60_000;
  box.again(0);
  return result;
}

const outage = { choice: resent(choice(0, 0, 0, "yes")), timeout: resent(choice(0, 0, 0)), deal: resent(swap) };

const goes = (here: string, page: string, projector: boolean): string => destination(here, page, "C", projector) ?? "stays";
const pages = {
  phoneThere: goes("/room/C", "/roles/saga", false), phoneBack: goes("/roles/saga", "", false), phoneOn: goes("/roles/saga", "/roles/paxos", false),
  projectorThere: goes("/room/C/screen", "/roles/saga", true), projectorBack: goes("/roles/saga", "/play/raft", true), projectorRun: goes("/room/C/screen", "/play/raft", true),
};

console.log(JSON.stringify({ timing, timeouts, reading, cards, outage, pages }));
