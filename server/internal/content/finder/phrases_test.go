package finder

import (
	"slices"
	"testing"
)

func TestOnlyAPhraseMatchesADocumentsBody(t *testing.T) {
	x := New([]Thing{
		{Names: "Queues", Text: "A message takes effect exactly once.", Worth: 1},
		{Names: "Payments", Text: "An exactly-once effect charges a card exactly once.", Worth: 1},
		{Names: "Clocks", Text: "They never agree exactly. Once a day, they are set.", Worth: 1},
		{Names: "Sessions", Text: "They offer read-your-writes consistency.", Worth: 1},
		{Names: "Disks", Text: "A read writes nothing.", Worth: 1},
	})
	for query, want := range map[string][]int{
		"exactly once":          {1, 0},
		"What is Exactly-Once?": {1, 0},
		"exactly onc":           {1, 0},
		"read your writes":      {3},
		"once exactly":          nil,
		"exactly":               nil,
		"what is it":            nil,
	} {
		answer := x.Find(query)
		var got []int
		for _, m := range answer.Matches {
			got = append(got, m.Thing)
		}
		if !slices.Equal(got, want) || answer.Partial {
			t.Errorf("%q: got %v (partial: %t), want %v", query, got, answer.Partial, want)
		}
	}
}
