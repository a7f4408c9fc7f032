package replication

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAReadKeepsTheSessionGuaranteesThatItBeganWith(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster replication client=1 latency=10ms
hold from=n1 to=n2
command c1 put key=x value=a
run until=acknowledged
command c1 get key=x at=n2
set session=both
run 100ms
expect stale-reads = 1`)
}
