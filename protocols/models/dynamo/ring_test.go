package dynamo

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
)

func members(n int) (all []Member) {
	for i := range n {
		all = append(all, Member{Node: engine.ID('n', i+1), In: true})
	}
	return all
}

// balance returns the mean load divided by the maximum. A node's load is the fraction of the ring that it replicates.
func balance(r placement, nodes int) float64 {
	load, most := map[engine.NodeID]float64{}, 0.
	for _, a := range r.ranges(3) {
		for _, id := range a.Nodes {
			load[id] += float64(a.UpTo-a.After) / (1 << 32) / (1 << 32)
			most = max(most, load[id])
		}
	}
	return 3 / float64(nodes) / most
}

// Dynamo, §6.2 and Figure 8: with 30 nodes, N = 3 and equal metadata sizes, strategy 3 balances best and strategy 2 worst. Under
// strategy 2 the partitions use most of the metadata, because they must far outnumber the tokens.
func TestPartitioningStrategiesRankAsPublished(t *testing.T) {
	const nodes, metadata = 30, 6000
	of := func(strategy, tokens, partitions int) float64 {
		return balance(place(members(nodes), &Params{Strategy: strategy, Tokens: tokens, Partitions: partitions}), nodes)
	}
	one, two, three := of(1, metadata/nodes, 0), of(2, metadata/nodes/11, metadata*10/11), of(3, 0, metadata)
	t.Logf("mean ÷ maximum load: %.3f, %.3f, %.3f", one, two, three)
	if three <= one || one <= two {
		t.Error("expected strategy 3 to be the best, and 2 the worst")
	}
}

func TestPartitionsStayBalancedWithMinimalMovement(t *testing.T) {
	owned := func(r hashring.Ring) map[engine.NodeID]int {
		all := map[engine.NodeID]int{}
		for _, p := range r {
			all[p.Node]++
		}
		return all
	}
	moved := func(a, b hashring.Ring) (count int) {
		for i := range a {
			if a[i].Node != b[i].Node {
				count++
			}
		}
		return count
	}
	five, six := equalPartitions(members(5), 60), equalPartitions(members(6), 60)
	left := members(6)
	left[2].In = false
	again := equalPartitions(left, 60)
	if got := moved(five, six); got != 10 {
		t.Errorf("the sixth node takes %d of 60 partitions", got)
	}
	if got := moved(six, again); got != 10 {
		t.Errorf("%d partitions move when a node with 10 leaves", got)
	}
	for id, n := range owned(six) {
		if n != 10 {
			t.Errorf("%v has %d partitions of 60", id, n)
		}
	}
	for id, n := range owned(again) {
		if n != 12 || id == engine.ID('n', 3) {
			t.Errorf("n3 has left, and %v has %d partitions of 60", id, n)
		}
	}
}

func TestAKeysPreferenceListMatchesItsRange(t *testing.T) {
	for _, p := range []Params{{Strategy: 1, Tokens: 8}, {Strategy: 2, Tokens: 8, Partitions: 100}, {Strategy: 3, Partitions: 100}} {
		r := place(members(7), &p)
		for i := range 500 {
			at := hashring.Murmur3(string(rune(i)))
			ranges := r.ranges(3)
			in := slices.IndexFunc(ranges, func(a hashring.Range) bool { return a.Has(at) })
			if in < 0 || !slices.Equal(ranges[in].Nodes, r.prefer(at, 3, nil)) {
				t.Fatalf("strategy %d: %x is in range %d, but its preference list is %v", p.Strategy, at, in, r.prefer(at, 3, nil))
			}
		}
	}
}
