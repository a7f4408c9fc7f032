package multipaxos

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

// n1 steps down with red accepted but not yet chosen. n2 recovers red from n1's promise and gets it chosen, so a refusal would be wrong.
func TestADeposedLeaderReportsAnUnknownOutcome(t *testing.T) {
	res := runtest.Passes(t, &Protocol, `cluster multi-paxos nodes=3 timers=false latency=10ms seed=1
command n1 campaign
run 100ms
partition n1 | n2 n3
command n1 propose value=red
run 100ms
heal
partition n1 n2 | n3
command n2 campaign
run 100ms
expect committed red
`)
	if op := res.Branches[0].Recording().Head().Ops()[1]; !op.Unsure() || op.Refused() {
		t.Errorf("got the result %#v, expected an unknown outcome", op.Out)
	}
}
