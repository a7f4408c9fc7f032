package statictest

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// An edition is the shared export, or an update of it. A second export would take too long, so an update is derived from the first.
type edition struct {
	id      string
	changed map[string][]byte // by name; nil for a file that was removed
}

// original returns the shared export and its manifest.
func original(t *testing.T) (edition, map[string]any) {
	names, err := filepath.Glob(filepath.Join(exported, "offline", "*.json"))
	if err != nil || len(names) != 1 {
		t.Fatalf("expected one manifest, got %v (%v)", names, err)
	}
	e := edition{id: strings.TrimSuffix(filepath.Base(names[0]), ".json")}
	var manifest map[string]any
	if err := json.Unmarshal(e.file(e.manifestName()), &manifest); err != nil {
		t.Fatal(err)
	}
	return e, manifest
}

// update returns an export with another ID, in which each of the named files ends in one more newline. Only the named pages have the new ID.
func update(t *testing.T, id string, names ...string) edition {
	old, manifest := original(t)
	e := edition{id, map[string][]byte{old.manifestName(): nil}}
	for _, name := range names {
		data := old.file(name)
		if data == nil {
			t.Fatalf("the export has no %s", name)
		}
		e.changed[name] = append(bytes.ReplaceAll(data, []byte(old.id), []byte(id)), '\n')
		sum := sha256.Sum256(e.changed[name])
		manifest["files"].(map[string]any)[name] = hex.EncodeToString(sum[:12])
	}
	manifest["id"] = id
	var err error
	if e.changed[e.manifestName()], err = json.Marshal(manifest); err != nil {
		t.Fatal(err)
	}
	return e
}

func (e edition) manifestName() string { return "offline/" + e.id + ".json" }

// file returns a file's content, or nil if there is none.
func (e edition) file(name string) []byte {
	data, ok := e.changed[name]
	if !ok {
		data, _ = os.ReadFile(filepath.Join(exported, name))
	}
	return data
}

// An uploads is a file server whose files a test replaces.
type uploads struct {
	cacheControl string

	mu        sync.Mutex
	file      func(name string) []byte
	requested []string
}

func (u *uploads) publish(file func(name string) []byte) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.file = file
}

// modules returns the WebAssembly modules that were requested, without their hashes.
func (u *uploads) modules() (names []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, name := range u.requested {
		if path.Ext(name) == ".wasm" {
			names = append(names, path.Base(name[:strings.LastIndex(name, "-")]))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (u *uploads) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Path[1:]
	if strings.HasSuffix(r.URL.Path, "/") {
		name += "index.html"
	}
	u.mu.Lock()
	file := u.file
	u.requested = append(u.requested, name)
	u.mu.Unlock()
	data := file(name)
	if data == nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Cache-Control", u.cacheControl)
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(data))
}

// asset returns the name of the one file in the export's assets that matches a pattern.
func asset(t *testing.T, pattern string) string {
	names, err := filepath.Glob(filepath.Join(exported, "assets", pattern))
	if err != nil || len(names) != 1 {
		t.Fatalf("expected one asset like %s, got %v (%v)", pattern, names, err)
	}
	return "assets/" + filepath.Base(names[0])
}
