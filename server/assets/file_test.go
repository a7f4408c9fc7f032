package assets

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// folder opens a new dist folder whose manifest lists f and which holds
func folder(t *testing.T, f manifest.File, contents map[string][]byte) (*Assets, string) {
	t.Helper()
	dir := t.TempDir()
	for name, data := range contents {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := (&manifest.Manifest{Files: []manifest.File{f}}).Write(dir); err != nil {
		t.Fatal(err)
	}
	a, err := Open(os.DirFS(dir))
	if err != nil {
		t.Fatal(err)
	}
	return a, dir
}

func compressedOnly(t *testing.T, module []byte) (*Assets, string) {
	t.Helper()
	br := accept.Pack(module, "br", 1)
	return folder(t, manifest.File{Name: "a.wasm", Path: "a-1.wasm", Type: manifest.ModuleType, Size: len(module), Br: len(br)}, map[string][]byte{"a-1.wasm.br": br})
}

func accepting(a *Assets, target, encoding string) *httptest.ResponseRecorder {
	w, r := httptest.NewRecorder(), httptest.NewRequest("GET", target, nil)
	r.Header.Set("Accept-Encoding", encoding)
	a.Serve(w, r, "a-1.wasm")
	return w
}

func TestAModuleIsServedInEachEncodingWhicheverIsStored(t *testing.T) {
	module := bytes.Repeat([]byte("0123456789"), 100)
	gz := accept.Pack(module, "gzip", 0)
	inBrotli, _ := compressedOnly(t, module)
	inGzip, _ := folder(t, manifest.File{Path: "a-1.wasm", Type: manifest.ModuleType, Size: len(module), Gz: len(gz)}, map[string][]byte{"a-1.wasm.gz": gz})
	for _, c := range []struct {
		stored         *Assets
		accepted, want string
	}{{inBrotli, "gzip, br", "br"}, {inBrotli, "gzip, deflate", "gzip"}, {inBrotli, "", ""}, {inGzip, "gzip, br", "gzip"}, {inGzip, "br", ""}} {
		for _, target := range []string{"/", "/?part=0"} {
			w := accepting(c.stored, target, c.accepted)
			got, err := decode(w.Body.Bytes(), c.want, len(module)+1)
			if err != nil || !bytes.Equal(got, module) || w.Header().Get("Content-Encoding") != c.want {
				t.Errorf("%s, accepting %q: got %d %v, %d bytes, %v", target, c.accepted, w.Code, w.Header(), len(got), err)
			}
		}
	}
}

func TestAModuleIsGzippedOnce(t *testing.T) {
	a, dir := compressedOnly(t, make([]byte, 1<<16))
	first := accepting(a, "/", "gzip")
	if err := os.Remove(filepath.Join(dir, "a-1.wasm.br")); err != nil {
		t.Fatal(err)
	}
	runtime.GC()
	if second := accepting(a, "/", "gzip"); second.Code != http.StatusOK || !bytes.Equal(second.Body.Bytes(), first.Body.Bytes()) {
		t.Errorf("the second request read the stored file again: got %d", second.Code)
	}
}

func TestAModuleOfTheWrongSizeIsAServerError(t *testing.T) {
	br := accept.Pack(make([]byte, 100), "br", 1)
	for _, size := range []int{99, 101} {
		a, _ := folder(t, manifest.File{Path: "a-1.wasm", Type: manifest.ModuleType, Size: size, Br: len(br)}, map[string][]byte{"a-1.wasm.br": br})
		for _, encoding := range []string{"gzip", ""} {
			if w := accepting(a, "/", encoding); w.Code != http.StatusInternalServerError {
				t.Errorf("size %d, accepting %q: got %d", size, encoding, w.Code)
			}
		}
	}
}

func TestAModuleStoredCompressedIsServedUncompressedAndInRanges(t *testing.T) {
	module := bytes.Repeat([]byte("0123456789"), 100)
	a, _ := compressedOnly(t, module)
	for asked, want := range map[string][]byte{"": module, "bytes=3-6": module[3:7]} {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil)
		r.Header.Set("Range", asked)
		if a.Serve(w, r, "a-1.wasm"); !bytes.Equal(w.Body.Bytes(), want) || w.Header().Get("Content-Encoding") != "" {
			t.Errorf("range %q: got %d %v, %d bytes", asked, w.Code, w.Header(), w.Body.Len())
		}
	}
}

func TestAnInflatedModuleIsSharedWhileInUseAndThenFreed(t *testing.T) {
	a, _ := compressedOnly(t, make([]byte, 1<<16))
	f := a.files["a-1.wasm"]
	inUse, err := f.open(accept.Identity)
	if err != nil {
		t.Fatal(err)
	}
	runtime.GC()
	if f.inflated.plain.Value() == nil {
		t.Error("a second request would inflate the module again")
	}
	if err := inUse.Close(); err != nil {
		t.Fatal(err)
	}
	runtime.GC()
	if f.inflated.plain.Value() != nil {
		t.Error("the inflated module stays in memory")
	}
}

func TestAFileRemovedAfterTheStartIsAServerErrorThatIsNotCached(t *testing.T) {
	a, dir := compressedOnly(t, []byte("module"))
	if err := os.Remove(filepath.Join(dir, "a-1.wasm.br")); err != nil {
		t.Fatal(err)
	}
	w := httptest.NewRecorder()
	if a.Serve(w, httptest.NewRequest("GET", "/", nil), "a-1.wasm"); w.Code != http.StatusInternalServerError || w.Header().Get("Cache-Control") != "" {
		t.Errorf("got %d %v", w.Code, w.Header())
	}
}

func TestAPendingModuleIsUnavailableUntilItIsWrittenAndThenHasItsSize(t *testing.T) {
	a, dir := folder(t, manifest.File{Name: "a.wasm", Path: "a-1.wasm", Type: manifest.ModuleType, Pending: true}, nil)
	impatient, cancel := context.WithCancel(t.Context())
	cancel()
	w := httptest.NewRecorder()
	if a.Serve(w, httptest.NewRequestWithContext(impatient, "GET", "/", nil), "a-1.wasm"); w.Code != http.StatusServiceUnavailable {
		t.Errorf("before it is written: got %d", w.Code)
	}

	w = httptest.NewRecorder()
	served := make(chan bool)
	go func() { served <- a.Serve(w, httptest.NewRequest("GET", "/", nil), "a-1.wasm") }()
	part := filepath.Join(dir, "part")
	if err := os.WriteFile(part, []byte("module"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(part, filepath.Join(dir, "a-1.wasm")); err != nil {
		t.Fatal(err)
	}
	if <-served; w.Body.String() != "module" || w.Header().Get("Quorumlab-Size") != "6" {
		t.Errorf("once it is written: got %d %v %q", w.Code, w.Header(), w.Body)
	}
	if w.Header().Get("Cache-Control") != "no-store" || w.Header().Get("ETag") != "" {
		t.Errorf("a browser would keep the module after it is compiled again: %v", w.Header())
	}
}
