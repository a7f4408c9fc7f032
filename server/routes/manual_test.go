package routes

import (
	"io/fs"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/web/docs"
)

var (
	idAttribute   = regexp.MustCompile(` id="([^"]*)"`)
	linkAttribute = regexp.MustCompile(` (?:href|src)="([^"]*)"`)
)

func attributeValues(attribute *regexp.Regexp, html string) (values []string) {
	for _, m := range attribute.FindAllStringSubmatch(html, -1) {
		values = append(values, m[1])
	}
	return values
}

// manualPaths returns the path that each page of the manual should have, apart from the index.
func manualPaths(t *testing.T) []string {
	t.Helper()
	files, err := fs.Glob(docs.Files, "users/*.md")
	if err != nil || len(files) == 0 {
		t.Fatalf("no users' pages: %v", err)
	}
	paths := []string{"/docs/changelog"}
	for _, file := range files {
		paths = append(paths, "/docs/"+strings.TrimSuffix(strings.TrimPrefix(file, "users/"), ".md"))
	}
	return paths
}

func TestEveryUsersPageIsServedListedAndExported(t *testing.T) {
	s := start(t, nil)
	has(t, s, "/about", `href="/docs"`)
	for _, page := range manualPaths(t) {
		has(t, s, page, `<link rel="canonical" href="https://quorumlab.example`+page+`"`, "/assets/manual-", "</h1>")
		has(t, s, "/docs", `href="`+page+`"`)
		has(t, s, "/sitemap.xml", page+"</loc>")
		if !slices.Contains(s.StaticPaths(), page) {
			t.Errorf("an export lacks %s", page)
		}
	}
	for _, page := range []string{"/docs/architecture", "/docs/contributors/architecture", "/docs/hosting.md", "/docs/README"} {
		if r := s.ask(t, "GET", page); r.StatusCode != http.StatusNotFound {
			t.Errorf("%s: got %s, want 404", page, r.Status)
		}
	}
}

func TestAWrongAddressInTheManualListsItsPages(t *testing.T) {
	r := start(t, nil).ask(t, "GET", "/docs/%3Cb%3Eembeding")
	for _, want := range []string{"There is no page at /docs/&lt;b&gt;embeding.", `href="/docs/embedding"`} {
		if r.StatusCode != http.StatusNotFound || !strings.Contains(r.body, want) {
			t.Errorf("got %s, want 404 with %s", r.Status, want)
		}
	}
}

func TestEveryLinkIntoTheManualResolves(t *testing.T) {
	s := start(t, nil)
	ids := map[string][]string{} // by path
	idsAt := func(path string) []string {
		if _, fetched := ids[path]; !fetched {
			r := s.ask(t, "GET", path)
			if r.StatusCode != http.StatusOK {
				t.Errorf("%s: %s", path, r.Status)
			}
			ids[path] = attributeValues(idAttribute, r.body)
		}
		return ids[path]
	}
	for _, page := range append(manualPaths(t), "/docs", "/setup", "/teach", "/labs", "/design") {
		if own := idsAt(page); len(slices.Compact(slices.Sorted(slices.Values(own)))) != len(own) {
			t.Errorf("%s has an ID twice: %q", page, own)
		}
		for _, link := range attributeValues(linkAttribute, s.ask(t, "GET", page).body) {
			to, err := (&url.URL{Path: page}).Parse(link)
			if err != nil {
				t.Fatalf("%s: %v", page, err)
			}
			if to.IsAbs() || !strings.HasPrefix(to.Path, "/docs") {
				continue
			}
			if found := idsAt(to.Path); to.Fragment != "" && !slices.Contains(found, to.Fragment) {
				t.Errorf("%s links to %s, which has no such anchor", page, link)
			}
		}
	}
}

func TestTheReleasedReferenceURLsKeepTheirAnchorsAndAreNotListedTwice(t *testing.T) {
	s := start(t, nil)
	for _, c := range []struct{ path, canonical, anchors string }{
		{"/labs/reference", "/docs/python", `nodes functions checks what-a-search-explores state the-python-subset supported
			classes exceptions modules not-supported differences-from-python limits`},
		{"/labs/reference/scenarios", "/docs/scenarios", `statements actions durations-and-load faults crashes connections regions
			reconfiguration decisions reseeding goals-and-durability names-aliases-and-labels title-and-description chapters in-go-test`},
		{"/protocols/system", "/docs/systems", `declarations statements parts-and-their-commands caches sql
			locks-and-leader-election sagas two-phase-commit load-and-results the-audit routes-and-keys following-a-request
			in-the-player running-a-system limits`},
	} {
		has(t, s, c.path, `<link rel="canonical" href="https://quorumlab.example`+c.canonical+`"`)
		ids := attributeValues(idAttribute, s.ask(t, "GET", c.path).body)
		for anchor := range strings.FieldsSeq(c.anchors) {
			if !slices.Contains(ids, "s-"+anchor) {
				t.Errorf("%s#s-%s was released, and its heading is gone", c.path, anchor)
			}
		}
		if slices.Contains(s.indexedPaths(), c.path) || !slices.Contains(s.StaticPaths(), c.path) {
			t.Errorf("%s should be in an export, and not in the sitemap", c.path)
		}
	}
}
