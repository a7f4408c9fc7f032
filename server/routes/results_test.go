package routes

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestResultsPagesAreNotIndexedOrExported(t *testing.T) {
	served, exported := rich(t), start(t, func(s *Server) { s.Static = true })
	for path, want := range map[string]string{"/room/khd472m/results": `data-code="KHD472M"`, "/assignments/abc/results": `data-homework="abc"`, "/classes/abc": `data-class="abc"`} {
		r := served.ask(t, "GET", path)
		if r.StatusCode != http.StatusOK || !strings.Contains(r.body, want) {
			t.Errorf("%s: got %d, and want a page with %s", path, r.StatusCode, want)
		}
		if r.Header.Get("X-Robots-Tag") != "noindex" || strings.Contains(r.body, `rel="canonical"`) {
			t.Errorf("%s is offered to search engines", path)
		}
		if _, pattern := exported.routes().Handler(httptest.NewRequest("GET", path, nil)); pattern != "/" {
			t.Errorf("an exported site has the route %s", pattern)
		}
	}
	if r := served.ask(t, "GET", "/room/hello/results"); r.StatusCode != http.StatusNotFound {
		t.Errorf("an invalid code: got %d", r.StatusCode)
	}
}
