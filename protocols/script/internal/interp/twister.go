package interp

import (
	"crypto/sha512"
	"math"
	"math/big"

	"go.starlark.net/starlark"
)

const (
	twisterWords = 624
	twisterUnits = 300 // seeding takes about 2,000 multiplications
)

// A twister is the Mersenne Twister MT19937. Python guarantees the numbers that a
// seed gives, so no other generator would do.
type twister struct {
	words [twisterWords]uint32
	index int
}

// newTwister seeds a twister as CPython does, and skips some of its outputs.
func (i *Interpreter) newTwister(seed value, skipped int) *twister {
	i.charge(twisterUnits + skipped/16)
	key := i.seedWords(seed)
	t := &twister{index: twisterWords}
	w := &t.words
	w[0] = 19650218
	for n := 1; n < twisterWords; n++ {
		w[n] = 1812433253*(w[n-1]^w[n-1]>>30) + uint32(n)
	}
	n := 1
	stir := func(factor, addend uint32) {
		w[n] = (w[n] ^ (w[n-1]^w[n-1]>>30)*factor) + addend
		if n++; n == twisterWords {
			w[0], n = w[n-1], 1
		}
	}
	for k := range max(twisterWords, len(key)) {
		stir(1664525, key[k%len(key)]+uint32(k%len(key)))
	}
	for range twisterWords - 1 {
		stir(1566083941, -uint32(n))
	}
	w[0] = 1 << 31
	for range skipped {
		t.next()
	}
	return t
}

// seedWords returns the key that CPython derives from an int, a float or a string.
func (i *Interpreter) seedWords(seed value) []uint32 {
	var bytes []byte // most significant first
	switch seed := seed.(type) {
	case starlark.String:
		digest := sha512.Sum512([]byte(i.scanned(seed)))
		bytes = new(big.Int).SetBytes(append([]byte(seed), digest[:]...)).Bytes()
	case starlark.Float: // its hash, as an unsigned number
		fraction, exponent := math.Frexp(math.Abs(float64(seed)))
		z := big.NewInt(int64(fraction * (1 << 53)))
		h := z.Mod(z.Lsh(z, uint(((exponent-53)%61+61)%61)), big.NewInt(hashModulus)).Int64()
		if seed < 0 {
			h = min(-h, -2)
		}
		bytes = z.SetUint64(uint64(h)).Bytes()
	default:
		bytes = i.integer(seed).BigInt().Bytes()
	}
	key := make([]uint32, max(1, (len(bytes)+3)/4))
	for n := range bytes {
		key[n/4] |= uint32(bytes[len(bytes)-1-n]) << (n % 4 * 8)
	}
	return key
}

func (t *twister) next() uint32 {
	w := &t.words
	if t.index == twisterWords {
		for n := range twisterWords {
			y := w[n]&(1<<31) | w[(n+1)%twisterWords]&(1<<31-1)
			w[n] = w[(n+397)%twisterWords] ^ y>>1 ^ y&1*0x9908b0df
		}
		t.index = 0
	}
	y := w[t.index]
	t.index++
	y ^= y >> 11
	y ^= y << 7 & 0x9d2c5680
	y ^= y << 15 & 0xefc60000
	return y ^ y>>18
}
