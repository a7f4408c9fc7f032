package routes

import (
	"net/http"
	"strings"
	"testing"
)

func TestWithoutAPublicURLCrawlersGetTheRequestedHost(t *testing.T) {
	s := start(t, func(s *Server) { s.URL = "" })
	for path, want := range map[string]string{
		"/robots.txt":  "Disallow: /room\nDisallow: /assignments/\nDisallow: /builds/\nDisallow: /find?\n\nSitemap: http://" + s.site + "/sitemap.xml\n",
		"/sitemap.xml": "<loc>http://" + s.site + "/play/raft/leader-crash</loc>",
	} {
		if r := s.ask(t, http.MethodGet, path); r.StatusCode != http.StatusOK || !strings.Contains(r.body, want) {
			t.Errorf("%s: got %s, want %q in\n%s", path, r.Status, want, r.body)
		}
	}
}
