package zookeeper

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

// After a partition, the responses to several connection attempts arrive together, and each says that the session has expired.
func TestSeveralExpiryResponsesOpenOneSession(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster zookeeper server=1 instance=3 caller=2 latency=10ms tick=2s sync-limit=2 seed=194
load c1,c2 call every=1s
at 4000ms isolate i2
at 14563ms heal
run 1m
expect lost-writes = 0
expect violations kept = 0
expect listed c1 i2`)
}
