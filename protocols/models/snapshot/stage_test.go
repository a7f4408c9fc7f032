package snapshot

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageCountsMoneyInFlightOnlyWithMarkers(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/money-on-its-way.txt", -1)
	stagetest.Shows(t, s, "n1", "Process recorded", "balance now $110", "markers 2 of 2")
	stagetest.Shows(t, s, "@snapshot", "Snapshot no. 1 complete", "n1 $100 $10", "total $300 of $300[committed]")

	s = stagetest.File(t, &Protocol, "scenarios/one-after-the-other.txt", -1)
	stagetest.Shows(t, s, "@snapshot", "Snapshot without markers", "total $290 of $300[undone]")
}
