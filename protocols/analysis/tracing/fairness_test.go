package tracing_test

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAMessageWaitsForEveryDeliveryThatOvertakesIt(t *testing.T) {
	// n1.1 and n1.2 are the Prepare messages for n2 and n3.
	const overtaken = `cluster paxos latency=10ms learn=proposer
command n1 propose value=foo
expect deliveries = 0
expect longest-wait = 0
deliver n1.2
expect longest-wait = 1
deliver n3.1
deliver n1.4
expect deliveries = 3
expect longest-wait = 3
`
	for _, rest := range []string{
		"deliver n1.1\nexpect deliveries = 4\nexpect longest-wait = 3\n",
		"hold to=n2\nrun 15ms\nexpect deliveries = 4\nexpect longest-wait = 4\n",
		"drop n1.1\nexpect deliveries = 3\nexpect longest-wait = 1\n",
	} {
		runtest.Passes(t, lookup("paxos"), overtaken+rest)
	}
}
