import assert from "node:assert/strict";
import { Sums } from "../../src/model/engine/bulk-traffic";
import { Rates } from "../../src/model/engine/rates";

// 50 requests in a second: 40 as events, each with a message that is not bulk traffic, and then two totals of 5.
const sends = ["Request", "Ping"].map((kind) => ({ kind, to: "n1", intent: "ask" }));
const events = [
  ...Array.from({ length: 40 }, (_, i) => ({ t: i * 20_000, n: "c1", sends })),
  ...[880_000, 980_000].map((t) => ({ t, n: "c1", sends, flows: [["c1", "n1", "Request", "ask", 5, 0]] })),
];
const totals = new Sums();
totals.read({ events, count: events.length, event: (k) => events[k - 1], countAt: (t) => events.filter((e) => e.t <= t).length });
assert.deepEqual(new Rates(totals).at(1_000_000, 1), [{ from: "c1", to: "n1", requests: 50, failures: 0 }]);
