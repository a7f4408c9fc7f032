package tickets

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageMarksASecondSaleForOneRequest(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/ignores-numbers.txt", -1)
	stagetest.Shows(t, s, "n1", "tickets sold 2 of 5", "2[committed] c1 1 duplicate[undone]", "1[committed] c1 1")
	stagetest.Shows(t, s, "c1", "Client waiting", "request ID 1")
}
