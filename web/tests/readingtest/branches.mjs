import assert from "node:assert/strict";

globalThis.matchMedia = () => ({ matches: false });
const { valueInBranch, withValueInBranch } = await import("../../src/pages/lesson/branch-values");
const { sectionOf } = await import("../../src/pages/lesson/figures");

const scenario = `cluster raft timeout=1s
skew n1 rate=(1.0)
branch slower at=2s
set timeout=4s
set jitter=0 timeout=3s
branch slow at=1s
at 1s crash n1
set timeout=2s
skew n1 rate=(1.5)
branch calm
run 1s
----
branch recorded
set timeout=9s
`;
const timeout = { before: "timeout=", after: "" }, rate = { before: "skew n1 rate=(", after: ")" };

assert.deepEqual(["calm", "recorded"].map((branch) => sectionOf(scenario, branch)), ["branch calm\nrun 1s", ""]);
assert.deepEqual(["slower", "slow"].map((branch) => valueInBranch(scenario, branch, timeout)), ["3s", "2s"]);
assert.equal(valueInBranch(scenario, "slow", rate), "1.5");
assert.equal(withValueInBranch(scenario, "slow", timeout, "$&"), scenario.split("timeout=2s").join("timeout=$&"));
assert.equal(withValueInBranch(scenario, "slow", rate, "3"), scenario.replace("(1.5)", "(3)"));
for (const branch of ["main", "calm", "recorded"]) {
  assert.equal(valueInBranch(scenario, branch, timeout), undefined, branch);
  assert.equal(withValueInBranch(scenario, branch, timeout, "5s"), scenario, branch);
}
