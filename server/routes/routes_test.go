package routes

import (
	"net/http"
	"strings"
	"testing"
)

func TestFaviconIsTheSiteIconAndIsNotCachedForever(t *testing.T) {
	r := start(t, nil).ask(t, http.MethodGet, "/favicon.ico")
	if r.StatusCode != http.StatusOK || r.Header.Get("Content-Type") != "image/svg+xml" || r.body != "the bytes of favicon.svg" {
		t.Errorf("got %s, %s, %q", r.Status, r.Header.Get("Content-Type"), r.body)
	}
	if caching := r.Header.Get("Cache-Control"); strings.Contains(caching, "immutable") {
		t.Errorf("Cache-Control is %q, but the URL has no content hash", caching)
	}
}
