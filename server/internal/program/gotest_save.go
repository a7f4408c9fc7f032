package program

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"quorumlab/protocols/outcome"
)

// savedFilesMax is how many files the cache keeps for one checkout, unless a single report has more. A run has up to three.
const savedFilesMax = 30

// save writes each run's output and recording, and a page for the first run of each group.
func (r *gotestReport) save(page func(recording string) ([]byte, error)) error {
	groups := r.groups()
	if len(groups) == 0 {
		return nil
	}
	dir, err := r.flags.folder()
	if err != nil {
		return fmt.Errorf("cannot save the runs; choose another place with -out: %w", err)
	}
	written := 0
	write := func(name string, data []byte) string {
		path := filepath.Join(dir, name)
		if problem := os.WriteFile(path, data, 0o666); problem != nil {
			err = fmt.Errorf("cannot save the runs; choose another place with -out: %w", problem)
			return ""
		}
		written++
		return path
	}
	var pageErr error
	for _, group := range groups {
		for _, t := range group {
			t.Output = write(t.fileName()+".log", []byte(t.Run.Output))
			if t.Run.Recording != "" {
				t.Recording = write(t.fileName()+".txt", []byte(t.Run.Recording))
			}
		}
		if t := group[0]; t.Run.Recording != "" {
			if html, problem := page(t.Run.Recording); problem != nil {
				pageErr = problem
			} else {
				t.Page = write(t.fileName()+".html", html)
			}
		}
	}
	if r.flags.out == "" {
		err = errors.Join(err, keepNewest(dir, "Test*", max(savedFilesMax, written)), prune(filepath.Dir(dir)))
	}
	return errors.Join(pageErr, err)
}

// fileName keeps a pass from replacing the failure that came before the fix.
func (t *reportedTest) fileName() string {
	if t.Outcome == outcome.Passed {
		return t.Name + "-passed"
	}
	return fmt.Sprintf("%s-%d", t.Name, t.Run.Seed)
}

// folder makes the folder for saved runs. By default it is in the cache, and named by a hash of the package's path.
func (f *gotestFlags) folder() (string, error) {
	if f.out != "" {
		return f.out, os.MkdirAll(f.out, 0o777)
	}
	absolute, err := filepath.Abs(f.Dir)
	if err != nil {
		return "", err
	}
	hash := sha256.Sum256([]byte(absolute))
	dir, err := cacheDir(filepath.Join("gotest", fmt.Sprintf("%x", hash[:4])))
	if err != nil {
		return "", err
	}
	return dir, os.Chtimes(dir, time.Time{}, time.Now()) // so that it is the last to be pruned
}
