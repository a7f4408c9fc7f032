// Checks the timeline's geometry and the arrows' rates against values worked out by hand, and prints what differs.

import { trafficOf } from "../../src/pages/design/run/traffic";
import { Axis, dragged, labelsOf, lanesOf } from "../../src/pages/design/timeline/axis";

function check(what: string, got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) console.log(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const s = 1e6, long = new Axis(20 * s, 220 * s), percent = (share: number): number => Math.round(share * 100);
check("a long drain is squeezed", [10, 20, 120, 220].map((t) => percent(long.share(t * s))), [42, 84, 92, 100]);
check("a short one is not", percent(new Axis(18 * s, 20 * s).share(10 * s)), 50);
check("times from shares", [-1, 0.42, 0.92, 2].map((share) => Math.round(long.time(share) / s)), [0, 10, 120, 220]);
check("no drain", [new Axis(s, s).share(s), new Axis(s, s).time(1)], [1, s]);
const labelled = (width: number): number[] => labelsOf(new Axis(25 * s, 30 * s), width, 38).map(([t]) => t / s);
check("a wide ruler's labels", labelled(700), [0, 5, 10, 15, 20, 25, 30]);
check("a phone's labels keep their distance", labelled(205), [0, 10, 20, 30]);
check("lanes", lanesOf([[5, 9], [0, 6], [6, 7], [6.5, 8]]), [1, 0, 0, 2]);
check("a move snaps", dragged(10 * s, 12 * s, "whole", 1.3 * s, s / 2, 30 * s), [11.5 * s, 13.5 * s]);
check("a move stops at the end", dragged(10 * s, 12 * s, "whole", 99 * s, s / 2, 30 * s), [28 * s, 30 * s]);
check("the start can't pass the end", dragged(10 * s, 12 * s, "start", 5 * s, s / 2, 30 * s), [11.9 * s, 12 * s]);
check("nor the end the start", dragged(10 * s, 12 * s, "end", -5 * s, s / 2, 30 * s), [10 * s, 10.1 * s]);

const boxOf = new Map([["a.1", "a"], ["a.2", "a"], ["b.1", "b"]]);
const sent = (t: number, to: string, kind: string, intent: "ask" | "yes" = "ask") =>
  ({ t, k: "recv" as const, n: "a.1", sends: [1, 2].map((i) => ({ m: `a.1.${t + i}`, to, kind, intent, leaves: t, lands: t + 1 })) });
check("a quiet run's requests count", [...trafficOf([sent(0, "b.1", "Get"), sent(1, "b.1", "Got", "yes"), sent(2, "a.2", "Get")], boxOf)], [["a b", 1]]);
check("a request in a total counts once", [...trafficOf([sent(0, "b.1", "Get"), sent(1, "b.1", "Ping"), { t: 9, k: "many", n: "", flows: [["a.1", "b.1", "Get", "ask", 10, 0]] }, sent(s, "b.1", "Get")], boxOf)], [["a b", 7]]);
console.log("checked");
