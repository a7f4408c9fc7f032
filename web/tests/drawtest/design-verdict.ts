// Prints the tone and the headline of each design in its arguments, and what "Break each box in turn" would say of the same run.

declare const process: { argv: readonly string[] };
import type { DesignVerdict } from "../../src/base/bridge/schema";
import { breakageOf, findingOf } from "../../src/pages/design/verdict/finding";
import { headlineOf, headlineText } from "../../src/pages/design/verdict/headline";

for (const json of process.argv.slice(2)) {
  const verdict = JSON.parse(json) as DesignVerdict, headline = headlineOf(verdict), { harmful, outages } = breakageOf([findingOf(verdict)]);
  console.log(`${headline.tone} | ${harmful ? "harm" : outages ? "outage" : "none"} | ${headlineText(headline).replaceAll("\u00a0", " ")}`);
}
