package chubby

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestStageMarksAStaleSequencer(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/paused-holder.txt", 14500*engine.Millisecond)
	stagetest.Shows(t, s, "@namespace", "db held by c2, generation 2")
	stagetest.Shows(t, s, "c1", "session live[doubt]", "sequencer db #1[doubt]")
	stagetest.Shows(t, s, "c2", "sequencer db #2[committed]")
	stagetest.Shows(t, s, "s1", "db b #2[committed]")
}

func TestStageListsALockOnceAfterAFailover(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/fail-over.txt", 8103*engine.Millisecond)
	stagetest.Shows(t, s, "@namespace", "/ls/cell\ndb held by c1, generation 1\nfile empty")
	var rows []string
	for _, n := range engine.Each[*replica](&s.Global) {
		for _, row := range engine.Look(n, false).Rows {
			rows = append(rows, row.Name)
		}
	}
	if want := []string{"db on n3", "db on n5"}; !slices.Equal(rows, want) {
		t.Errorf("the locks panel has the rows %q; expected %q", rows, want)
	}
}

func TestASingleServerIsNotLabeledAsAQuorum(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/paused-holder.txt", 0)
	if i := slices.IndexFunc(s.Groups, func(g *engine.Group) bool { return g.Note != "" }); i >= 0 {
		t.Errorf("a group has the note %q", s.Groups[i].Note)
	}
}
