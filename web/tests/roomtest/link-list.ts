// Prints the links that are listed for a small cluster, for one with regions and for a very large one.

import type { Frame } from "../../src/base/bridge/schema";
import { describeLinks } from "../../src/figure/link-list";

const cut = (from: string, to: string): object => ({ from, to, state: "cut" });

function listed(n: number, more: object): string[] {
  const nodes = Array.from({ length: n }, (_, i) => ({ id: `n${i + 1}` }));
  return describeLinks({ nodes, ...more } as unknown as Frame).map((l) => l.text);
}

console.log(JSON.stringify([
  listed(3, { links: [cut("n3", "n1")] }),
  listed(3, { regions: [{ name: "eu" }, { name: "us" }], links: [cut("n2", "n1"), cut("n1", "n2"), cut("us", "eu")] }),
  listed(200_000, { links: [cut("n200000", "n10"), cut("n9", "n2"), cut("n2", "n9")] }),
]));
