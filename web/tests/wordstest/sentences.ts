// Checks the sentences that describe actions, and prints a line for each mismatch.

import type { RunModel } from "../../src/model/engine/run";
import { deed } from "../../src/base/words/sentences";

const run = {} as RunModel; // only used to look up messages
const said: readonly (readonly [line: string, mine: boolean, says: string])[] = [
  // The offset is added to a clock that may already be skewed, so the sentence doesn't give the resulting time.
  ["skew n2 offset=60ms", true, "You set n2’s clock 60 ms forward."],
  ["skew n2 offset=-60ms", false, "n2’s clock is set 60 ms back."],
  ["skew n2 rate=90%", true, "You set n2’s clock to 90% of real-time speed."],
  ["skew n2 rate=90% offset=1s", false, "n2’s clock is set 1 s forward and to 90% of real-time speed."],
  ["region eu n3", true, "You place n3 in eu."],
  ["region eu n3 n4", false, "n3, n4 are placed in eu."],
  ["add server region=us", false, "Another server joins in us."],
  // A workload's sentence omits its timing; a command's keeps every argument.
  ["command c1 subscribe count=10", false, "c1 gets the command “subscribe count=10”."],
  ["load c1 put key=minutes value=draft-% every=10ms", false, "A workload starts on c1: “put key=minutes value=draft-1, draft-2 …”."],
  ["load c1,c2 put key=user% value=x think=1ms", false, "A workload starts on c1, c2: “put key=user1, user2 … value=x”."],
  ["load c1 get key=a every=exp(10ms) until=2s count=9", false, "A workload starts on c1: “get key=a”."],
  ["fail a1 every=500s for=1s count=1", false, "Crashes are scheduled for a1."],
  ["fail d1,d2 every=400ms for=1h disk=gone", true, "You schedule crashes for d1, d2."],
  ["cut n1 n2 both=true", true, "You cut the link between n1 and n2."],
  ["cut n1 n2", false, "The link from n1 to n2 is cut."],
  ["link p1 n1 loss=10% both=true", false, "The link between p1 and n1 changes: loss 10%."],
  ["link n1 n2 kind=Write latency=100ms", true, "You change the link from n1 to n2: latency 100 ms, for Write."],
  ["pause n1 for=90s", false, "n1 pauses for 1 min 30 s."],
  ["set loss=5% latency=8ms..16ms", false, "From now on, loss is 5% and latency is 8 ms to 16 ms."],
  ["partition n1 | n2 n3", true, "You partition the network: n1 | n2, n3."],
  ["heal", false, "The network heals."],
  ["heal n1 n2", true, "You heal the link between n1 and n2."],
  ["hold kind=Vote to=n2", true, "You hold every Vote to n2."],
];
for (const [line, mine, says] of said) {
  const got = deed(line, run, mine);
  if (got !== says) console.log(`${line}: “${got}”, not “${says}”`);
}
console.log(`${said.length} sentences`);
