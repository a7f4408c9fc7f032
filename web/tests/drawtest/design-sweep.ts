// Prints the tone and the headline of a design, before any other fault is tried and after all of them. Then it prints the moments in the
// order in which they were tried, and each fault's worst.

declare const process: { argv: readonly string[] };
import type { DesignVerdict } from "../../src/base/bridge/schema";
import { headlineOf, headlineText } from "../../src/pages/design/verdict/headline";
import { afterTry, nextFault, outcomeOf, withSweep, type Fault, type Sweep } from "../../src/pages/design/verdict/sweep";

// The arguments are the design's own verdict, and then for each fault its title and a list of its verdicts, one for each moment.
const [first = "", ...rest] = process.argv.slice(2), own = JSON.parse(first) as DesignVerdict;
const titles = rest.filter((_, i) => i % 2 === 0);
const untried = titles.map((title, i): Fault & { verdicts: DesignVerdict[] } => {
  const verdicts = JSON.parse(rest[2 * i + 1] ?? "") as DesignVerdict[];
  return { title, verdicts, moments: verdicts.length, tries: 0 };
});
const faults = [...untried], order: number[] = [];
for (let fault; (fault = nextFault(faults)); ) {
  order.push(fault.tries);
  faults[faults.indexOf(fault)] = afterTry(fault, outcomeOf(fault.verdicts[fault.tries] as DesignVerdict));
}
const sweeps: Sweep[] = [{ state: "running", faults: untried }, { state: "finished", faults }];
for (const sweep of sweeps) {
  const headline = withSweep(headlineOf(own), own, sweep);
  console.log(`${headline.tone} | ${headlineText(headline)}`);
}
console.log(`${order.join("")} | ${faults.map((f) => f.outcome?.moment).join("")}`);
