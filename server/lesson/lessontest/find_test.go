package lessontest

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/twophase"
	"quorumlab/server/lesson"
)

func TestAFindBlockIsCheckedAgainstTheSearchResult(t *testing.T) {
	text := func(s string) lesson.Text { return lesson.Text{Source: s} }
	for _, x := range []struct {
		mistake, faults, comes string
		steps, states          int
		want                   string
	}{
		{"gives-up", "timeout=1", "violated money", 7, 0, ""},
		{"gives-up", "timeout=1", "violated money", 8, 0, "comes: does not match the search result, which is violated money, steps: 7"},
		{"gives-up", "timeout=1", "violated atomicity", 7, 0, "comes: does not match the search result, which is violated money, steps: 7"},
		{"gives-up", "timeout=1", "nothing", 0, 276, "comes: does not match the search result, which is violated money, steps: 7"},
		{"", "timeout=1", "nothing", 0, 276, ""},
		{"", "timeout=1", "nothing", 0, 275, "comes: does not match the search result, which is nothing, states: 276"},
		{"", "timeout=1", "violated money", 7, 0, "comes: does not match the search result, which is nothing, states: 276"},
	} {
		c := &checker{lesson: &lesson.Lesson{}, lookup: func(string) *engine.Protocol { return &twophase.Protocol }}
		question := "cluster twophase nodes=3 client=0 seed=7\nrun 0ms\n----\nask n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nfaults " + x.faults
		if x.mistake != "" {
			question += "\nmistake " + x.mistake
		}
		c.find(&lesson.Find{Protocol: &twophase.Protocol, Question: question, Comes: text(x.comes), Steps: x.steps, States: x.states})
		got := ""
		for _, p := range c.problems {
			got += p.Text
		}
		if got != x.want {
			t.Errorf("%+v: got %s", x, got)
		}
	}
}
