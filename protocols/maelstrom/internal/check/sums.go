package check

import (
	"math/big"

	"quorumlab/protocols/internal/trace"
)

// sums are the values that a counter can have: the acknowledged additions, plus any subset of those with an unknown
// outcome.
type sums struct {
	acknowledged int64
	low, high    int64
	unknown      int      // how many additions have an unknown outcome
	bits         *big.Int // bit i says whether low+i is possible; nil if all up to high are
}

func delta(add *trace.Op) int64 {
	n, _ := trace.Int(add.In["delta"])
	return n
}

// possibleSums takes time and space in proportion to the sum of the unknown deltas' sizes, which clients keep small.
func possibleSums(adds []*trace.Op) sums {
	s := sums{bits: big.NewInt(1)}
	counts := map[int64]int64{} // of the unknown deltas, by size: leaving out -d is like including d
	for _, add := range adds {
		switch d := delta(add); add.Outcome {
		case trace.OK:
			s.acknowledged += d
		case trace.Info:
			s.unknown++
			s.low += min(d, 0)
			s.high += max(d, 0)
			counts[max(d, -d)]++
		}
	}
	s.low += s.acknowledged
	s.high += s.acknowledged
	for size, count := range counts {
		// Batches of 1, 2, 4, ... and the rest can make up any number of additions up to count.
		for batch := int64(1); count > 0; batch *= 2 {
			taken := min(batch, count)
			s.bits.Or(s.bits, new(big.Int).Lsh(s.bits, uint(size*taken)))
			count -= taken
		}
	}
	return s
}

// allow adds one delta with an unknown outcome. It takes constant time once the sums have no gap, which is soon.
func (s *sums) allow(d int64) {
	size, count := max(d, -d), s.high-s.low+1
	s.unknown++
	s.low += min(d, 0)
	s.high += max(d, 0)
	if s.bits == nil && size <= count {
		return
	}
	if s.bits == nil {
		s.bits = ones(count)
	}
	s.bits.Or(s.bits, new(big.Int).Lsh(s.bits, uint(size)))
	if s.bits.Cmp(ones(count+size)) == 0 {
		s.bits = nil
	}
}

// ones returns the number whose lowest n bits are set.
func ones(n int64) *big.Int {
	one := big.NewInt(1)
	return new(big.Int).Sub(new(big.Int).Lsh(one, uint(n)), one)
}

func (s sums) has(n int64) bool {
	return s.low <= n && n <= s.high && (s.bits == nil || s.bits.Bit(int(n-s.low)) == 1)
}

// total returns the sum of the deltas of some additions.
func total(adds []*trace.Op) (sum int64) {
	for _, add := range adds {
		sum += delta(add)
	}
	return sum
}
