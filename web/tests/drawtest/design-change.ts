// Prints how the first design in its arguments differs from each of the others.

declare const process: { argv: readonly string[] };
import type { DesignDescription } from "../../src/base/bridge/schema";
import { changeOf } from "../../src/pages/design/verdict/summary";

const [old, ...others] = process.argv.slice(2).map((json) => JSON.parse(json) as DesignDescription);
for (const now of others) console.log(old && changeOf(old, now));
