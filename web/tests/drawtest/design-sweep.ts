// Prints the tone and the headline of a design, before any other fault is tried and after all of them.

declare const process: { argv: readonly string[] };
import type { DesignVerdict } from "../../src/base/bridge/schema";
import { headlineOf, headlineText } from "../../src/pages/design/verdict/headline";
import { outcomeOf, withSweep, type Sweep } from "../../src/pages/design/verdict/sweep";

// The arguments are the design's own verdict, and then a title and a verdict for each fault.
const [first = "", ...rest] = process.argv.slice(2), own = JSON.parse(first) as DesignVerdict;
const titles = rest.filter((_, i) => i % 2 === 0);
const faults = titles.map((title, i) => ({ title, outcome: outcomeOf(JSON.parse(rest[2 * i + 1] ?? "") as DesignVerdict) }));
const sweeps: Sweep[] = [{ state: "running", faults: titles.map((title) => ({ title })) }, { state: "finished", faults }];
for (const sweep of sweeps) {
  const headline = withSweep(headlineOf(own), own, sweep);
  console.log(`${headline.tone} | ${headlineText(headline)}`);
}
