package singlecopy

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestALossStaysCountedAfterTheNextWrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster single-copy server=1 latency=50ms seed=1
at 0ms load c1 put value=v% every=2s
at 2330ms crash n1
at 2330ms restart n1
run 1s
expect lost-writes = 1
run 2s
expect lost-writes = 1
run 10s
expect lost-writes = 1`)
}

func TestAWriteWhoseAcknowledgmentIsStillInFlightStaysLost(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster single-copy server=1 latency=50ms
command c1 put value=A
at 75ms crash n1
at 75ms restart n1
at 200ms command c1 put value=B
run 1s
expect lost-writes = 1`)
}

func TestALossStaysCountedWhenItsValueIsWrittenAgain(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster single-copy server=1 latency=50ms
command c1 put value=A
at 200ms crash n1
at 200ms restart n1
at 300ms command c1 put value=A
run 1s
expect lost-writes = 1`)
}

func TestALossStaysCountedInALongRunWithManyCrashes(t *testing.T) {
	text := "cluster single-copy server=1 latency=1ms\nload c1 put value=v% every=10ms\nrun 5ms\n"
	for range 100 {
		text += "run 200ms\ncrash n1\nrestart n1\n"
	}
	// Each crash destroys the last write, and all those before it that nothing surviving has replaced.
	runtest.Passes(t, &Protocol, text+"run 1s\nexpect lost-writes >= 100")
}
