package order

// Numbers sorts whole numbers, as ids of nodes are.
func Numbers[E ~int | ~uint32](s []E) {
	Sort(len(s), func(i, j int) bool { return s[i] < s[j] }, func(i, j int) { s[i], s[j] = s[j], s[i] })
}
