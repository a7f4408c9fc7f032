package ring

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageLinksEachProcessOnlyToItsSuccessor(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/one-begins.txt", 61*engine.Millisecond)
	stagetest.Shows(t, s, "n3", "Process ID 5, leader")
	stagetest.Shows(t, s, "@election", "n2 1[committed] 5[committed] passive")
	var links []engine.End
	for _, l := range s.Links {
		links = append(links, l.From+">"+l.To)
	}
	if want := []engine.End{"n1>n2", "n2>n3", "n3>n4", "n4>n5", "n5>n1"}; !slices.Equal(links, want) {
		t.Errorf("got %v, want %v", links, want)
	}
}
