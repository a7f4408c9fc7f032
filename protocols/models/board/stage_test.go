package board

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageMarksAReplyBeforeItsPost(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/behind.txt", -1)
	stagetest.Shows(t, s, "n2", "clock 40 ms behind[doubt]", "28 ms c2 replies to c1[undone]", "52 ms c1 posts[committed]")
}
