package keyed

import "testing"

func TestEachKeyHoldsItsLastWrite(t *testing.T) {
	type response struct{ value string }
	m := Model(func(in any) Op { return in.(Op) }, func(out any) (string, bool) {
		a, ok := out.(response)
		return a.value, ok
	})
	state := m.Init()
	for _, c := range []struct {
		in  Op
		out any
		ok  bool
	}{
		{Op{Key: "x"}, response{""}, true},
		{Op{Key: "x"}, response{"a"}, false},
		{Op{Key: "x", Writes: true, Value: "a"}, nil, true},
		{Op{Key: "x"}, response{""}, false},
		{Op{Key: "x"}, response{"a"}, true},
		{Op{Key: "x"}, nil, true}, // still pending
	} {
		ok, next := m.Step(state, c.in, c.out)
		if ok != c.ok {
			t.Errorf("%+v → %v from %q: got %v, want %v", c.in, c.out, state, ok, c.ok)
		}
		if ok {
			state = next
		}
	}
	if m.Partition(Op{Key: "x"}) == m.Partition(Op{Key: "y"}) {
		t.Error("two keys share a partition of the history")
	}
}
