package paxos

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAnAddedServerIgnoresAVoteThatIsSentToIt(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster paxos learn=all latency=10ms fsync=5ms
crash n3
add server
restart n3
hold kind=Learned
command n1 propose value=foo
run 1s
expect acknowledged = 1`)
}
