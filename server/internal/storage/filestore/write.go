package filestore

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
)

// replaceFile writes a file so that a crash or a power cut leaves either the old one or the new one.
func replaceFile(name string, data []byte) error {
	temporary := filepath.Join(filepath.Dir(name), ".replacement")
	f, err := os.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		os.Remove(temporary)
		return err
	}
	if err := os.Rename(temporary, name); err != nil {
		return err
	}
	return syncDir(filepath.Dir(name))
}

func syncDir(name string) error {
	if runtime.GOOS == "windows" { // it can't sync a directory
		return nil
	}
	dir, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}
