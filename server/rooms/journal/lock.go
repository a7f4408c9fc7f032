package journal

import (
	"fmt"
	"os"
	"path/filepath"

	"quorumlab/server/internal/storage/filelock"
)

const lockFile = "lock"

// lock keeps other processes out of a directory until this one ends or closes the file.
func lock(dir string) (*os.File, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := filelock.TryLock(f); err != nil {
		f.Close()
		return nil, fmt.Errorf("%s is locked by another process; stop it or use a different directory (%w)", dir, err)
	}
	return f, nil
}
