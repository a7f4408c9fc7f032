package quorum

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAWriteThatLosesToAnEarlierOneStaysCountedAfterAnOverwrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster quorum latency=1ms versions=clock
skew c1 offset=1s
command c1 put value=A
run 100ms
command c2 put value=B
run 100ms
expect lost-writes = 1
command c1 put value=C
run 100ms
expect lost-writes = 1`)
}

func TestAStoredValueThatNoReadQuorumReturnsIsLost(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster quorum latency=1ms versions=clock
skew c1 offset=1s
cut c1 n3
command c1 put value=A
run 100ms
command c2 put value=B
run 100ms
expect lost-writes = 1
set r=1
expect lost-writes = 0`)
}
