package lessons_test

import (
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/server/lesson/interview"
	"quorumlab/server/lesson/lessontest"
)

func bank(t *testing.T) *interview.Bank {
	t.Helper()
	b, err := interview.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestEveryInterviewQuestionMatchesItsRuns(t *testing.T) {
	for _, q := range bank(t).Questions() {
		t.Run(q.ID, func(t *testing.T) {
			for _, p := range lessontest.Runs(q.Parts, all.Protocol) {
				t.Error(p)
			}
			for _, p := range lessontest.Said(q.Parts, q.Head.Prose()) {
				t.Error(p)
			}
		})
	}
}

func TestFollowUpQuestionsLinkToAPointInARun(t *testing.T) {
	var library protocols.Library
	if err := library.AddLessons(lessons.Files); err != nil {
		t.Fatal(err)
	}
	for _, e := range all.Playable() {
		if err := library.AddProtocol(e.Protocol.Name); err != nil {
			t.Fatal(err)
		}
	}
	for _, q := range bank(t).Questions() {
		for _, n := range q.Head.Next {
			text, ok := library.Text(n.Run.Source)
			if !ok {
				t.Errorf("%s:%d: %s is not a scenario", q.Parts.File, n.Run.Line, n.Run)
				continue
			}
			if n.At.Source == "" {
				continue
			}
			if at, err := sim.ParsePosition(n.At.Source); err != nil || at.At > end(t, text) {
				t.Errorf("%s:%d: the run %s does not include the time %s", q.Parts.File, n.At.Line, n.Run, n.At)
			}
		}
	}
}

// end returns the time at which a scenario's first branch ends.
func end(t *testing.T, text string) engine.Time {
	t.Helper()
	s, err := scenario.Parse(text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenario.Run(s)
	if err != nil {
		t.Fatal(err)
	}
	return r.Branches[0].Recording().Head().Now()
}
