// Compares our number formatting with Intl.NumberFormat, and prints a line for each mismatch.

import { number } from "../../src/base/words/numbers";

let tried = 0, seed = 7;
for (const [places, always] of [[0, false], [1, false], [1, true]] as const) {
  const own = new Intl.NumberFormat("en", { minimumFractionDigits: always ? places : 0, maximumFractionDigits: places });
  for (let i = 0; i < 20_000; i++) {
    seed = (seed * 48_271) % 2_147_483_647;
    // Like times in ms: a whole number of µs, of any magnitude.
    const x = Math.floor(seed % 10 ** (1 + (i % 10))) / 1000 * (i % 7 ? 1 : -1);
    tried++;
    // Intl writes "-0" for a negative number that rounds to zero.
    if (number(x, places, always).replace(/^-(?=[0.]*$)/, "") !== own.format(x).replace(/^-(?=[0.]*$)/, "")) console.log(`${x}: ${number(x, places, always)}, not ${own.format(x)}`);
  }
}
console.log(`${tried} numbers`);
