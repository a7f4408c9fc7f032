package assets

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// request fetches a built file by name, with a query and headers given as name, value pairs.
func request(t *testing.T, name, query string, headers ...string) *http.Response {
	t.Helper()
	a := built(t)
	f, ok := a.manifest.File(name)
	if !ok {
		t.Fatalf("there is no %s", name)
	}
	r, w := httptest.NewRequest("GET", "/"+query, nil), httptest.NewRecorder()
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	a.Serve(w, r, f.Path)
	return w.Result()
}

func TestLaterPartsOfAModuleMatchItsTailInEveryEncoding(t *testing.T) {
	a := built(t)
	f, _ := a.manifest.File("core.wasm")
	plain := read(t, a.files[f.Path], accept.Identity)
	for encoding, open := range map[string]func(io.Reader) (io.Reader, error){
		"br":            func(r io.Reader) (io.Reader, error) { return brotli.NewReader(r), nil },
		"gzip":          func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) },
		accept.Identity: func(r io.Reader) (io.Reader, error) { return r, nil },
	} {
		var got []byte
		const first = 3
		for n := first; n*manifest.PartSize < len(plain); n++ {
			answer := request(t, "core.wasm", fmt.Sprint("?part=", n), "Accept-Encoding", encoding)
			r, err := open(answer.Body)
			if err != nil {
				t.Fatal(err)
			}
			part, err := io.ReadAll(r)
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, part...)
		}
		if !bytes.Equal(got, plain[first*manifest.PartSize:]) {
			t.Errorf("encoding %s: the parts differ from the module: got %d bytes, want %d", encoding, len(got), len(plain)-first*manifest.PartSize)
		}
	}
	for _, none := range []string{"-1", "01", "x", "999"} {
		if answer := request(t, "core.wasm", "?part="+none); answer.StatusCode != http.StatusNotFound {
			t.Errorf("part %s: got %s, want 404", none, answer.Status)
		}
	}
}

func TestARangeRequestResumesOnlyInTheSameEncoding(t *testing.T) {
	whole := request(t, "core.wasm", "", "Accept-Encoding", "br")
	packed, err := io.ReadAll(whole.Body)
	if err != nil {
		t.Fatal(err)
	}
	rest := request(t, "core.wasm", "", "Accept-Encoding", "br", "Range", "bytes=1000-", "If-Range", whole.Header.Get("ETag"))
	got, err := io.ReadAll(rest.Body)
	if err != nil || rest.StatusCode != http.StatusPartialContent || rest.Header.Get("Content-Encoding") != "br" || !bytes.Equal(got, packed[1000:]) {
		t.Errorf("resuming: got %s %v and %d bytes (%v)", rest.Status, rest.Header, len(got), err)
	}
	other := request(t, "core.wasm", "", "Accept-Encoding", "gzip", "Range", "bytes=1000-", "If-Range", whole.Header.Get("ETag"))
	if other.StatusCode != http.StatusOK || other.Header.Get("Content-Encoding") != "gzip" || !strings.HasSuffix(other.Header.Get("ETag"), `.gzip"`) {
		t.Errorf("resuming in another encoding: got %s %v", other.Status, other.Header)
	}
}
