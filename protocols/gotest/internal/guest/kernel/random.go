package kernel

// The seed decides three independent streams of random numbers.
var (
	Schedule Stream // which goroutine runs, and which case of a select
	Program  Stream // math/rand, crypto/rand and the order of maps
	Delays   Stream // what the hooks add
)

// A Stream is a SplitMix64 generator. The runtime can't import math/rand.
type Stream uint64

// Seed starts the streams.
func Seed(seed Stream) {
	Schedule, Program, Delays = Stream(seed.Next()), Stream(seed.Next()), Stream(seed.Next())
}

// Next returns a random number.
//
//go:nosplit
func (s *Stream) Next() uint64 {
	*s += 0x9e3779b97f4a7c15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// Below returns a random number in [0, n).
func (s *Stream) Below(n int64) int64 { return int64(s.Next() % uint64(n)) }
