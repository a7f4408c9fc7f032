//go:build unix

package guest

import "syscall"

// reserve maps zeroed memory, which takes no space until it is touched. It returns nil if the system refuses.
func reserve(size int) []byte {
	const flags = syscall.MAP_PRIVATE | syscall.MAP_ANON
	mapping, err := syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, flags)
	if err != nil {
		return nil
	}
	return mapping
}

func release(mapping []byte) {
	if err := syscall.Munmap(mapping); err != nil {
		panic("guest: releasing a guest's memory: " + err.Error())
	}
}
