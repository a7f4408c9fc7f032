//go:build !linux && !darwin

package journal

func free(string) (bytes uint64, known bool) { return 0, false }
