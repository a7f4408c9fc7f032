// Prints, as one line of JSON, the spans that the log would get for some stretches.

import { spansOf } from "../../src/assembly/room/pacer";

const cases = [
  [{ from: 0, to: 1000.4, ms: 100 }, { from: 1000.4, to: 2000.8, ms: 100 }, { from: 2000.8, to: 90_000, ms: 499.6 }],
  [{ from: 5, to: 5.2, ms: 0.01 }, { from: 5.2, to: 9, ms: 0.2 }],
  [{ from: 0, to: 3_000_000_001, ms: 500 }],
];
console.log(JSON.stringify(cases.map(spansOf)));
