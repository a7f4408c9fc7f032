package replog

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

type logNode struct {
	engine.Node
	entries []Entry
}

func (n logNode) View(v *engine.View) {
	(&Log{Last: len(n.entries), At: func(i int) Entry { return n.entries[i-1] }}).View(v, "logs")
}

func TestAPanelOmitsAGapButNotAnEntryWithoutText(t *testing.T) {
	got := engine.Look(logNode{entries: []Entry{{Epoch: 2, Committed: true}, {}, {Text: "x", Epoch: 3}}}, false).Rows[0].Cells
	if want := []engine.Cell{{Epoch: 2, Mark: engine.Committed, At: 1}, {Text: "x", Epoch: 3, At: 3}}; !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
