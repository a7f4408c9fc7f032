package pick

import "encoding/binary"

// Partition returns which of n partitions Kafka's producer chooses for a key.
func Partition(key string, n int) int { return int(Murmur2(key)&0x7fffffff) % n }

// Murmur2 is the Kafka producer's hash: Appleby's MurmurHash2 with Kafka's seed. The result is signed, as in Java.
func Murmur2(key string) int32 {
	const m, seed = 0x5bd1e995, 0x9747b28c
	rest := []byte(key)
	h := uint32(seed ^ len(rest))
	for ; len(rest) >= 4; rest = rest[4:] {
		k := binary.LittleEndian.Uint32(rest) * m
		h = h*m ^ (k^k>>24)*m
	}
	if len(rest) > 0 {
		var last [4]byte
		copy(last[:], rest)
		h = (h ^ binary.LittleEndian.Uint32(last[:])) * m
	}
	h = (h ^ h>>13) * m
	return int32(h ^ h>>15)
}
