package audit

import (
	"math"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

type (
	put  struct{ Key, Value string }
	done struct{}
	no   struct{}
)

func (no) Refuses() {}

// history numbers operations from 1.
func history(ops ...engine.Op) []engine.Op {
	for i := range ops {
		ops[i].ID = engine.OpID(i + 1)
	}
	return ops
}

func op(value string, out any, call, ret int64) engine.Op {
	return engine.Op{In: put{"x", value}, Out: out, Call: call, Return: ret}
}

func ids(harm []engine.Harm) (all []engine.OpID) {
	for _, h := range harm {
		all = append(all, h.Op)
	}
	return all
}

func TestAWriteIsLostUnlessItOrAReplacementSurvives(t *testing.T) {
	for name, c := range map[string]struct {
		ops       []engine.Op
		surviving string
		lost      []engine.OpID
	}{
		"kept":                {history(op("a", done{}, 1, 2)), "a", nil},
		"gone":                {history(op("a", done{}, 1, 2)), "", []engine.OpID{1}},
		"overwritten":         {history(op("a", done{}, 1, 2), op("b", done{}, 3, 4)), "b", nil},
		"rolled back":         {history(op("a", done{}, 1, 2), op("b", done{}, 3, 4), op("c", done{}, 5, 6)), "a", []engine.OpID{2, 3}},
		"concurrent":          {history(op("a", done{}, 1, 4), op("b", done{}, 3, 6)), "a", nil},
		"replaced while open": {history(op("a", nil, 1, math.MaxInt64), op("b", done{}, 3, 4)), "a", nil},
		"never acknowledged":  {history(op("a", nil, 1, math.MaxInt64), op("b", no{}, 3, 4)), "", nil},
		"replaced by refused": {history(op("a", done{}, 1, 2), op("b", no{}, 3, 4)), "b", []engine.OpID{1}},
	} {
		var writes []Access
		for i, o := range c.ops {
			writes = append(writes, Writing(&c.ops[i], o.In.(put).Key, o.In.(put).Value))
		}
		got := ids(LostAccesses(writes, func(_, value string) bool { return value == c.surviving }))
		if !slices.Equal(got, c.lost) {
			t.Errorf("%s: lost %v, want %v", name, got, c.lost)
		}
	}
}

func TestMessagesWithEqualNamesAreCountedAgainstTheirCopies(t *testing.T) {
	ops := history(op("m", done{}, 1, 2), op("m", done{}, 3, 4), op("m", nil, 5, math.MaxInt64))
	name := func(o *engine.Op) (string, bool) { return o.In.(put).Value, true }
	for copies, want := range []struct{ lost, duplicated int }{{2, 0}, {1, 0}, {0, 0}, {0, 0}, {0, 1}, {0, 2}} {
		count := func(string) int { return copies }
		if lost, duplicated := len(LostMessages(ops, name, count)), len(Duplicates(ops, name, count)); lost != want.lost || duplicated != want.duplicated {
			t.Errorf("%d copies: %d lost and %d duplicated, want %+v", copies, lost, duplicated, want)
		}
	}
}
