package replication

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAWriteLostInAFailoverStaysCountedAfterAnOverwrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster replication client=1 latency=10ms
cut n1 n2
cut n1 n3
command c1 put key=x value=a
run 100ms
crash n1
command n2 promote
run 100ms
expect lost-writes = 1
command c1 put key=x value=b
run 3s
expect acknowledged = 3
expect lost-writes = 1`)
}

func TestATimedOutWriteThatAPromotionExposesTookEffect(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster replication client=1 latency=10ms mode=sync timeout=500ms
cut n2 n1
command c1 put key=x value=a
run 1s
crash n1
heal
command n2 promote
run 1s
expect failed-but-applied = 1
expect lost-writes = 0`)
}
