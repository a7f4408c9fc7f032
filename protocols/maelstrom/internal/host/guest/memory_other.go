//go:build !unix

package guest

// reserve returns nil, so that a guest's memory is in Go's heap.
func reserve(int) []byte { return nil }

func release([]byte) {}
