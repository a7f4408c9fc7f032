package sharding

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestATransferIsLostWithEitherOfItsKeys(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster sharding latency=1ms by=range borders=a/m
command c1 transfer from=a/ann to=a/zoe amount=5
run 100ms
expect lost-writes = 0
lose n2
expect lost-writes = 1`)
}
