package staticsite

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

type tree map[string]string

// stage opens dir and writes files, without committing them.
func stage(t *testing.T, dir string, files tree) *folder {
	t.Helper()
	f, err := openFolder(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := f.write(name, []byte(files[name])); err != nil {
			t.Fatal(err)
		}
	}
	return f
}

func publish(t *testing.T, dir string, files tree) error {
	t.Helper()
	f := stage(t, dir, files)
	_, err := f.commit()
	return errors.Join(err, f.close())
}

func mustPublish(t *testing.T, dir string, files tree) {
	t.Helper()
	if err := publish(t, dir, files); err != nil {
		t.Fatal(err)
	}
}

// put writes files as a user would.
func put(t *testing.T, dir string, files tree) {
	t.Helper()
	for name, text := range files {
		name = filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
}

// mustHold checks the regular files in dir, other than the marker.
func mustHold(t *testing.T, dir string, want tree) {
	t.Helper()
	got := tree{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || name == markerName {
			return err
		}
		data, err := os.ReadFile(filepath.Join(dir, name))
		got[name] = string(data)
		return err
	})
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("the folder holds %q (%v), want %q", got, err, want)
	}
}

func mustFail(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got the error %v, want one with %q", err, want)
	}
}

func TestAFolderWithOtherFilesIsRefused(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, tree{"thesis.tex": "mine", "CNAME": "a.example"})
	_, err := openFolder(dir)
	mustFail(t, err, "it has thesis.tex.")
	_, err = openFolder(filepath.Join(dir, "thesis.tex"))
	mustFail(t, err, "is a file")
	put(t, dir, tree{markerName: "<<<<<<< HEAD"})
	_, err = openFolder(dir)
	mustFail(t, err, markerName)
	mustHold(t, dir, tree{"thesis.tex": "mine", "CNAME": "a.example"})
}

func TestExportingAgainChangesOnlyTheExportsOwnFiles(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, tree{".git/HEAD": "main", "CNAME": "a.example", ".DS_Store": ""})
	mustPublish(t, dir, tree{"index.html": "1", "git.html": "1\n", "old/deep/index.html": "1", "shared/index.html": "1", "edited.html": "1"})
	put(t, dir, tree{"shared/notes.txt": "mine", "edited.html": "mine", "git.html": "1\r\n"})
	mustPublish(t, dir, tree{"index.html": "2", "git.html": "2\n", "new/index.html": "2"})
	mustHold(t, dir, tree{
		".git/HEAD": "main", "CNAME": "a.example", ".DS_Store": "", "shared/notes.txt": "mine", "edited.html": "mine",
		"index.html": "2", "git.html": "2\n", "new/index.html": "2",
	})
	if _, err := os.Stat(filepath.Join(dir, "old")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("an emptied directory was kept: %v", err)
	}
}

func TestAUsersFileIsNeverOverwritten(t *testing.T) {
	dir := t.TempDir()
	mustPublish(t, dir, tree{"a.html": "1", "404.html": "1", "stale.html": "1"})
	put(t, dir, tree{"404.html": "mine", "added.html": "mine", "labs": "mine"})
	mustFail(t, publish(t, dir, tree{"a.html": "2", "404.html": "2", "added.html": "2", "labs/index.html": "2"}), "404.html, added.html, labs.")
	mustHold(t, dir, tree{"a.html": "1", "stale.html": "1", "404.html": "mine", "added.html": "mine", "labs": "mine"})
}

func TestSymbolicLinksAreNotFollowed(t *testing.T) {
	dir, outside := t.TempDir(), t.TempDir()
	mustPublish(t, dir, tree{"assets/a.js": "1", "b.js": "1"})
	put(t, outside, tree{"a.js": "1"})
	for name, target := range map[string]string{"assets": outside, "b.js": filepath.Join(outside, "a.js"), stagingName: outside} {
		if err := errors.Join(os.RemoveAll(filepath.Join(dir, name)), os.Symlink(target, filepath.Join(dir, name))); err != nil {
			t.Fatal(err)
		}
	}
	mustFail(t, publish(t, dir, tree{"assets/a.js": "2", "b.js": "2"}), "assets, b.js.")
	mustPublish(t, dir, tree{"index.html": "3"}) // both files are stale now
	mustHold(t, outside, tree{"a.js": "1"})
}

func TestAnUnfinishedExportLeavesThePreviousOne(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "site")
	if err := stage(t, dir, tree{"a": "0"}).close(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a failed first export left its directory: %v", err)
	}
	defer stage(t, dir, tree{"a": "killed"}).root.Close() // leaves its staged files
	mustPublish(t, dir, tree{"a": "1"})
	if err := stage(t, dir, tree{"a": "2", "b": "2"}).close(); err != nil {
		t.Fatal(err)
	}
	mustHold(t, dir, tree{"a": "1"})
}

func TestAnExportThatStopsWhileReplacingFilesCanBeRunAgain(t *testing.T) {
	dir := t.TempDir()
	mustPublish(t, dir, tree{"a": "1", "z": "1", "stale": "1"})
	f := stage(t, dir, tree{"a": "2", "added": "2", "z": "2"})
	if err := f.root.Remove(f.written[2].staged); err != nil {
		t.Fatal(err)
	}
	_, err := f.commit()
	mustFail(t, errors.Join(err, f.close()), "export again")
	mustHold(t, dir, tree{"a": "2", "added": "2", "z": "1", "stale": "1"})
	mustPublish(t, dir, tree{"a": "3", "z": "3"})
	mustHold(t, dir, tree{"a": "3", "z": "3"})
}
