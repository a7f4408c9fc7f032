package chain

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsAnUpdateWaitingAtTheHead(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/middle-fails.txt", 205*engine.Millisecond)
	stagetest.Shows(t, s, "m1", "chain n1 n3")
	stagetest.Shows(t, s, "n1", "Server head", "1 x=new[doubt]")
	stagetest.Shows(t, s, "n2", "Server removed")
	stagetest.Shows(t, s, "c1", "got waiting")
	stagetest.Shows(t, stagetest.File(t, &Protocol, "scenarios/middle-fails.txt", -1), "n3", "Server tail", "1 x=new[committed]")
}

func TestOnlyAReplyWithAValueIsLabeled(t *testing.T) {
	for _, value := range []string{"", "hello"} {
		if got := (Reply{Value: value}).Label(); got != value {
			t.Errorf("the reply %q is labeled %q", value, got)
		}
	}
}
