//go:build unix

package filelock

import (
	"os"
	"syscall"
)

// TryLock keeps other processes from locking a file until it is closed, or this process ends.
func TryLock(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }
