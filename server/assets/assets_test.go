package assets

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"maps"
	"mime"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

func built(t *testing.T) *Assets {
	t.Helper()
	prereq.Require(t, prereq.Site)
	a, err := Embedded()
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func TestEachFileIsTheSameInEveryEncoding(t *testing.T) {
	for path, f := range built(t).files {
		plain := read(t, f, accept.Identity)
		sum := sha256.Sum256(plain)
		if f.CompressedOnly() && !strings.Contains(path, base32.StdEncoding.EncodeToString(sum[:])[:8]) {
			t.Errorf("%s does not inflate to the content that it is named after", path)
		}
		if f.Br > 0 {
			same(t, path+" in brotli", brotli.NewReader(bytes.NewReader(read(t, f, "br"))), plain)
		}
		if f.Gz > 0 {
			z, err := gzip.NewReader(bytes.NewReader(read(t, f, "gzip")))
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			same(t, path+" in gzip", z, plain)
		}
	}
}

func read(t *testing.T, f file, encoding string) []byte {
	t.Helper()
	data, err := f.read(encoding)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func same(t *testing.T, what string, r io.Reader, want []byte) {
	t.Helper()
	got, err := io.ReadAll(r)
	if err != nil {
		t.Errorf("%s: %v", what, err)
	} else if !bytes.Equal(got, want) {
		t.Errorf("%s is another file than in none: %d bytes, want %d", what, len(got), len(want))
	}
}

func TestTheBuildIsTheHashOverAllEnginesInTheOrderOfTheirNames(t *testing.T) {
	a := built(t)
	whole := sha256.New()
	for _, name := range []string{"copies.wasm", "core.wasm", "members.wasm", "operations.wasm", "raft.wasm", "recorded.wasm", "script.wasm", "services.wasm", "stores.wasm", "system-raft.wasm", "system.wasm", "systems.wasm"} {
		f, ok := a.manifest.File(name)
		if !ok {
			t.Fatalf("there is no %s", name)
		}
		whole.Write(read(t, a.files[f.Path], accept.Identity))
	}
	if got, want := a.Build(), hex.EncodeToString(whole.Sum(nil)); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTheModulesDoNotSayWhereTheyWereBuilt(t *testing.T) {
	here, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	a := built(t)
	for _, name := range []string{"core.wasm", "raft.wasm"} {
		f, _ := a.manifest.File(name)
		if bytes.Contains(read(t, a.files[f.Path], accept.Identity), []byte(here)) {
			t.Errorf("%s holds the path %s, so the same sources elsewhere would be another build", name, here)
		}
	}
}

func TestAFileHasTheTypeThatItsNameSays(t *testing.T) {
	for path, f := range built(t).files {
		got, _, err := mime.ParseMediaType(f.Type)
		if err != nil {
			t.Errorf("%s: %q: %v", path, f.Type, err)
		}
		want := map[string]string{".wasm": "application/wasm", ".js": "text/javascript", ".css": "text/css", ".woff2": "font/woff2", ".svg": "image/svg+xml", ".txt": "text/plain", ".html": "text/html", ".json": "application/json", ".zip": "application/zip"}[filepath.Ext(path)]
		if got != want {
			t.Errorf("%s: got %s, want %s", path, got, want)
		}
	}
}

func TestScriptsAndStylesLoadOnlyFilesThatExist(t *testing.T) {
	a := built(t)
	for path, f := range a.files {
		if !strings.HasSuffix(path, ".js") && !strings.HasSuffix(path, ".css") {
			continue
		}
		for _, rest := range strings.Split(string(read(t, f, accept.Identity)), manifest.URLPrefix)[1:] {
			name, _, _ := strings.Cut(rest, `"`)
			name, _, _ = strings.Cut(name, ")")
			name, _, _ = strings.Cut(name, " */") // the link to a library's license notice
			if _, ok := a.files[name]; !ok {
				t.Errorf("%s loads %s%s, which was not built", path, manifest.URLPrefix, name)
			}
		}
	}
}

func TestAFileThatIsNotInTheManifestIsNotServed(t *testing.T) {
	a := built(t)
	for _, path := range []string{"", ".", "manifest.json", "../assets.go", "dist/manifest.json", "nothing.js"} {
		w := httptest.NewRecorder()
		if a.Serve(w, httptest.NewRequest("GET", "/", nil), path) || w.Body.Len() > 0 || len(w.Header()) > 0 {
			t.Errorf("%q was answered with %v", path, w.Result())
		}
	}
}

func TestABuildThatIsNotWholeIsRefused(t *testing.T) {
	whole := func() fstest.MapFS {
		return fstest.MapFS{
			"manifest.json": {Data: []byte(`{"build":"b","files":[{"name":"a.js","path":"a-1.js","type":"text/javascript","size":3,"br":2}]}`)},
			"a-1.js":        {Data: []byte("abc")},
			"a-1.js.br":     {Data: []byte("ab")},
		}
	}
	if _, err := New(whole()); err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]func(fstest.MapFS){
		"no manifest":        func(d fstest.MapFS) { delete(d, "manifest.json") },
		"no file":            func(d fstest.MapFS) { delete(d, "a-1.js") },
		"no compressed file": func(d fstest.MapFS) { delete(d, "a-1.js.br") },
		"a shorter file":     func(d fstest.MapFS) { d["a-1.js"].Data = []byte("ab") },
	} {
		dist := whole()
		change(dist)
		if _, err := New(fs.FS(dist)); err == nil {
			t.Errorf("%s: expected an error", name)
		}
	}
}

func TestTheEnginesOfABuildWithMoreFamiliesArePutAwayWhole(t *testing.T) {
	a, whole := &Assets{new(manifest.Manifest), make(map[string]file)}, sha256.New()
	for _, name := range []string{"worker.js", "raft.wasm", "core.wasm", "copies.wasm"} {
		f := manifest.File{Name: name, Path: "a-" + name, Type: manifest.ModuleType, Size: len(name)}
		if name == "worker.js" {
			f.Type = "text/javascript; charset=utf-8"
		}
		a.manifest.Files = append(a.manifest.Files, f)
		a.files[f.Path] = file{File: f, bodies: map[string]body{accept.Identity: {data: []byte(name)}}}
	}
	whole.Write([]byte("copies.wasm" + "core.wasm" + "raft.wasm"))
	build := hex.EncodeToString(whole.Sum(nil))
	a.manifest.Build = build
	packed, err := a.Pack()
	if err != nil {
		t.Fatal(err)
	}
	kept, err := Unpack(packed, build)
	if err != nil {
		t.Fatal(err)
	}
	if len(kept.files) != len(a.files) {
		t.Errorf("of %d files %d came back", len(a.files), len(kept.files))
	}
}

func TestEnginesThatWerePutAwayAreServedAsBefore(t *testing.T) {
	a := built(t)
	packed, err := a.Pack()
	if err != nil {
		t.Fatal(err)
	}
	kept, err := Unpack(packed, a.Build())
	if err != nil {
		t.Fatal(err)
	}
	if kept.Build() != a.Build() || kept.Bridge() != a.Bridge() || a.Bridge() == 0 {
		t.Errorf("they are of build %s with bridge %d: expected %s and %d", kept.Build(), kept.Bridge(), a.Build(), a.Bridge())
	}
	for _, name := range []string{"core.wasm", "raft.wasm", "worker.js"} {
		f, _ := a.manifest.File(name)
		for _, encoding := range []string{"br", "gzip", ""} {
			r := httptest.NewRequest("GET", "/", nil)
			r.Header.Set("Accept-Encoding", encoding)
			was, now := httptest.NewRecorder(), httptest.NewRecorder()
			if !a.Serve(was, r, f.Path) || !kept.Serve(now, r, f.Path) {
				t.Fatalf("%s is not served", name)
			}
			if !maps.EqualFunc(was.Header(), now.Header(), slices.Equal) || !bytes.Equal(was.Body.Bytes(), now.Body.Bytes()) {
				t.Errorf("%s in %q is served otherwise: %v, then %v", name, encoding, was.Header(), now.Header())
			}
		}
	}
	if _, err := Unpack(packed, strings.Repeat("0", 64)); !errors.Is(err, ErrAltered) {
		t.Errorf("as another build: %v", err)
	}
	packed[len(packed)/2] ^= 1
	if _, err := Unpack(packed, a.Build()); !errors.Is(err, ErrAltered) {
		t.Errorf("with another bit: %v", err)
	}
}
