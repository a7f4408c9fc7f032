package keyed

import (
	"math"
	"testing"

	"quorumlab/protocols/engine"
)

func TestLogsShowLostRepeatedAndFailedWrites(t *testing.T) {
	type done struct{}
	a := Store{
		Accesses: func(in, _ any) []engine.Access { return Write(in.(Entry).Key, in.(Entry).Value) },
		Logs: func(*engine.Global) []Log {
			return []Log{{{"x", "twice"}, {"x", "twice"}, {"x", "replicated"}, {"y", "timed out"}}, {{"x", "replicated"}}}
		},
	}.Audit()
	ops := []engine.Op{
		{ID: 1, In: Entry{"x", "lost, then overwritten"}, Out: done{}, Call: 1, Return: 2},
		{ID: 2, In: Entry{"x", "twice"}, Out: done{}, Call: 3, Return: 4},
		{ID: 3, In: Entry{"x", "replicated"}, Out: done{}, Call: 5, Return: 6},
		{ID: 4, In: Entry{"y", "timed out"}, Unsure: true, Call: 7, Return: math.MaxInt64},
		{ID: 5, In: Entry{"z", "never applied"}, Unsure: true, Call: 8, Return: math.MaxInt64},
	}
	for want, found := range map[engine.OpID][]engine.Harm{1: a.Lost(nil, ops), 2: a.Duplicated(nil, ops), 4: a.FailedButApplied(nil, ops)} {
		if len(found) != 1 || found[0].Op != want {
			t.Errorf("got %v, want only operation %d", found, want)
		}
	}
}
