package eventsourcing

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsALaggingProjection(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster event-sourcing seed=1\ncommand c1 deposit 50\nrun until=idle\npause p1\ncommand c1 withdraw 20\nrun 500ms\n")
	stagetest.Shows(t, s, "n1", "account open[committed] +50[committed] −20[committed]", "replayed balance $30")
	stagetest.Shows(t, s, "p1", "Projection lag 1", "balance $50[doubt]")
	stagetest.Shows(t, s, "p2", "2 withdrawal −20", "balance $30")
}
