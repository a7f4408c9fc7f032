package multileader

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestASmallIncrementIsNotLostWithAnEarlierLargeOne(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster multileader latency=1ms
cut n1 n2
command c1 increment key=x by=10
run 50ms
lose n1
command c2 increment key=x by=1
run 50ms
expect lost-writes = 1`)
}
