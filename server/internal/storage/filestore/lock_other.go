//go:build !unix

package filestore

import "os"

// TryLock does not keep other processes out on this system.
func TryLock(*os.File) error { return nil }
