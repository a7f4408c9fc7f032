package multileader

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsTheWritesThatAFastClockDiscards(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/five-gone.txt", -1)
	stagetest.Shows(t, s, "n1", "clock accurate", "x blue[committed] at 1.01 s", "x red-1[lost] discarded", "x red-5[lost] discarded")
	stagetest.Shows(t, s, "n2", "clock 1 s ahead[doubt]")
}
