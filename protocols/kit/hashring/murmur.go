package hashring

import (
	"encoding/binary"
	"math/bits"
)

// Murmur3 returns the first half of Appleby's 128-bit MurmurHash3, with seed 0. As a signed integer, it is Cassandra's token for an ASCII
// key.
func Murmur3(text string) uint64 {
	const c1, c2 = 0x87c37b91114253d5, 0x4cf5ad432745937f
	var h1, h2 uint64
	var block [16]byte
	one := func(k uint64) uint64 { return bits.RotateLeft64(k*c1, 31) * c2 }
	two := func(k uint64) uint64 { return bits.RotateLeft64(k*c2, 33) * c1 }
	rest := text
	for ; len(rest) >= len(block); rest = rest[len(block):] {
		copy(block[:], rest)
		h1 ^= one(binary.LittleEndian.Uint64(block[:8]))
		h1 = (bits.RotateLeft64(h1, 27)+h2)*5 + 0x52dce729
		h2 ^= two(binary.LittleEndian.Uint64(block[8:]))
		h2 = (bits.RotateLeft64(h2, 31)+h1)*5 + 0x38495ab5
	}
	clear(block[:])
	copy(block[:], rest)
	h2 ^= two(binary.LittleEndian.Uint64(block[8:]))
	h1 ^= one(binary.LittleEndian.Uint64(block[:8]))
	h1 ^= uint64(len(text))
	h2 ^= uint64(len(text))
	h1 += h2
	h2 += h1
	return mix(h1) + mix(h2)
}

// mix is the finalizer, which makes every input bit affect every output bit.
func mix(k uint64) uint64 {
	k = (k ^ k>>33) * 0xff51afd7ed558ccd
	k = (k ^ k>>33) * 0xc4ceb9fe1a85ec53
	return k ^ k>>33
}
