package devserver

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// through returns the proxy's response to a request, with handler as the server.
func through(t *testing.T, r *http.Request, handler http.HandlerFunc) *httptest.ResponseRecorder {
	t.Helper()
	server := httptest.NewServer(handler)
	defer server.Close()
	p := newProxy(nil)
	defer p.close()
	p.forwardTo(server.Listener.Addr().String())
	w := httptest.NewRecorder()
	p.ServeHTTP(w, r)
	return w
}

func TestTheServerSeesTheClientsAddressAndHost(t *testing.T) {
	r := httptest.NewRequest(http.MethodGet, "http://classroom.example:8080/room", nil)
	r.RemoteAddr = "192.0.2.7:4000"
	r.Header.Set("X-Forwarded-For", "198.51.100.1")
	w := through(t, r, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, r.Host, " ", r.Header.Values("X-Forwarded-For"))
	})
	if got, want := w.Body.String(), "classroom.example:8080 [192.0.2.7]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyPagesGetTheScriptAndTheirHashIgnoresFileNames(t *testing.T) {
	open := func(path, contentType, body string) *httptest.ResponseRecorder {
		r := httptest.NewRequest(http.MethodGet, path, nil)
		r.Header.Set("Accept", "text/html")
		return through(t, r, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", contentType)
			fmt.Fprint(w, body)
		})
	}
	const page = `<head><link href="/assets/site-AAAAAAAA.css"></head>Raft`
	first := open("/", "text/html", page)
	hash := first.Header().Get(textHeader)
	if body := first.Body.String(); hash == "" || !strings.Contains(body, `data-text="`+hash+`"></script></head>`) {
		t.Errorf("got %s, with the hash %q", body, hash)
	}
	if open("/", "text/html", strings.Replace(page, "AAAAAAAA", "BBBBBBBB", 1)).Header().Get(textHeader) != hash {
		t.Error("the hash depends on a file's name")
	}
	if open("/", "text/html", page+"!").Header().Get(textHeader) == hash {
		t.Error("the hash does not depend on the text")
	}
	for path, contentType := range map[string]string{"/assets/engine-AAAAAAAA.html": "text/html", "/scenarios/a.txt": "text/plain"} {
		if got := open(path, contentType, page).Body.String(); got != page {
			t.Errorf("%s was changed to %s", path, got)
		}
	}
}

func TestBrowsersAskForAModuleEachTime(t *testing.T) {
	for path, want := range map[string]string{"/assets/core-AAAAAAAA.wasm": "no-cache", "/assets/site-AAAAAAAA.css": "immutable"} {
		w := through(t, httptest.NewRequest(http.MethodGet, path, nil), func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Cache-Control", "immutable")
		})
		if got := w.Header().Get("Cache-Control"); got != want {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}
