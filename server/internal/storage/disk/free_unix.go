//go:build linux || darwin

package disk

import "syscall"

// Free is how many bytes the disk of a folder has left for us, if that can be told.
func Free(dir string) (bytes uint64, known bool) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(dir, &s); err != nil {
		return 0, false
	}
	return s.Bavail * uint64(s.Bsize), true
}
