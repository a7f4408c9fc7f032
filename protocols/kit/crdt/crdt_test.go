package crdt

import (
	"reflect"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/version"
)

var n1, n2, n3 = engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)

// mergeable is implemented by every CRDT in this package.
type mergeable[T any] interface{ Merge(T) T }

// inEveryOrder merges up to 6 states in every order, with and without duplicate merges. It checks that all orders converge, and returns
// the merged state.
func inEveryOrder[T mergeable[T]](t *testing.T, states ...T) (all T) {
	t.Helper()
	first, orders := true, 0
	var place func(i int)
	place = func(i int) {
		if i == len(states) {
			orders++
			var once T
			for _, s := range states {
				once = once.Merge(s)
			}
			if first {
				first, all = false, once
			}
			for again := range 1 << len(states) {
				var twice T
				for j, s := range states {
					twice = twice.Merge(s)
					if again>>j&1 == 1 {
						twice = twice.Merge(states[j/2])
					}
				}
				if !reflect.DeepEqual(twice, all) {
					t.Fatalf("merging %+v with duplicates: got %+v, want %+v", states, twice, all)
				}
			}
			return
		}
		for j := i; j < len(states); j++ {
			states[i], states[j] = states[j], states[i]
			place(i + 1)
			states[i], states[j] = states[j], states[i]
		}
	}
	place(0)
	if want := []int{1, 1, 2, 6, 24, 120, 720}[len(states)]; orders != want {
		t.Fatalf("tried %d orders, want %d", orders, want)
	}
	return all
}

func TestCountersAreExactInEveryOrder(t *testing.T) {
	var g1, g2 GCounter
	g1a := g1.Add(n1, 2)
	g1b := g1a.Add(n1, 3)
	g2a := g2.Add(n2, 10)
	g2b := g2a.Merge(g1a).Add(n2, 1)
	g3a := GCounter{}.Add(n3, 100)
	g3b := g3a.Merge(g2b).Add(n3, 0)
	if got := inEveryOrder(t, g1a, g1b, g2a, g2b, g3a, g3b).Value(); got != 116 {
		t.Errorf("got %d, expected 116", got)
	}

	var p PNCounter
	stock := p.Add(n1, 1)
	sold1, sold2 := stock.Add(n1, -1), stock.Add(n2, -1)
	if sold1.Value() != 0 || sold2.Value() != 0 {
		t.Errorf("after each replica sold the last item: got %d and %d, want 0 and 0", sold1.Value(), sold2.Value())
	}
	if got := inEveryOrder(t, stock, sold1, sold2, sold2.Add(n2, 5), p.Add(n3, -2), sold1.Merge(sold2)).Value(); got != 2 {
		t.Errorf("got %d, expected 1−1−1+5−2", got)
	}
}

func dot(node engine.NodeID, n int) version.Dot { return version.Dot{Node: node, N: n} }

func TestLWWRegisterKeepsTheLatestTimestampInEveryOrder(t *testing.T) {
	at := func(stamp engine.Time, name version.Dot, value string) LWWRegister {
		return LWWRegister{stamp, Over(nil, name, value)}
	}
	got := inEveryOrder(t, at(1, dot(n1, 1), "a"), at(5, dot(n2, 1), "b"), at(5, dot(n1, 2), "c"), at(3, dot(n3, 1), "d"), at(5, dot(n2, 2), "e"), at(0, dot(n3, 2), "f"))
	if got.Write.Values[0] != "e" {
		t.Errorf("kept %+v", got)
	}
}

func TestMVRegisterKeepsConcurrentWritesInEveryOrder(t *testing.T) {
	d1 := MVRegister{Over(nil, dot(n1, 1), "D1")}
	d2 := MVRegister{Over(d1, dot(n1, 2), "D2")}
	d3 := MVRegister{Over(d2, dot(n2, 1), "D3")}
	d4 := MVRegister{Over(d2, dot(n3, 1), "D4")}
	if got := inEveryOrder(t, d1, d2, d3, d4).Values(); !reflect.DeepEqual(got, []string{"D3", "D4"}) {
		t.Errorf("got %v", got)
	}
	// Figure 3 of the Dynamo paper.
	d5 := MVRegister{Over(d3.Merge(d4), dot(n1, 3), "D5")}
	got := inEveryOrder(t, d1, d2, d3, d4, d5, d3.Merge(d4))
	if clock := got[0].Seen.String(); len(got) != 1 || got[0].Values[0] != "D5" || clock != "[n1,3][n2,1][n3,1]" {
		t.Errorf("got %+v with the clock %s", got, clock)
	}
	gone := MVRegister{Over(d5, dot(n2, 2))}
	if got := inEveryOrder(t, d5, gone, d4).Values(); got != nil {
		t.Errorf("got %v after the delete, want no values", got)
	}
}

func TestSetsConvergeInEveryOrder(t *testing.T) {
	milk := ORSet{}.Add("milk", dot(n1, 1))
	none := milk.Remove("milk")
	again := milk.Add("milk", dot(n2, 1)) // while n1 removes it
	bread := none.Add("bread", dot(n1, 2))
	if got := inEveryOrder(t, milk, none, bread).Items(); !reflect.DeepEqual(got, []string{"bread"}) {
		t.Errorf("got %v: a removed item is back", got)
	}
	if got := inEveryOrder(t, milk, none, again, bread, again.Merge(bread), ORSet{}.Add("tea", dot(n3, 1))).Items(); !reflect.DeepEqual(got, []string{"bread", "milk", "tea"}) {
		t.Errorf("got %v: an add that no remove observed must survive", got)
	}
	if twice := milk.Add("milk", dot(n1, 2)); len(twice.Tags) != 1 || len(inEveryOrder(t, milk, twice, again, none).Tags) != 2 {
		t.Errorf("got tags %+v, want one tag per node", twice.Tags)
	}

	change := func(stamp engine.Time, name version.Dot, item string, removed bool) LWWSet {
		return LWWSet{{item, stamp, name, removed}}
	}
	got := inEveryOrder(t, change(1, dot(n1, 1), "milk", false), change(3, dot(n1, 2), "milk", true), change(2, dot(n2, 1), "milk", false),
		change(4, dot(n2, 2), "bread", true), change(4, dot(n3, 1), "bread", false), change(1, dot(n3, 2), "tea", false)).Items()
	if !reflect.DeepEqual(got, []string{"bread", "tea"}) {
		t.Errorf("got %v, expected the latest timestamp to win for each item", got)
	}
}
