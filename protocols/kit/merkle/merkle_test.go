package merkle

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"quorumlab/protocols/kit/hashring"
)

// randomRange returns an eighth of the ring, about half of it, all of it, or a few points. The range may wrap around.
func randomRange(r *rand.Rand) hashring.Range {
	after := r.Uint64()
	width := []uint64{1 << 61, 0, 1, 2, 5, 1 << 63, 1<<63 + 5}[r.IntN(7)]
	return hashring.Range{After: after, UpTo: after + width}
}

// randomPoint returns a random point in the range.
func randomPoint(r *rand.Rand, a hashring.Range) uint64 {
	if a.After == a.UpTo {
		return r.Uint64()
	}
	return a.After + 1 + r.Uint64N(a.UpTo-a.After)
}

func TestDifferCoversEveryChangedKeyWithNoExtraRanges(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for run := range 2000 {
		over, levels := randomRange(r), r.IntN(7)
		a, b := New(over, levels), New(over, levels)
		for range r.IntN(50) {
			at, hash := randomPoint(r, over), r.Uint64()
			a.Add(at, hash)
			b.Add(at, hash)
		}
		var changed []uint64
		for range r.IntN(4) {
			at := randomPoint(r, over)
			changed = append(changed, at)
			b.Add(at, r.Uint64())
		}
		ranges := Differ(a, b)
		if !reflect.DeepEqual(ranges, Differ(b, a)) {
			t.Fatalf("run %d: %v from one side, %v from the other", run, ranges, Differ(b, a))
		}
		for _, at := range changed {
			if !slices.ContainsFunc(ranges, func(x hashring.Range) bool { return x.Has(at) }) {
				t.Fatalf("run %d: %x was changed, and is in none of %v", run, at, ranges)
			}
		}
		leaves := 0
		for i := len(a.Hashes) / 2; i < len(a.Hashes); i++ {
			if part := a.rangeOf(i); slices.ContainsFunc(changed, func(at uint64) bool { return part.Has(at) }) {
				leaves++
			}
		}
		if len(ranges) > leaves || len(ranges) > len(changed) {
			t.Fatalf("run %d: %d keys in %d leaves were changed, and %d ranges differ", run, len(changed), leaves, len(ranges))
		}
	}
}

func TestAddIsCommutativeAndItsOwnInverse(t *testing.T) {
	over := hashring.Range{After: 10, UpTo: 5}
	a, b := New(over, 4), New(over, 4)
	for i := range 100 {
		a.Add(hashring.MD5(strconv.Itoa(i)), uint64(i))
		b.Add(hashring.MD5(strconv.Itoa(99-i)), uint64(99-i))
	}
	b.Add(7, 1) // outside
	if !reflect.DeepEqual(a, b) {
		t.Error("the tree depends on the insertion order or on a key outside its range")
	}
	for i := range 100 {
		a.Add(hashring.MD5(strconv.Itoa(i)), uint64(i))
	}
	if !reflect.DeepEqual(a, New(over, 4)) {
		t.Errorf("removing every key left %v", a.Hashes)
	}
}

func TestOneDifferingKeyIsFoundWithTwoHashesPerLevel(t *testing.T) {
	over, sent := hashring.Range{}, 1
	a, b := New(over, 10), New(over, 10)
	for i := range 5000 {
		at := hashring.MD5(strconv.Itoa(i))
		a.Add(at, hashring.Murmur3(strconv.Itoa(i)))
		if i != 4321 {
			b.Add(at, hashring.Murmur3(strconv.Itoa(i)))
		}
	}
	for hashes := a.Top(); len(hashes) > 0; a, b = b, a {
		var leaves []hashring.Range
		if hashes, leaves = b.Below(hashes); len(leaves) > 0 {
			if len(leaves) != 1 || !leaves[0].Has(hashring.MD5("4321")) || leaves[0].UpTo-leaves[0].After != 1<<54 {
				t.Errorf("expected the 1/1,024 of the ring that contains the key, got %v", leaves)
			}
		}
		sent += len(hashes)
	}
	if sent != 21 {
		t.Errorf("%d hashes were sent", sent)
	}
}
