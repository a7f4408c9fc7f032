package rpc

// A numbered is a call, job or page. IDs only increase, so appending keeps a list of them sorted.
type numbered interface{ number() int }

// searchByID returns the index at which an ID is, or would be inserted.
func searchByID[T numbered](list []T, number int) (at int, found bool) {
	low, high := 0, len(list)
	for low < high {
		if m := (low + high) / 2; list[m].number() < number {
			low = m + 1
		} else {
			high = m
		}
	}
	return low, low < len(list) && list[low].number() == number
}

// removeAt removes the element at an index.
func removeAt[T any](list []T, at int) []T {
	var none T
	if at == 0 { // the common case: the oldest completes first
		list[0] = none
		return list[1:]
	}
	last := len(list) - 1
	copy(list[at:], list[at+1:])
	list[last] = none
	return list[:last]
}
