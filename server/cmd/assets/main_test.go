package main

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/picturezip"
)

func text(n int) []byte { return bytes.Repeat([]byte("a quorum of three of five "), n) }

func TestWhatIsPackedComesOutAgain(t *testing.T) {
	data := text(2000) // large enough for Node to compress it
	packed, err := packGzip(data, gzip.BestCompression)
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(z); err != nil || !bytes.Equal(got, data) {
		t.Errorf("gzip: %d bytes, %v", len(got), err)
	}
	packed, err = packBrotli(data, 11)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(brotli.NewReader(bytes.NewReader(packed))); err != nil || !bytes.Equal(got, data) {
		t.Errorf("brotli: %d bytes, %v", len(got), err)
	}
}

func TestWhatWasPackedOnceIsNotPackedAgain(t *testing.T) {
	cache := t.TempDir()
	calls := 0
	pack := func(b []byte) ([]byte, error) { calls++; return b[:1], nil }
	for _, data := range []string{"one", "one", "two", "one"} {
		got, err := cached(cache, "first", []byte(data), pack)
		if err != nil || string(got) != data[:1] {
			t.Errorf("%s: got %q, %v", data, got, err)
		}
	}
	if calls != 2 {
		t.Errorf("packed %d times, want 2: once for each content", calls)
	}
	if _, err := cached(cache, "other", []byte("one"), pack); err != nil || calls != 3 {
		t.Errorf("another way of packing took the first one's result")
	}
}

func TestTheCacheForgetsWhatWasNotUsedForLongest(t *testing.T) {
	cache := t.TempDir()
	const files, size = 400, 20 // more than a build has
	for i := range files + 5 {
		path := filepath.Join(cache, string(rune('a'+i%26))+strings.Repeat("x", i/26))
		if err := os.WriteFile(path, make([]byte, size), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	used := []byte("used again and again")
	pack := func(b []byte) ([]byte, error) { return b, nil }
	if _, err := cached(cache, "k", used, pack); err != nil {
		t.Fatal(err)
	}
	if err := prune(cache, files*size); err != nil {
		t.Fatal(err)
	}
	left, err := os.ReadDir(cache)
	if err != nil || len(left) != files {
		t.Errorf("%d files left, want %d", len(left), files)
	}
	if _, err := cached(cache, "k", used, func([]byte) ([]byte, error) { t.Error("forgot the one used last"); return nil, nil }); err != nil {
		t.Fatal(err)
	}
}

func TestAFileIsCompressedOnlyWhereThatWins(t *testing.T) {
	noise := make([]byte, 4096)
	random := rand.NewChaCha8([32]byte{1})
	_, _ = random.Read(noise)
	o := options{dist: t.TempDir(), cache: t.TempDir(), quality: 5}
	files := []output{
		hashed("text.js", "text/javascript", text(100)),
		hashed("noise.js", "text/javascript", noise),
		hashed("serif.woff2", "font/woff2", text(100)),
	}
	if err := store(files, o); err != nil {
		t.Fatal(err)
	}
	if f := files[0]; f.Br == 0 || f.Gz == 0 || f.Br >= f.Size {
		t.Errorf("text was not compressed: %+v", f.File)
	}
	for _, f := range files[1:] {
		if f.Br != 0 || f.Gz != 0 {
			t.Errorf("%s was compressed for nothing: %+v", f.Name, f.File)
		}
	}
	m := &manifest.Manifest{Files: []manifest.File{files[0].File}}
	if err := os.WriteFile(filepath.Join(o.dist, "old-AAAAAAAA.js"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if err := m.Write(o.dist); err != nil {
		t.Fatal(err)
	}
	if err := sweep(o.dist, m); err != nil {
		t.Fatal(err)
	}
	left, err := filepath.Glob(filepath.Join(o.dist, "*"))
	if err != nil || len(left) != 4 {
		t.Errorf("expected the manifest and one file in three forms, got %q", left)
	}
}

func TestAModuleIsStoredInBrotliOnly(t *testing.T) {
	o := options{dist: t.TempDir(), cache: t.TempDir(), quality: manifest.QualityRelease}
	files := []output{hashed("core.wasm", manifest.ModuleType, text(100))}
	if err := store(files, o); err != nil {
		t.Fatal(err)
	}
	stored, err := filepath.Glob(filepath.Join(o.dist, "*"))
	if want := []string{filepath.Join(o.dist, files[0].Path+".br")}; err != nil || !slices.Equal(stored, want) {
		t.Errorf("got %q, want %q", stored, want)
	}
}

func TestWhatIsLoadedLaterLeavesTheCoreInOneFile(t *testing.T) {
	web := t.TempDir()
	for name, source := range map[string]string{
		"src/page.ts":  `import { core } from "./core"; core();`,
		"src/core.ts":  `import { a } from "./a"; import { b } from "./b"; export const core = () => { a(); b(); void import("./chart"); void import("./table"); }`,
		"src/a.ts":     `export const a = () => console.log("a");`,
		"src/b.ts":     `export const b = () => console.log("b");`,
		"src/chart.ts": `import { a } from "./a"; a();`,
		"src/table.ts": `import { b } from "./b"; b();`,
	} {
		path := filepath.Join(web, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(source), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	files, err := together(web, "src/core.ts", splitting("src/page.ts", nil))
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}
	slices.Sort(names)
	if want := []string{"chart.js", "chunk.js", "page.js", "table.js"}; !slices.Equal(names, want) {
		t.Errorf("got the files %v, want %v", names, want)
	}
}

func TestASourceThatCannotBeBundledIsAnErrorWithItsPlace(t *testing.T) {
	web := t.TempDir()
	if err := os.WriteFile(filepath.Join(web, "bad.ts"), []byte("const x = ;\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := esbuild(web, splitting("bad.ts", nil)); err == nil || !strings.Contains(err.Error(), "bad.ts:1:10") {
		t.Errorf("got %v", err)
	}
}

func TestAHashedNameGivesItsPlainOneBack(t *testing.T) {
	for path, want := range map[string]string{
		"quorum-lab-NONZBMUD.js":                          "quorum-lab.js",
		"first-C7AEFRAP.js.LEGAL.txt":                     "first.js.LEGAL.txt",
		"source-serif-4-latin-wght-normal-EUO3Y.woff2":    "source-serif-4-latin-wght-normal.woff2",
		hashed("core.wasm", "application/wasm", nil).Path: "core.wasm",
	} {
		if got := unhashed(path); got != want {
			t.Errorf("%s: got %s, want %s", path, got, want)
		}
	}
}

func TestAPictureIsDrawnAgainWhenItsModuleOrItsTextHasChangedAndOnlyThen(t *testing.T) {
	cache, raft, core := t.TempDir(), output{File: manifest.File{Name: "raft.wasm"}, data: text(1)}, output{File: manifest.File{Name: "core.wasm"}, data: text(2)}
	figure := wanted{Key: "player raft/a", Module: "raft", Text: "cluster raft"}
	name := func(program string, f wanted, built ...output) string {
		key, err := openPrerenderCache(filepath.Join(cache, "pictures.zip"), []byte(program), built).key(f)
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	key := name("draw", figure, raft, core)
	a := openPrerenderCache(filepath.Join(cache, "pictures.zip"), nil, nil)
	if err := errors.Join(a.add(map[string]json.RawMessage{key: json.RawMessage(`"drawn"`), "stale": json.RawMessage(`1`)}), a.save([]string{key})); err != nil {
		t.Fatal(err)
	}
	data, err := openPrerenderCache(filepath.Join(cache, "pictures.zip"), nil, nil).archive(map[string]string{"figure": key, "gone": "stale"})
	if err != nil {
		t.Fatal(err)
	}
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	pictures, err := picturezip.Open(z)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := pictures.Picture("figure"); err != nil || string(got) != `"drawn"` {
		t.Errorf("got the picture %q, %v", got, err)
	}
	if got, err := pictures.Picture("gone"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a picture that was not saved is %q, %v", got, err)
	}
	core.data = text(3)
	if name("draw", figure, raft, core) != key {
		t.Error("another module's picture is drawn again")
	}
	other, changed := figure, raft
	other.Text, changed.data = "cluster raft nodes=5", text(4)
	for what, is := range map[string]string{"program": name("draw better", figure, raft), "text": name("draw", other, raft), "module": name("draw", figure, changed)} {
		if is == key {
			t.Errorf("the picture is not drawn again with another %s", what)
		}
	}
}

func TestAChunkOfTwoBundlesIsListedOnce(t *testing.T) {
	chunk, other := output{File: manifest.File{Path: "chunk-AAAAAAAA.js"}}, output{File: manifest.File{Path: "chunk-BBBBBBBB.js"}}
	if m := manifestOf([]output{chunk, other, chunk}, "build"); len(m.Files) != 2 {
		t.Errorf("got %+v", m.Files)
	}
}
