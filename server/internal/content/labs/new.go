package labs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"quorumlab/lessons"
)

// example is the built-in lab that a teacher's new lab starts from.
const example = "at-most-once-rpc"

// Create copies a small built-in lab, with its solutions, to dir, which must not exist.
func Create(dir string) error {
	if err := CheckID(filepath.Base(dir)); err != nil {
		return err
	}
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s already exists; choose another name", dir)
	}
	files, err := fs.Sub(lessons.Files, Folder+"/"+example)
	if err != nil {
		return err
	}
	if err := os.CopyFS(dir, files); err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(filepath.Join(dir, solutions)), os.Mkdir(filepath.Join(dir, solutions), 0o777)); err != nil {
		return err
	}
	all, err := lessons.Solutions(example)
	for _, s := range all { // as whole programs, so that `quorumlab grade` can try the checks on them
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, solutions, s.Name+".py"), []byte(s.Code), 0o666))
	}
	return err
}
