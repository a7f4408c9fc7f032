package singlecopy

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsALostWriteAndAStaleRead(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster single-copy\ncommand c1 put value=A\nrun 1s\ncrash n1\nrestart n1\ncommand c2 get\nrun 1s\n")
	stagetest.Shows(t, s, "n1", "value nothing")
	stagetest.Shows(t, s, "@history", "c1 put A lost[lost]", "c2 get stale: nothing[undone]")
}
