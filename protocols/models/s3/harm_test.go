package s3

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAnObjectLostToBitRotStaysCountedAfterAnOverwrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster s3 disk=1 data=1 parity=0 latency=1ms
command c1 put key=x body=a
run 100ms
command d1 rot key=x
run 100ms
expect lost-writes = 1
command c1 put key=x body=b
run 100ms
expect lost-writes = 1`)
}

func TestAnEmptyObjectIsNotAMissingOne(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster s3 latency=1ms
command c1 put key=x body=""
run 100ms
command c1 list
command c1 get key=x
run 100ms
expect stale-reads = 0
expect read-your-writes
lose i1
expect lost-writes = 1`)
}
