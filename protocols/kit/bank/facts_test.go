package bank

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

// nth is the ID of the n-th transaction of the coordinator's first life.
func nth(n uint32) ID { return ID{CoordinatorID(), 1, n} }

func TestACommitWithoutEveryYesIsFound(t *testing.T) {
	type vote struct {
		by   engine.NodeID
		fact any
	}
	n1, n2, n3 := engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)
	yes := func(id ID) Voted { return Voted{id, "t", true} }
	commit := Decided{nth(1), "t1", true, []engine.NodeID{n2, n3}}
	abort := commit
	abort.Committed = false
	for name, c := range map[string]struct {
		votes []vote
		want  string
	}{
		"all voted yes":            {[]vote{{n2, yes(nth(1))}, {n3, yes(nth(1))}, {n3, yes(nth(1))}, {n1, commit}}, ""},
		"n3 has not voted":         {[]vote{{n2, yes(nth(1))}, {n3, yes(nth(2))}, {n1, commit}}, "n1 committed t1 without a yes vote from n3"},
		"n2 has voted no":          {[]vote{{n2, Voted{nth(1), "t", false}}, {n3, yes(nth(1))}, {n1, commit}}, "n1 committed t1 without a yes vote from n2"},
		"n2 has taken it back":     {[]vote{{n2, yes(nth(1))}, {n3, yes(nth(1))}, {n2, Voted{nth(1), "t", false}}, {n1, commit}}, "n1 committed t1 without a yes vote from n2"},
		"it was aborted":           {[]vote{{n2, yes(nth(1))}, {n1, abort}}, ""},
		"it was aborted before it": {[]vote{{n2, yes(nth(1))}, {n3, yes(nth(1))}, {n1, abort}, {n1, commit}}, "n1 committed t1 without a yes vote from n2"},
	} {
		b, text := &ballots{}, ""
		for _, v := range c.votes {
			if err := b.Observe(v.by, v.fact); err != nil {
				text = err.Error()
			}
		}
		if text != c.want {
			t.Errorf("%s: found %q, not %q", name, text, c.want)
		}
	}
}

func TestVotesAreRememberedUntilTheDecision(t *testing.T) {
	b := &ballots{}
	for n := uint32(1); n <= 3; n++ {
		_ = b.Observe(engine.ID('n', 3), Voted{nth(n), "t", true})
		_ = b.Observe(engine.ID('n', 2), Voted{nth(n), "t", true})
	}
	_ = b.Observe(CoordinatorID(), Decided{nth(2), "t", true, []engine.NodeID{engine.ID('n', 2), engine.ID('n', 3)}})
	var left []ID
	for _, x := range b.cast {
		left = append(left, x.ID)
	}
	if want := []ID{nth(1), nth(1), nth(3), nth(3)}; !slices.Equal(left, want) {
		t.Errorf("votes on %v are left", left)
	}
}
