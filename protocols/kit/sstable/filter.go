package sstable

import "quorumlab/protocols/kit/hashring"

// Filters configures Bloom filters. The zero value disables them.
type Filters struct {
	Bits   int // per key
	Hashes int
}

// A Filter is a Bloom filter: it can have false positives, but no false negatives. The zero value matches everything.
type Filter struct {
	Size   uint64 // in bits
	Hashes int
	Set    []uint64
}

// Of builds a filter over the row and column of each cell.
func (f Filters) Of(cells []Cell) Filter {
	if f.Bits == 0 || f.Hashes == 0 || len(cells) == 0 {
		return Filter{}
	}
	size := f.Bits * len(cells)
	filter := Filter{Size: uint64(size), Hashes: f.Hashes, Set: make([]uint64, (size+63)/64)}
	for _, c := range cells {
		at, step := hashes(c.Row, c.Column)
		for range f.Hashes {
			bit := at % filter.Size
			filter.Set[bit/64] |= 1 << (bit % 64)
			at += step
		}
	}
	return filter
}

// May reports whether the filter may contain the given row and column.
func (f *Filter) May(row, column string) bool {
	at, step := hashes(row, column)
	for range f.Hashes {
		if bit := at % f.Size; f.Set[bit/64]&(1<<(bit%64)) == 0 {
			return false
		}
		at += step
	}
	return true
}

// hashes returns the two base hashes for double hashing: Kirsch and Mitzenmacher, "Less Hashing, Same Performance" (ESA 2006).
func hashes(row, column string) (first, step uint64) {
	h := hashring.Murmur3(row + "\x00" + column)
	return h >> 32, h&(1<<32-1) | 1
}
