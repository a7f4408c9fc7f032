// Prints the hashes of its arguments as JSON.

import { sha256 } from "../../src/pages/grading/sha256";

declare const process: { argv: readonly string[] };

console.log(JSON.stringify(process.argv.slice(2).map(sha256)));
