package hashring

// FNV1a is the 64-bit FNV-1a hash. Strings that differ only at the end get nearby values, which is fine for a hash table but poor for a
// ring.
func FNV1a(text string) uint64 {
	h := uint64(14695981039346656037)
	for i := range len(text) {
		h = (h ^ uint64(text[i])) * 1099511628211
	}
	return h
}
