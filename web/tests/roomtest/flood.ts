// Checks which joins the gradebook takes for a flood.

import type { Meeting, Row } from "../../src/clients/class-client/model";
import { floods } from "../../src/pages/gradebook/flood";

const start = 100_000, ana: Row = { student: "ana", name: "Ana", joined: 1000 };

const joins = (count: number, gapMs: number, name?: string): Row[] =>
  Array.from({ length: count }, (_, i) => ({ student: `s${i}`, name: name ?? `Name ${i}`, joined: start + i * gapMs }));

/** want has the first and last join of each flood, in ms after start. */
function check(what: string, want: number[], rows: Row[], { waiting = false, came = false, after = 0 } = {}): void {
  const meeting: Meeting = { id: "m", topics: [], started: 0, saved: false, present: came ? rows.map(({ student }) => student) : [] };
  const requests = waiting ? rows.map((row) => ({ ...row, digits: "0000" })) : [];
  const got = floods({ students: waiting ? [ana] : [ana, ...rows], requests, meetings: [meeting] }, after)
    .flatMap(({ since, until }) => [since - start, until - start]);
  if (got.join() !== want.join()) throw new Error(`${what}: got ${got.join()}, want ${want.join()}`);
}

check("a burst", [0, 3900], joins(40, 100));
const latecomer: Row = { student: "zoe", name: "Zoe", joined: start + 35_900 };
check("a burst and a latecomer", [0, 5900], [...joins(60, 100), latecomer]);
check("the same in the queue", [0, 5900, 0, 35_900], [...joins(60, 100), latecomer], { waiting: true });
check("two bursts", [0, 3900, 60_000, 63_900], joins(40, 100).flatMap((row) => [row, { ...row, joined: row.joined + 60_000 }]));
check("a small one", [], joins(39, 100));
check("a lecture hall in its meeting", [], joins(499, 100), { came: true });
check("a class that joins over a day", [], joins(499, 120_000));
check("one name, slowly", [0, 9 * 120_000], joins(10, 120_000, "Mallory"));
check("a full queue, slowly", [0, 49 * 120_000], joins(50, 120_000), { waiting: true });
check("joins that the teacher has called real", [], joins(60, 100), { after: start + 5900 });
