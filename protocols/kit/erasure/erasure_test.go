package erasure

import (
	"bytes"
	"math/bits"
	"testing"

	"pgregory.net/rapid"
)

func TestAnySixOfNineShardsReconstructTheData(t *testing.T) {
	text := []byte("a cat sits on the mat, and nobody minds")
	all, choices := Cut(text, 6, 3), 0
	for set := range 1 << len(all) {
		some := make([][]byte, len(all))
		for i := range all {
			if set&(1<<i) != 0 {
				some[i] = all[i]
			}
		}
		switch n := bits.OnesCount(uint(set)); {
		case n < 6:
			if got := Join(some, 6, len(text)); got != nil {
				t.Fatalf("only %d shards reconstructed %q", n, got)
			}
			continue
		case n == 6:
			choices++
		}
		if got := Join(some, 6, len(text)); !bytes.Equal(got, text) {
			t.Fatalf("shards %09b reconstructed %q", set, got)
		}
		for i := range all {
			if got := Piece(some, 6, i); !bytes.Equal(got, all[i]) {
				t.Fatalf("from shards %09b, shard %d is %v, expected %v", set, i, got, all[i])
			}
		}
	}
	if choices != 84 {
		t.Errorf("tried %d subsets of 6 shards, expected 84", choices)
	}
}

// The numbers come from TestOneEncode in github.com/klauspost/reedsolomon.
func TestParityShardsMatchOtherLibraries(t *testing.T) {
	data := [][]byte{{0, 1}, {4, 5}, {2, 3}, {6, 7}, {8, 9}}
	for i, want := range [][]byte{{12, 13}, {10, 11}, {14, 15}, {90, 91}, {94, 95}} {
		if got := Piece(data, 5, 5+i); !bytes.Equal(got, want) {
			t.Errorf("shard %d is %v, expected %v", 5+i, got, want)
		}
	}
}

func TestAnyDataSurvivesLosingAsManyShardsAsItHasParity(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.SliceOfN(rapid.Byte(), 0, 50).Draw(t, "text")
		data, parity := rapid.IntRange(1, 12).Draw(t, "data"), rapid.IntRange(0, 12).Draw(t, "parity")
		pieces := Cut(text, data, parity)
		for _, i := range rapid.Permutation(indexes(len(pieces))).Draw(t, "lost")[:parity] {
			pieces[i] = nil
		}
		if got := Join(pieces, data, len(text)); !bytes.Equal(got, text) {
			t.Fatalf("%v was reconstructed as %v", text, got)
		}
	})
}

func indexes(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}
