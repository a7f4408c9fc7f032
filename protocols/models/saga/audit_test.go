package saga

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestARetryAfterTheOrderServiceLostItsDiskIsADuplicate(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster saga chairs=2 latency=10ms
command c1 buy
at 25ms lose n1
at 30ms restart n1
run 2s
expect duplicate-writes = 1
expect lost-writes = 0`)
}
