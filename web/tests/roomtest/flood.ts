// Checks which joins the gradebook takes for a flood.

import type { Meeting, Row } from "../../src/clients/class-client/model";
import { floodStart } from "../../src/pages/gradebook/flood";

const start = 100_000, ana: Row = { student: "ana", name: "Ana", joined: 1000 };

const joins = (count: number, gapMs: number, name?: string): Row[] =>
  Array.from({ length: count }, (_, i) => ({ student: `s${i}`, name: name ?? `Name ${i}`, joined: start + i * gapMs }));

function check(what: string, want: number | undefined, rows: Row[], { waiting = false, came = false, after = 0 } = {}): void {
  const meeting: Meeting = { id: "m", topics: [], started: 0, saved: false, present: came ? rows.map(({ student }) => student) : [] };
  const requests = waiting ? rows.map((row) => ({ ...row, digits: "0000" })) : [];
  const got = floodStart({ students: waiting ? [ana] : [ana, ...rows], requests, meetings: [meeting] }, after);
  if (got !== want) throw new Error(`${what}: got ${got}, want ${want}`);
}

check("a burst", start, joins(40, 100));
check("a small one", undefined, joins(39, 100));
check("a lecture hall in its meeting", undefined, joins(499, 100), { came: true });
check("a class that joins over a day", undefined, joins(499, 120_000));
check("one name, slowly", start, joins(10, 120_000, "Mallory"));
check("a full queue, slowly", start, joins(50, 120_000), { waiting: true });
check("joins that the teacher has called real", undefined, joins(60, 100), { after: start + 5900 });
