package rumor

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestTheRumorIsLostOnlyWithItsLastDisk(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster rumor nodes=3 seed=1
command n1 tell
run 100ms
expect lost-writes = 0
crash n1
expect lost-writes = 0
restart n1
expect lost-writes = 0
lose n1
expect lost-writes = 1`)
}

func TestARemovedSiteDoesNotCountAsResidue(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster rumor nodes=3 lose=false seed=1
remove n3
command n1 tell
run 20s
expect everyone`)
}
