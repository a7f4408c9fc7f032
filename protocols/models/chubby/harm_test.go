package chubby

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestARetryOfAnAcceptedWriteIsNotRejectedAsStale(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster chubby replica=1 latency=1ms
command c1 acquire
run 1s
cut s1 c1
command c1 write a
run 100ms
pause c1
command c2 acquire
command c2 write b
run 30s
expect acknowledged = 3
heal
resume c1
run 2s
expect acknowledged = 4`)
}
