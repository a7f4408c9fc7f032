package hashring

// Jump returns a key's bucket in [0, n) by jump consistent hashing. When n grows by 1, a key either stays or moves to the new bucket. The
// paper uses floating-point division; this version uses exact integers. They differ only where the exact quotient is an integer and the
// floating-point one falls just below it, which affects a few of the 2³¹ possible random values.
func Jump(key uint64, n int) int {
	bucket, next := uint64(0), uint64(0)
	for next < uint64(n) {
		bucket = next
		key = key*2862933555777941757 + 1
		next = (bucket + 1) << 31 / (key>>33 + 1)
	}
	return int(bucket)
}
