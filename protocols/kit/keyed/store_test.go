package keyed

import (
	"math"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

type (
	request struct{ Accesses []engine.Access }
	done    struct{}
	refused struct{}
)

func (refused) Refuses() {}

// storeOf returns a store whose operations carry their own accesses, and which holds these values.
func storeOf(held map[string]string) Store {
	return Store{
		Accesses: func(in, _ any) []engine.Access { return in.(request).Accesses },
		Survivors: func(*engine.Global) func(string, string) bool {
			return func(key, value string) bool { return held[key] == value }
		},
	}
}

// A step is an operation and its result: done, refused, or nil for a timeout.
type step struct {
	accesses []engine.Access
	out      any
}

func ok(accesses ...[]engine.Access) step { return step{slices.Concat(accesses...), done{}} }

// inTurn returns a history in which no operations overlap, numbered from 1.
func inTurn(steps ...step) (ops []engine.Op) {
	for i, s := range steps {
		o := engine.Op{ID: engine.OpID(i + 1), In: request{s.accesses}, Out: s.out, Call: int64(2*i + 1), Return: int64(2*i + 2)}
		if s.out == nil {
			o.Return, o.Unsure = math.MaxInt64, true
		}
		ops = append(ops, o)
	}
	return ops
}

func TestTheAuditFollowsFromAccesses(t *testing.T) {
	deleteRow := []engine.Access{{Kind: engine.WriteAccess, Key: "r/", Prefix: true}}
	readRow := []engine.Access{{Key: "r/", Prefix: true}}
	exists := []engine.Access{{Kind: engine.ExistsAccess, Key: "r/a"}}
	increment := []engine.Access{{Kind: engine.OtherAccess, Key: "x"}}
	x1, x2, a1 := ok(Write("x", "1")), ok(Write("x", "2")), ok(Write("r/a", "1"))
	type held = map[string]string
	type ids = []engine.OpID
	for name, c := range map[string]struct {
		steps               []step
		held                held
		lost, stale, failed ids
	}{
		"kept":                      {steps: []step{x1, x2, ok(Read("x", "2"))}, held: held{"x": "2"}},
		"rolled back":               {steps: []step{x1, x2, ok(Read("x", "1"))}, held: held{"x": "1"}, lost: ids{2}, stale: ids{3}},
		"a sibling is fresh":        {steps: []step{x1, x2, ok(Read("x", "1", "2"))}, held: held{"x": "2"}},
		"a deleted row":             {steps: []step{a1, ok(deleteRow), ok(readRow)}},
		"a resurrected row":         {steps: []step{a1, ok(deleteRow), ok(readRow, Read("r/a", "1"))}, held: held{"r/a": "1"}, lost: ids{2}, stale: ids{3}},
		"a row that lacks a column": {steps: []step{a1, ok(Write("r/b", "1")), ok(readRow, Read("r/a", "1"))}, held: held{"r/a": "1", "r/b": "1"}, stale: ids{3}},
		"another row":               {steps: []step{ok(Write("s/a", "1")), ok(deleteRow), ok(readRow)}, held: held{"s/a": "1"}},
		"a listing":                 {steps: []step{a1, ok(readRow, exists)}, held: held{"r/a": "1"}},
		"a listing after a delete":  {steps: []step{a1, ok(Write("r/a", "")), ok(readRow, exists)}, stale: ids{3}},
		"an incremented key":        {steps: []step{x1, ok(increment), ok(Read("x", "2"))}, held: held{"x": "1"}},
		"a timeout without effect":  {steps: []step{x1, {Write("x", "2"), nil}}, held: held{"x": "1"}},
		"a timeout that is stored":  {steps: []step{x1, {Write("x", "2"), nil}}, held: held{"x": "2"}, failed: ids{2}},
		"a timeout that was read":   {steps: []step{{Write("x", "1"), nil}, ok(Read("x", "1")), x2}, held: held{"x": "2"}, failed: ids{1}},
		"a timeout and its retry":   {steps: []step{{Write("x", "1"), nil}, x1}, held: held{"x": "1"}},
		"a false refusal":           {steps: []step{{Write("x", "1"), refused{}}}, held: held{"x": "1"}, failed: ids{1}},
		"a delete of nothing":       {steps: []step{{Write("x", ""), nil}}},
		"a delete that timed out":   {steps: []step{x1, {Write("x", ""), nil}}, failed: ids{2}},
	} {
		a, ops := storeOf(c.held).Audit(), inTurn(c.steps...)
		for kind, k := range map[string]struct {
			found []engine.Harm
			want  ids
		}{"lost": {a.Lost(nil, ops), c.lost}, "stale": {a.Stale(nil, ops), c.stale}, "failed": {a.FailedButApplied(nil, ops), c.failed}} {
			if !slices.EqualFunc(k.found, k.want, func(h engine.Harm, op engine.OpID) bool { return h.Op == op }) {
				t.Errorf("%s: %s is %v, want operations %v", name, kind, k.found, k.want)
			}
		}
	}
}

func TestTheModelFollowsFromAccesses(t *testing.T) {
	m := storeOf(nil).Model()
	state := m.Init()
	for i, c := range []struct {
		step
		fits bool
	}{
		{ok(Read("x")), true},
		{step{Write("x", "a"), refused{}}, true},
		{ok(Read("x", "a")), false},
		{step{Write("x", "a"), nil}, true},
		{ok(Read("x")), false},
		{ok(Read("x", "b", "a")), true},
		{step{Read("x"), nil}, true},
	} {
		fits, next := m.Step(state, request{c.accesses}, c.out)
		if fits != c.fits {
			t.Errorf("step %d from %q: got %v, want %v", i+1, state, fits, c.fits)
		}
		state = next
	}
	if part := func(a []engine.Access) string { return m.Partition(request{a}) }; part(Read("x")) != part(Write("x", "a")) || part(Read("x")) == part(Read("y")) {
		t.Error("operations are not partitioned by key")
	}
}
