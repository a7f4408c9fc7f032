package engine

import (
	"slices"
	"testing"
)

func TestNumberedGridHoldsTheTailAndTheKeptIndexes(t *testing.T) {
	p := &Protocol{Stage: func(s *Scene) {
		grid := s.Inset("logs", "Logs", QueueIcon, 0).NumberedGrid(2, "index", 5)
		grid.Keep = 3
		grid.Numbered("long", 1, 30, func(i int) Chip { return Chip{Text: Sprint("x=%", i)} })
		grid.Numbered("short", 1, 5, func(int) Chip { return Chip{} })
	}}
	want := [][]int{{3, 4, 5, 6, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29}, {3, 4}}
	for i, l := range DrawScene(p, &Snapshot{}).Cards[0].Widgets[0].Lines {
		var got []int
		for _, c := range l.Chips {
			got = append(got, c.At)
		}
		if !slices.Equal(got, want[i]) {
			t.Errorf("%s has the indexes %v; expected %v", l.Name, got, want[i])
		}
	}
}

func TestANodeWithOnlyAFacetStillGetsItsCard(t *testing.T) {
	id, _ := ParseID("n1")
	p := &Protocol{Stage: func(s *Scene) { s.Facet(id, "proposer", "Proposer", ControllerIcon, 0) }}
	s := DrawScene(p, &Snapshot{Members: []Member{{ID: id, Role: "server"}}})
	if len(s.Cards) != 2 || s.Cards[0].End != "n1/proposer" || s.Cards[1].End != "n1" {
		t.Errorf("got %d cards; expected n1/proposer and n1", len(s.Cards))
	}
}
