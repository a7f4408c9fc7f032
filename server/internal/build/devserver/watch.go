package devserver

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"
)

// parts is a set of the site's parts.
type parts uint8

const (
	frontEnd parts = 1 << iota
	engines
	serverCode // including the lessons and scenarios that the server embeds
	templates
)

func (p parts) has(other parts) bool { return p&other != 0 }

// watched lists the sources, and what each is built into. The first entry that contains a file applies.
var watched = []struct {
	path  string
	parts parts
}{
	{"web/src", frontEnd},
	{"web/styles", frontEnd},
	{"web/docs", serverCode},
	{"protocols", engines | serverCode},
	{"wasm", engines | serverCode},
	{"go.mod", engines | serverCode},
	{"lessons", serverCode},
	{"server", serverCode},
}

// unwatched are the names of directories from which nothing is built.
var unwatched = []string{"node_modules", "dist", "testdata", "realtest", "simtest"}

// partsOf returns what a source file is built into.
func partsOf(file string) parts {
	switch {
	case path.Ext(file) == ".templ":
		return templates | serverCode
	case file == "server/assets/favicon.svg":
		return frontEnd
	}
	for _, w := range watched {
		if file == w.path || strings.HasPrefix(file, w.path+"/") {
			return w.parts
		}
	}
	return 0
}

// isSource is false for the names of tests, generated pages, and editors' temporary files.
func isSource(name string) bool {
	temporary := strings.ContainsAny(name[:1], ".#") || strings.HasSuffix(name, "~")
	return !temporary && !strings.HasSuffix(name, "_test.go") && !strings.HasSuffix(name, "_templ.go")
}

// An edit lists the files that were changed, created or removed, in order. It has at least one.
type edit []string

func (e edit) parts() (all parts) {
	for _, file := range e {
		all |= partsOf(file)
	}
	return all
}

func (e edit) String() string {
	if len(e) == 1 {
		return e[0]
	}
	return fmt.Sprintf("%d files, including %s", len(e), e[0])
}

// A watcher finds edits by polling. Unlike notifications, that needs no descriptor for each file on macOS, and works
// on mounted file systems.
type watcher struct {
	root  fs.FS
	known snapshot
}

// A snapshot has the version of each source, by its path.
type snapshot map[string]version

type version struct{ modified, size int64 }

const (
	watchPoll  = 150 * time.Millisecond // the shortest pause between scans
	watchDuty  = 10                     // a pause also lasts this many times as long as the scan
	watchQuiet = 30 * time.Millisecond  // an edit is complete when nothing changes for this long
)

func watch(root string) (*watcher, error) {
	if _, err := os.Stat(root); err != nil {
		return nil, err
	}
	w := &watcher{root: os.DirFS(root)}
	w.known = w.scan()
	return w, nil
}

// next waits for an edit. It returns nil if ctx ends first.
func (w *watcher) next(ctx context.Context) edit {
	previous := w.known
	for pause := watchPoll; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pause):
		}
		began := time.Now()
		current := w.scan()
		pause = max(watchPoll, watchDuty*time.Since(began))
		if len(current.since(previous)) > 0 {
			previous, pause = current, watchQuiet
			continue
		}
		if e := current.since(w.known); len(e) > 0 {
			w.known = current
			return e
		}
	}
}

// scan skips what it cannot read, such as a file that an editor is just replacing. The compilers report lasting errors.
func (w *watcher) scan() snapshot {
	found := make(snapshot, len(w.known))
	visit := func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case entry.IsDir() && (slices.Contains(unwatched, entry.Name()) || !isSource(entry.Name())):
			return fs.SkipDir
		case !entry.IsDir() && isSource(entry.Name()):
			if info, err := entry.Info(); err == nil {
				found[file] = version{info.ModTime().UnixNano(), info.Size()}
			}
		}
		return nil
	}
	for _, source := range watched {
		_ = fs.WalkDir(w.root, source.path, visit) // visit returns no errors
	}
	return found
}

// since returns the files that differ from an older snapshot.
func (s snapshot) since(older snapshot) (changed edit) {
	for file, v := range s {
		if older[file] != v {
			changed = append(changed, file)
		}
	}
	for file := range older {
		if _, exists := s[file]; !exists {
			changed = append(changed, file)
		}
	}
	slices.Sort(changed)
	return changed
}
