//go:build !unix

package filelock

import "os"

// TryLock does not keep other processes out on this system.
func TryLock(*os.File) error { return nil }
