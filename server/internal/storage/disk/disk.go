// Package disk measures free space, and makes changes to a directory durable.
package disk

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
)

// Reserve is the free space, in bytes, that only hand-ins, grades and repairs may use.
const Reserve = 256 << 20

// Fits reports whether the disk of a directory takes that many more bytes. It does if its free space is not known.
func Fits(dir string, bytes int64) bool {
	free, known := Free(dir)
	return !known || free >= uint64(bytes)
}

// Rename gives a complete file its name. After a power failure, that name has either all of the file or what it had before.
func Rename(from, to string) error {
	if err := sync(from, os.O_RDWR); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil || runtime.GOOS == "windows" { // which can't sync a directory
		return err
	}
	return sync(filepath.Dir(to), os.O_RDONLY)
}

func sync(path string, flag int) error {
	f, err := os.OpenFile(path, flag, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
