package hashring

import (
	"math"
	"slices"
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
)

func itoa(n int) string { return strconv.Itoa(n) }

func nodes(n int) []engine.NodeID {
	ids := make([]engine.NodeID, n)
	for i := range ids {
		ids[i] = engine.ID('n', i+1)
	}
	return ids
}

// seededHash returns a different hash function for each n, so that tests can sample many rings.
func seededHash(n int) Hash {
	return func(text string) uint64 { return Murmur3(itoa(n) + "/" + text) }
}

func near(t *testing.T, what string, got, want, tolerance float64) {
	t.Helper()
	t.Logf("%s: %.4g, expected %.4g", what, got, want)
	if math.Abs(got-want) > want*tolerance {
		t.Errorf("%s: %.4g is more than %.0f%% away from %.4g", what, got, tolerance*100, want)
	}
}

// The standard deviations for 100 nodes are from Lamping and Veach, Figure 2. Those for 10 nodes follow the same formula, √((n−1) ÷ (nv+1)).
func TestMoreVirtualNodesSpreadKeysMoreEvenly(t *testing.T) {
	for _, c := range []struct {
		nodes, vnodes, rings int
		deviation            float64
	}{
		{100, 1, 100, .9979060}, {100, 10, 30, .3151810}, {100, 100, 10, .0996996}, {100, 1000, 1, .0315723},
		{10, 1, 1000, .905}, {10, 10, 300, .2985}, {10, 100, 100, .0948}, {10, 1000, 30, .0300},
	} {
		squares := 0.0
		for i := range c.rings {
			r := Of(nodes(c.nodes), c.vnodes, seededHash(i))
			for _, n := range nodes(c.nodes) {
				off := float64(r.Share(n))*float64(c.nodes)/1_000_000 - 1
				squares += off * off
			}
		}
		near(t, itoa(c.nodes)+" nodes with "+itoa(c.vnodes)+" virtual nodes: deviation ÷ mean", math.Sqrt(squares/float64(c.nodes*c.rings)), c.deviation, .05)
	}
}

func TestAnEleventhNodeTakesAnEleventhOfTheKeysAndModuloMovesNearlyAll(t *testing.T) {
	const keys = 20000
	ten, eleven := Of(nodes(10), 1000, Murmur3), Of(nodes(11), 1000, Murmur3)
	var ring, modulo, jump int
	for i := range keys {
		at := Murmur3("key " + itoa(i))
		if was, is := ten.Owner(at), eleven.Owner(at); was != is {
			ring++
			if is != engine.ID('n', 11) {
				t.Fatalf("a key moved from %v to %v", was, is)
			}
		}
		if at%10 != at%11 {
			modulo++
		}
		if was, is := Jump(at, 10), Jump(at, 11); was != is {
			jump++
			if is != 10 {
				t.Fatalf("a key jumped from %d to %d", was, is)
			}
		}
	}
	near(t, "moved on the ring", float64(ring)/keys, 1./11, .05)
	near(t, "moved by jump hash", float64(jump)/keys, 1./11, .05)
	near(t, "moved by modulo", float64(modulo)/keys, 10./11, .01)
}

func TestAPreferenceListSkipsExcludedNodesAndHasNoDuplicates(t *testing.T) {
	r := Of(nodes(5), 4, MD5)
	for i := range 200 {
		at := MD5(itoa(i))
		all := r.Prefer(at, 5, nil)
		if sorted := slices.Sorted(slices.Values(all)); !slices.Equal(sorted, nodes(5)) {
			t.Fatalf("expected each node once, got %v", all)
		}
		if all[0] != r.Owner(at) {
			t.Fatalf("the owner is %v, but the preference list starts with %v", r.Owner(at), all[0])
		}
		without := r.Prefer(at, 3, func(n engine.NodeID) bool { return n == all[1] })
		if want := []engine.NodeID{all[0], all[2], all[3]}; !slices.Equal(without, want) {
			t.Fatalf("without %v: got %v, want %v", all[1], without, want)
		}
	}
}

func TestEachTokenIsInExactlyOneRangeWithTheRightReplicas(t *testing.T) {
	r := Of(nodes(4), 3, MD5)
	ranges := r.Ranges(3)
	points := []uint64{0, math.MaxUint64}
	for _, p := range r {
		points = append(points, p.At, p.At+1)
	}
	for _, at := range points {
		found := 0
		for _, a := range ranges {
			if a.Has(at) {
				found++
				if want := r.Prefer(at, 3, nil); !slices.Equal(a.Nodes, want) {
					t.Errorf("%x: got %v, want %v", at, a.Nodes, want)
				}
			}
		}
		if found != 1 {
			t.Errorf("%x lies in %d ranges", at, found)
		}
	}
}

func TestARingOfOneNodeOrNone(t *testing.T) {
	one := Of(nodes(1), 1, FNV1a)
	if one.Owner(7) != engine.ID('n', 1) || one.Share(engine.ID('n', 1)) != 1_000_000 || !one.Ranges(2)[0].Has(one[0].At+1) {
		t.Errorf("a single node does not own the whole ring: %+v", one)
	}
	var none Ring
	if none.Owner(7) != 0 || none.Prefer(7, 3, nil) != nil || none.Share(engine.ID('n', 1)) != 0 {
		t.Error("an empty ring has an owner")
	}
}

// The mean number of nodes that a key skips is 1.43, but it varies by about 0.5 between rings.
func TestBoundedLoadsKeepEveryNodeWithin25PercentAboveAverage(t *testing.T) {
	const shards, keys, rings = 100, 10000, 100
	skipped := 0
	for i := range rings {
		hash := seededHash(i)
		r, load := Of(nodes(shards), 1, hash), map[engine.NodeID]int{}
		for k := range keys {
			capacity := Room(k+1, shards, 250_000)
			n, over := r.Place(hash("key "+itoa(k)), func(n engine.NodeID) bool { return load[n] >= capacity })
			if n == 0 {
				t.Fatalf("no node has room for key %d", k)
			}
			load[n]++
			skipped += over
		}
		for n, has := range load {
			if has > keys/shards*5/4 {
				t.Fatalf("%v has %d keys", n, has)
			}
		}
	}
	near(t, "nodes skipped per key", float64(skipped)/keys/rings, 1.43, .05)
}
