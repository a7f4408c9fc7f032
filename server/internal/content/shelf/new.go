package shelf

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"quorumlab/server/lesson"
)

// first is the starter lesson. It is short but complete, so that a teacher has an example of each required block.
//
//go:embed first
var first embed.FS

// Begin writes the starter lesson to dir, which must not exist.
func Begin(dir string) error {
	name := filepath.Base(dir)
	if !lesson.IsFolderName(name) {
		return fmt.Errorf("invalid lesson name %q: it becomes part of the URL, so use only letters, digits, hyphens and underscores", name)
	}
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s already exists; choose another name", dir)
	}
	files, err := fs.Sub(first, "first")
	if err != nil {
		return err
	}
	return os.CopyFS(dir, files)
}
