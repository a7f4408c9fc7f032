package staticsite

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
)

const (
	// markerName is the file that lists what an export wrote.
	markerName = ".quorumlab-export.json"
	// stagingName is the directory that holds new files until all of them are ready.
	stagingName = ".quorumlab-export.tmp"
)

// harmless are the entries that a directory may have before its first export.
var harmless = []string{".git", "CNAME", ".DS_Store", stagingName}

// A marker maps each exported file to its hash. While files are being replaced it has both the old and the new hash, so an export
// that is interrupted then can be run again.
type marker struct {
	Files map[string][]string `json:"files"`
}

// A file is one file of the export.
type file struct {
	name   string // slash-separated, relative to the folder
	hash   string
	size   int
	staged string // where it waits for commit
}

// A folder is the directory of an export. It replaces or removes a file only if an export wrote it and nobody has changed it since.
type folder struct {
	dir     string
	root    *os.Root // keeps every operation inside dir
	created bool     // whether dir is new, and so is removed if the export fails
	old     marker

	mu      sync.Mutex
	written []file // in the order of writing
	names   map[string]bool
}

// openFolder creates dir, or checks that it is empty or holds an export.
func openFolder(dir string) (*folder, error) {
	_, err := os.Lstat(dir)
	f := &folder{dir: dir, created: errors.Is(err, fs.ErrNotExist), names: map[string]bool{}}
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return nil, fmt.Errorf("%s is a file; expected a directory", dir)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	if f.root, err = os.OpenRoot(dir); err != nil {
		return nil, err
	}
	if err = f.readMarker(); err == nil {
		if err = f.root.RemoveAll(stagingName); err == nil {
			err = f.root.Mkdir(stagingName, 0o755)
		}
	}
	if err != nil {
		return nil, errors.Join(err, f.root.Close())
	}
	return f, nil
}

func (f *folder) readMarker() error {
	data, err := f.root.ReadFile(markerName)
	if errors.Is(err, fs.ErrNotExist) {
		return f.checkEmpty()
	}
	if err == nil {
		err = json.Unmarshal(data, &f.old)
	}
	if err != nil {
		return fmt.Errorf("cannot read %s, which lists the files of the previous export: %w. Restore it, or export to an empty directory", f.show(markerName), err)
	}
	return nil
}

func (f *folder) checkEmpty() error {
	entries, err := fs.ReadDir(f.root.FS(), ".")
	if err != nil {
		return err
	}
	var others []string
	for _, entry := range entries {
		if !slices.Contains(harmless, entry.Name()) {
			others = append(others, entry.Name())
		}
	}
	if len(others) > 0 {
		return fmt.Errorf("%s is not empty and does not hold an earlier export: it has %s. Choose a new or empty directory", f.dir, some(others))
	}
	return nil
}

// some lists the first few names.
func some(names []string) string {
	const shown = 5
	if len(names) > shown {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:shown], ", "), len(names)-shown)
	}
	return strings.Join(names, ", ")
}

func (f *folder) show(name string) string { return filepath.Join(f.dir, filepath.FromSlash(name)) }

// hashOf ignores the difference between CRLF and LF, which Git may convert on checkout.
func hashOf(data []byte) string {
	if bytes.Contains(data, []byte("\r\n")) {
		data = bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:12])
}

// write adds a file, such as "lessons/index.html", to the export. It is safe for concurrent use.
func (f *folder) write(name string, data []byte) error {
	if !fs.ValidPath(name) {
		return fmt.Errorf("cannot export %q: invalid file name", name)
	}
	added := file{name: name, hash: hashOf(data), size: len(data)}
	f.mu.Lock()
	twice := f.names[name]
	if !twice {
		added.staged = stagingName + "/" + strconv.Itoa(len(f.written))
		f.written, f.names[name] = append(f.written, added), true
	}
	f.mu.Unlock()
	if twice {
		return fmt.Errorf("cannot export %s: two pages or files have that name", name)
	}
	return f.root.WriteFile(added.staged, data, 0o644)
}

// files returns what has been written so far, sorted by name.
func (f *folder) files() []file {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.SortedFunc(slices.Values(f.written), func(a, b file) int { return strings.Compare(a.name, b.name) })
}

// inspect returns the hash of the file at name, or "" if there is none. If something other than a regular file is there, or other than a
// directory at a parent, it returns that path as obstacle. A symbolic link is always an obstacle.
func (f *folder) inspect(name string) (hash, obstacle string, _ error) {
	at := ""
	for part := range strings.SplitSeq(name, "/") {
		at = path.Join(at, part)
		info, err := f.root.Lstat(at)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return "", "", nil
		case err != nil:
			return "", "", err
		case at == name && !info.Mode().IsRegular(), at != name && !info.IsDir():
			return "", at, nil
		}
	}
	data, err := f.root.ReadFile(name)
	return hashOf(data), "", err
}

// plan returns the files to move into place and the previous export's files to remove. It fails if a file of the user's is in the way.
func (f *folder) plan() (changed []file, stale []string, _ error) {
	for _, name := range slices.Sorted(maps.Keys(f.old.Files)) {
		if f.names[name] || !fs.ValidPath(name) {
			continue
		}
		hash, _, err := f.inspect(name)
		if err != nil {
			return nil, nil, err
		}
		if hash != "" && slices.Contains(f.old.Files[name], hash) {
			stale = append(stale, name)
		}
	}
	var conflicts []string
	for _, next := range f.written {
		hash, obstacle, err := f.inspect(next.name)
		switch {
		case err != nil:
			return nil, nil, err
		case obstacle != "":
			conflicts = append(conflicts, obstacle)
		case hash == next.hash: // keeps its modification time, so that tools that upload the folder skip it
		case hash == "" || slices.Contains(f.old.Files[next.name], hash):
			changed = append(changed, next)
		default:
			conflicts = append(conflicts, next.name)
		}
	}
	if len(conflicts) > 0 {
		slices.Sort(conflicts)
		return nil, nil, fmt.Errorf("%s has files or links that were added or edited after the last export, and this export would overwrite them: %s. "+
			"Move or delete them, then export again. Nothing was changed", f.dir, some(slices.Compact(conflicts)))
	}
	return changed, stale, nil
}

// commit moves the new files into place and removes the stale ones. It returns how many it removed.
func (f *folder) commit() (removed int, _ error) {
	changed, stale, err := f.plan()
	if err != nil {
		return 0, err
	}
	during, after := marker{map[string][]string{}}, marker{map[string][]string{}}
	maps.Copy(during.Files, f.old.Files)
	for _, next := range f.written {
		during.Files[next.name] = append(during.Files[next.name], next.hash)
		after.Files[next.name] = []string{next.hash}
	}
	if err := f.writeMarker(during); err != nil {
		return 0, err
	}
	if err := f.apply(changed, stale); err != nil {
		return 0, fmt.Errorf("%w. %s is partly updated: fix the cause and export again", err, f.dir)
	}
	return len(stale), f.writeMarker(after)
}

func (f *folder) apply(changed []file, stale []string) error {
	for _, next := range changed {
		if err := f.root.MkdirAll(path.Dir(next.name), 0o755); err != nil {
			return err
		}
		if err := f.root.Rename(next.staged, next.name); err != nil {
			return err
		}
	}
	for _, name := range stale {
		if err := f.root.Remove(name); err != nil {
			return err
		}
		for dir := path.Dir(name); dir != "." && f.root.Remove(dir) == nil; { // fails for a directory that is not empty
			dir = path.Dir(dir)
		}
	}
	return nil
}

func (f *folder) writeMarker(m marker) error {
	data, err := json.MarshalIndent(m, "", "")
	if err != nil {
		return err
	}
	const staged = stagingName + "/marker"
	if err := f.root.WriteFile(staged, append(data, '\n'), 0o644); err != nil {
		return err
	}
	return f.root.Rename(staged, markerName)
}

// close removes the staged files, and the directory itself if it is new and still empty.
func (f *folder) close() error {
	err := errors.Join(f.root.RemoveAll(stagingName), f.root.Close())
	if f.created {
		_ = os.Remove(f.dir) // fails if the export succeeded
	}
	return err
}
