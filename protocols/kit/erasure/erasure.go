// Package erasure implements systematic Reed-Solomon erasure coding: k data shards and m parity shards, any k of which reconstruct the data.
// See Reed and Solomon, "Polynomial Codes over Certain Finite Fields" (1960). The API calls a shard a piece.
//
// At each byte position, the data shards are the values at 0 to k−1 of a unique polynomial of degree less than k. A parity shard is its value
// at another point. Any k shards therefore determine the polynomial, and with it all other shards. Arithmetic is in GF(2⁸) modulo
// x⁸+x⁴+x³+x²+1.
package erasure

// PiecesMax is the maximum number of shards: one per element of the field.
const PiecesMax = 256

// Cut encodes text into data shards, padded with zeros, followed by parity shards.
func Cut(text []byte, data, parity int) [][]byte {
	length := (len(text) + data - 1) / data
	pieces := make([][]byte, data+parity)
	for i := range data {
		pieces[i] = make([]byte, length)
		copy(pieces[i], text[min(i*length, len(text)):])
	}
	for i := data; i < len(pieces); i++ {
		pieces[i] = Piece(pieces[:data], data, i)
	}
	return pieces
}

// Piece reconstructs shard number at. Missing shards in pieces are nil. It returns nil if fewer than data shards are present.
func Piece(pieces [][]byte, data, at int) []byte {
	points := make([]byte, 0, data)
	for i, p := range pieces {
		if p != nil && len(points) < data {
			if i == at {
				return p
			}
			points = append(points, byte(i))
		}
	}
	if len(points) < data {
		return nil
	}
	shard := make([]byte, len(pieces[points[0]]))
	for _, i := range points {
		coefficient := lagrangeBasis(points, i, byte(at))
		for b, value := range pieces[i] {
			shard[b] ^= mul(coefficient, value)
		}
	}
	return shard
}

// Join decodes the original size bytes. It returns nil if fewer than data shards are present.
func Join(pieces [][]byte, data, size int) []byte {
	text := make([]byte, 0, size+data)
	for i := range data {
		p := Piece(pieces, data, i)
		if p == nil {
			return nil
		}
		text = append(text, p...)
	}
	return text[:size]
}

// lagrangeBasis evaluates, at the point at, the polynomial that is 1 at the point of and 0 at the other points.
func lagrangeBasis(points []byte, of, at byte) byte {
	numerator, denominator := byte(1), byte(1)
	for _, p := range points {
		if p != of {
			numerator, denominator = mul(numerator, at^p), mul(denominator, of^p)
		}
	}
	return mul(numerator, inverse(denominator))
}

// mul multiplies in GF(2⁸) by shifting and XOR.
func mul(a, b byte) (product byte) {
	for ; b > 0; b >>= 1 {
		if b&1 == 1 {
			product ^= a
		}
		if a < 1<<7 {
			a <<= 1
		} else {
			a = a<<1 ^ 0x1d
		}
	}
	return product
}

// inverse returns a²⁵⁴, the multiplicative inverse of a nonzero a, since a²⁵⁵ = 1.
func inverse(a byte) byte {
	result := byte(1)
	for range 7 {
		a = mul(a, a)
		result = mul(result, a)
	}
	return result
}
