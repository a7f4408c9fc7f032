package espresso

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAWriteLostInAFailoverStaysCountedAfterAnOverwrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster espresso latency=1ms partitions=1 commit=local
cut n1 r1
command c1 put key=x value=a
run 100ms
crash n1
run 5s
expect lost-writes = 1
command c1 put key=x value=b
run 1s
expect acknowledged = 2
expect lost-writes = 1`)
}
