package browsertest

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"
)

// inFront starts a reverse proxy for the site and returns its URL. The handler can pass a request on to behind.
func inFront(t *testing.T, answer func(w http.ResponseWriter, r *http.Request, behind http.Handler)) string {
	t.Helper()
	to, err := url.Parse(site)
	if err != nil {
		t.Fatal(err)
	}
	behind := httputil.NewSingleHostReverseProxy(to)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { answer(w, r, behind) }))
	t.Cleanup(server.Close)
	return server.URL
}
