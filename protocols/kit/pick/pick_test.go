package pick

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

func seededOut(seed uint64) *engine.Out {
	out := engine.NewOut(nil, false)
	out.Begin(engine.Stream(seed, 0, 0, 0), nil)
	return out
}

func TestRoundRobinPicksServersInTurn(t *testing.T) {
	var r RoundRobin
	got := ""
	for _, n := range []int{3, 3, 3, 3, 2, 2, 5} { // servers come and go
		got += string(rune('a' + r.Next(n)))
	}
	if got != "abcabab" {
		t.Errorf("got %s", got)
	}
}

// The expected order comes from the description of nginx's change.
func TestWeightsAreSmooth(t *testing.T) {
	for want, weights := range map[string][]int{"aabacaaaabacaa": {5, 1, 1}, "abcabc": {1, 1, 1}, "aaa": {1, 0}} {
		var w Weighted
		got := ""
		for range want {
			got += string(rune('a' + w.Next(weights)))
		}
		if got != want {
			t.Errorf("%v: got %s, expected %s", weights, got, want)
		}
	}
}

func TestAServerWithZeroWeightIsSkippedAndKeepsItsTurn(t *testing.T) {
	var w Weighted
	got := ""
	for _, weights := range [][]int{{1, 1, 1}, {1, 0, 1}, {1, 0, 1}, {1, 1, 1}} {
		got += string(rune('a' + w.Next(weights)))
	}
	if got != "accb" {
		t.Errorf("got %s, expected accb", got)
	}
}

func TestLeastOfAllBreaksTiesAtRandom(t *testing.T) {
	out, picked := seededOut(1), map[int]int{}
	for range 1000 {
		picked[LeastOfAll([]int{3, 1, 2, 1}, out)]++
	}
	if len(picked) != 2 || picked[1] < 400 || picked[3] < 400 {
		t.Errorf("expected the second and the fourth, equally often, got %v", picked)
	}
}

// With n balls in n bins, the maximum load is about ln n ÷ ln ln n with one choice, and about ln ln n ÷ ln d with d choices.
func TestASecondChoiceReducesTheMaximumLoad(t *testing.T) {
	const n = 1_000_000
	for choices, want := range map[int][2]int{1: {8, 11}, 2: {4, 4}, 3: {3, 3}} {
		loads, out := make([]int, n), seededOut(1)
		for range n {
			loads[Least(loads, choices, out)]++
		}
		if most := slices.Max(loads); most < want[0] || most > want[1] {
			t.Errorf("%d choices: the maximum load is %d, expected %v", choices, most, want)
		}
	}
}

func TestKeysMapToTheSamePartitionsAsInKafka(t *testing.T) {
	for _, c := range []struct {
		key       string
		hash      int32
		partition int
	}{{"21", -973932308, 0}, {"foobar", -790332482, 6}, {"abc", 479470107, 3}} {
		if hash, p := Murmur2(c.key), Partition(c.key, 12); hash != c.hash || p != c.partition {
			t.Errorf("%q: got %d in partition %d, expected %d in %d", c.key, hash, p, c.hash, c.partition)
		}
	}
}
