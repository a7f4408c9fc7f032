package history

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestSequentialConsistencyIgnoresRealTimeOrderAcrossClients(t *testing.T) {
	// One client reads a value, and a later read by another client misses it.
	again := []Op{
		op(1, write{"x", "A"}, true, 0, 10), op(2, read{"x"}, "A", 1, 3),
		op(3, write{"x", "B"}, true, 2, 12), op(2, read{"x"}, "B", 4, 6),
		op(4, read{"x"}, "A", 7, 9),
	}
	old := []Op{op(1, write{"x", "A"}, true, 0, 1), op(2, read{"x"}, "", 2, 3)}
	for _, ops := range [][]Op{again, old} {
		if v := Check(registers, ops); v != Not {
			t.Errorf("%v is %s", ops, v)
		}
		if so, why := Sequential(registers, ops); !so || why != "" {
			t.Errorf("%v: sequential %v, %s", ops, so, why)
		}
	}
}

func TestSequentialConsistencyRespectsProgramOrder(t *testing.T) {
	for name, ops := range map[string][]Op{
		"a client's own write is gone": {op(1, write{"x", "A"}, true, 0, 1), op(1, read{"x"}, "", 2, 3)},
		"a client's reads go back in time": {op(1, write{"x", "A"}, true, 0, 1), op(1, write{"x", "B"}, true, 2, 3),
			op(2, read{"x"}, "B", 4, 5), op(2, read{"x"}, "A", 6, 7)},
		"each register is consistent, but not both together": {op(1, write{"x", "A"}, true, 0, 1), op(1, read{"y"}, "", 2, 3),
			op(2, write{"y", "A"}, true, 0, 1), op(2, read{"x"}, "", 2, 3)},
		"a value that was never written": {op(1, read{"x"}, "A", 0, 1)},
	} {
		if so, why := Sequential(registers, ops); so || why != "" {
			t.Errorf("%s: sequential %v, %s", name, so, why)
		}
	}
	open := []Op{op(1, write{"x", "A"}, nil, 0, Never), op(1, read{"x"}, "", 2, 3), op(1, read{"x"}, "A", 4, 5)}
	if so, _ := Sequential(registers, open); !so {
		t.Error("a write with no response must be allowed to take effect after its client's next operation")
	}
}

func TestSequentialCheckGivesUpOnTooManyOperations(t *testing.T) {
	var many, hard []Op
	for i := range sequentialMost + 1 {
		many = append(many, op(i+1, write{"x", "A"}, true, 0, 1))
		hard = append(hard, op(i+1, write{"x", string(rune('a' + i))}, true, 0, 1))
	}
	if so, why := Sequential(registers, many); so || why != "not checked: the history has 13 operations, and the checker's limit is 12" {
		t.Errorf("got %v, %q", so, why)
	}
	if so, why := Sequential(registers, many[1:]); !so || why != "" {
		t.Errorf("one fewer: got %v, %q", so, why)
	}
	hard = append(hard[:sequentialMost-1], op(20, read{"x"}, "no such", 0, 1))
	if so, why := Sequential(lists, hard); so || why != "not checked: too many possible orderings" {
		t.Errorf("with a state for each order: got %v, %q", so, why)
	}
}

// anyOrder tries all permutations.
func anyOrder(ops []Op, placed []int) bool {
	if len(placed) == len(ops) {
		state := map[string]any{}
		for _, i := range placed {
			k := key(ops[i].In)
			if state[k] == nil {
				state[k] = registers.Init()
			}
			ok, next := registers.Step(state[k], ops[i].In, ops[i].Out)
			if !ok {
				return false
			}
			state[k] = next
		}
		return true
	}
next:
	for i := range ops {
		for _, p := range placed {
			if p == i || ops[p].Client == ops[i].Client && p > i {
				continue next
			}
		}
		if anyOrder(ops, append(placed[:len(placed):len(placed)], i)) {
			return true
		}
	}
	return false
}

func TestSequentialCheckAgreesWithBruteForce(t *testing.T) {
	both := map[bool]int{}
	rapid.Check(t, func(t *rapid.T) {
		var ops []Op
		for i := range rapid.IntRange(1, 6).Draw(t, "operations") {
			k, v := rapid.SampledFrom([]string{"x", "y"}).Draw(t, "key"), rapid.SampledFrom([]string{"", "A", "B"}).Draw(t, "value")
			client, at := rapid.IntRange(1, 3).Draw(t, "client"), int64(2*i)
			if rapid.Bool().Draw(t, "writes") {
				ops = append(ops, op(client, write{k, "A" + strings.TrimPrefix(v, "A")}, true, at, at+1))
			} else {
				ops = append(ops, op(client, read{k}, v, at, at+1))
			}
		}
		want := anyOrder(ops, nil)
		both[want]++
		if got, why := Sequential(registers, ops); got != want || why != "" {
			t.Fatalf("%v: got %v %s, expected %v", ops, got, why, want)
		}
		if Check(registers, ops) == Linearizable && !want {
			t.Fatalf("%v is linearizable but not sequentially consistent", ops)
		}
	})
	if both[true] < 5 || both[false] < 5 {
		t.Errorf("too few histories with one of the verdicts: %v", both)
	}
}
