package program

import (
	"encoding/xml"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/internal/content/shelf"
)

// sitemapPaths fetches the sitemap and returns its URLs without the public URL, which each must start with.
func sitemapPaths(t *testing.T, site, public string) []string {
	t.Helper()
	r, body := get(t, site+"/sitemap.xml")
	var set struct {
		XMLName xml.Name `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		URLs    []string `xml:"url>loc"`
	}
	if err := xml.Unmarshal(body, &set); err != nil || !strings.HasPrefix(r.Header.Get("Content-Type"), "application/xml") {
		t.Fatalf("%s, %s: %v", r.Status, r.Header.Get("Content-Type"), err)
	}
	var paths []string
	for _, u := range set.URLs {
		path, ok := strings.CutPrefix(u, public+"/")
		if !ok {
			t.Fatalf("%s is not under %s", u, public)
		}
		paths = append(paths, "/"+path)
	}
	return paths
}

func TestCrawlersFindEveryPageUnderABasePathAndNoRoom(t *testing.T) {
	const public = "https://university.example/depts/lab"
	own := t.TempDir()
	if err := shelf.Begin(filepath.Join(own, "week-one")); err != nil {
		t.Fatal(err)
	}
	site := served(t, "--url", public, "--lessons", own) + "/depts/lab"

	const want = "User-agent: *\nDisallow: /depts/lab/room\nDisallow: /depts/lab/assignments/\nDisallow: /depts/lab/builds/\nDisallow: /depts/lab/find?\n\nSitemap: " + public + "/sitemap.xml\n"
	if _, robots := get(t, site+"/robots.txt"); string(robots) != want {
		t.Errorf("robots.txt is\n%s\nwant\n%s", robots, want)
	}

	paths := sitemapPaths(t, site, public)
	for _, want := range []string{"/", "/lessons/elections", "/teach/elections", "/lessons/week-one", "/protocols/raft", "/play/raft/leader-crash"} {
		if !slices.Contains(paths, want) {
			t.Errorf("the sitemap lacks %s", want)
		}
	}
	if !slices.ContainsFunc(paths, func(p string) bool { return strings.HasPrefix(p, "/interview/") }) {
		t.Error("the sitemap lists no interview question")
	}

	// Pages with the same first segment and depth share a handler, so fetch one of each kind.
	type kind struct {
		section string
		depth   int
	}
	listed, fetched := map[string]bool{}, map[kind]bool{}
	for _, path := range paths {
		if listed[path] || strings.HasPrefix(path, "/room") {
			t.Errorf("%s is listed twice, or is a room", path)
		}
		listed[path] = true
		if k := (kind{strings.Split(path, "/")[1], strings.Count(path, "/")}); !fetched[k] {
			fetched[k] = true
			r, page := get(t, site+path)
			if r.StatusCode != http.StatusOK || !strings.Contains(string(page), `<link rel="canonical" href="`+public+path+`"`) {
				t.Errorf("%s: got %s, want a page with this canonical URL", path, r.Status)
			}
		}
	}
}
