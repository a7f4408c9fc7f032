package grading

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// manifestFile marks an output folder. Each line has the SHA-256 and the name of a file that grading wrote.
const manifestFile = ".quorumlab-grades"

// An Output is a folder for results. It replaces the files of an earlier grading, and never touches any others.
type Output struct {
	dir     string
	earlier map[string]bool // files that an earlier grading wrote, and that are unchanged
}

// OpenOutput checks that results can go to dir, which must be new, empty, or an earlier output whose table has not been edited. It
// changes nothing.
func OpenOutput(dir string) (*Output, error) {
	o := &Output{dir, map[string]bool{}}
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(entries) == 0 {
		return o, nil
	} else if err != nil {
		return nil, err
	}
	manifest, err := os.ReadFile(filepath.Join(dir, manifestFile))
	if err != nil {
		return nil, fmt.Errorf("%s is not empty, and is not the output of an earlier grading; choose another folder with --out", dir)
	}
	for _, e := range entries {
		if !e.Type().IsRegular() || !strings.Contains(string(manifest), "  "+e.Name()+"\n") {
			continue
		}
		if data, err := os.ReadFile(filepath.Join(dir, e.Name())); err == nil && strings.Contains(string(manifest), manifestLine(File{e.Name(), string(data)})) {
			o.earlier[e.Name()] = true
		}
	}
	if !o.Free(TableFile) {
		return nil, fmt.Errorf("%s has been edited since it was written; move it, or choose another folder with --out", filepath.Join(dir, TableFile))
	}
	return o, nil
}

func manifestLine(f File) string {
	return fmt.Sprintf("%x  %s\n", sha256.Sum256([]byte(f.Text)), f.Name)
}

// Free reports whether Write can use a file name.
func (o *Output) Free(name string) bool {
	_, err := os.Lstat(filepath.Join(o.dir, name))
	return o.earlier[name] || err != nil
}

// Create creates the folder, so that one that isn't writable fails before the grading and not after it.
func (o *Output) Create() error {
	if err := os.MkdirAll(o.dir, 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(filepath.Join(o.dir, manifestFile), os.O_WRONLY|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	return f.Close()
}

// Write replaces the earlier grading's files with these.
func (o *Output) Write(files []File) error {
	for name := range o.earlier {
		if err := os.Remove(filepath.Join(o.dir, name)); err != nil {
			return err
		}
	}
	var manifest strings.Builder
	for _, f := range files {
		manifest.WriteString(manifestLine(f))
	}
	if err := os.WriteFile(filepath.Join(o.dir, manifestFile), []byte(manifest.String()), 0o644); err != nil {
		return err
	}
	for _, f := range files {
		w, err := os.OpenFile(filepath.Join(o.dir, f.Name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if err != nil {
			return err
		}
		_, err = w.WriteString(f.Text)
		if err = errors.Join(err, w.Close()); err != nil {
			return err
		}
	}
	return nil
}
