package program

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"quorumlab/protocols/enginetest/prereq"
)

const exportURL = "https://you.example/cs/course"

// teachersFolder returns a --lessons directory with a lesson that has figures, a translated one with attachments, and a lab.
func teachersFolder(t *testing.T) string {
	dir := t.TempDir()
	for _, args := range [][]string{{filepath.Join(dir, "week-3")}, {filepath.Join(dir, "homework"), "--lab"}} {
		if code, _, errs := run(t, append([]string{"lesson", "new"}, args...)...); code != 0 {
			t.Fatal(errs)
		}
	}
	for name, text := range map[string]string{
		"Неделя-1/lesson.md":      "# Выборы\n\nSee [the code](<my code.js>), [programs](/play/script) and [a typo](/lesons).\n\n![A ring](img/кольцо.svg)\n",
		"Неделя-1/lesson.de.md":   "# Wahlen\n\nSiehe [die Folien](folien.pdf).\n",
		"Неделя-1/img/кольцо.svg": `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30"/>`,
		"Неделя-1/my code.js":     `fetch("/lessons")`,
		"Неделя-1/folien.pdf":     "%PDF",
		"Неделя-1/grades.csv":     "private",
	} {
		writeLessonFile(t, dir, name, text)
	}
	return dir
}

func TestExportWritesTheWholeSiteWithoutBrokenLinks(t *testing.T) {
	prereq.Require(t, prereq.Site)
	t.Parallel()
	dir := t.TempDir()
	var out, errs bytes.Buffer
	if code := withStreams(nil, &out, &errs).Run(t.Context(), []string{"export", dir, "--url", exportURL + "/", "--lessons", teachersFolder(t)}); code != 0 {
		t.Fatalf("exit %d: %s", code, &errs)
	}
	if !regexp.MustCompile(`(?s)\d+ MB.*Next, publish .* at ` + exportURL + `/\n`).Match(out.Bytes()) {
		t.Errorf("the output lacks the size or the next step: %s", &out)
	}
	if progress := errs.String(); strings.Count(progress, "\n") > 8 || strings.Contains(progress, "\r") || !strings.Contains(progress, "/lessons/Неделя-1 links to /lesons, which does not exist") {
		t.Errorf("want a few lines of progress and one warning, got %q", progress)
	}

	site := os.DirFS(dir)
	for name, want := range map[string]string{
		".nojekyll":                            "",
		"404.html":                             ">Page not found</h1>",
		"element.js":                           `"/cs/course/assets/`,
		"sitemap.xml":                          "<loc>" + exportURL + "/lessons/week-3/</loc>",
		"lessons/week-3/index.html":            `<link rel="canonical" href="` + exportURL + `/lessons/week-3/">`,
		"lessons/elections/index.html":         `<meta http-equiv="Content-Security-Policy" content="default-src 'self';`,
		"lessons/Неделя-1/de/index.html":       "Wahlen",
		"lessons/Неделя-1/files/my code.js":    `fetch("/lessons")`,
		"docs/hosting/index.html":              `href="/cs/course/docs"`,
		"labs/reference/index.html":            `id="s-limits"`,
		"find/entries.json":                    `/cs/course/docs/hosting#`,
		"labs/homework/index.html":             "lab-editor",
		"scenarios/lesson/week-3/crash.json":   `"module":"raft"`,
		"scenarios/paxos/sandbox.json":         "cluster paxos",
		"embed/lesson/week-3/crash/index.html": exportURL + "/preview/lessons/week-3.png",
		"play/script/index.html":               `content="0; url=/cs/course/labs/new"`,
		"protocols/index.html":                 `content="0; url=/cs/course/play"`,
		"protocols/raft/scenarios/index.html":  `href="/cs/course/play/raft/leader-crash"`,
		"room/index.html":                      "Rooms need the Quorumlab server",
		"setup/index.html":                     "Rooms need the Quorumlab server",
		"teach/class/index.html":               "A 90-minute class",
		"teach/index.html":                     "Rooms need the Quorumlab server",
		"teach/elections/index.html":           "Rooms need the Quorumlab server",
	} {
		if data, err := fs.ReadFile(site, name); err != nil || !bytes.Contains(data, []byte(want)) {
			t.Errorf("%s lacks %s (%v)", name, want, err)
		}
	}

	checked := map[string]bool{exportURL + "/lesons": true}
	err := fs.WalkDir(site, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if strings.HasSuffix(name, "grades.csv") || strings.HasSuffix(name, ".py") {
			t.Errorf("%s is private", name)
		}
		data, err := fs.ReadFile(site, name)
		if len(data) > 25<<20 {
			t.Errorf("%s has %d bytes, more than some hosts accept", name, len(data))
		}
		for _, link := range linksIn(name, data) {
			to, err := (&url.URL{Scheme: "https", Host: "you.example", Path: "/cs/course/" + name}).Parse(link)
			if err != nil {
				return err
			}
			to.RawQuery, to.Fragment = "", ""
			if to.Host == "you.example" && !checked[to.String()] && !isExported(site, to.Path) {
				t.Errorf("%s links to %s, which is not in the export", name, link)
			}
			checked[to.String()] = true
		}
		return err
	})
	if err != nil || len(checked) < 1000 {
		t.Errorf("checked %d links: %v", len(checked), err)
	}
}

// isExported reports whether a static host has a file or an index page for a URL path.
func isExported(site fs.FS, urlPath string) bool {
	name, ok := strings.CutPrefix(urlPath, "/cs/course/")
	info, err := fs.Stat(site, path.Clean("./"+name))
	if err == nil && info.IsDir() {
		_, err = fs.Stat(site, path.Join(name, "index.html"))
	}
	return ok && err == nil
}

var (
	assetInCode   = regexp.MustCompile(`["'(]((?:\./|/[\w/]*)?[\w-]+-[A-Z2-7]{8}\.(?:js|css|wasm|woff2|html|svg))["')]`)
	sitemapEntry  = regexp.MustCompile(`<loc>(.*?)</loc>`)
	linkAttribute = map[string]bool{"href": true, "src": true, "action": true, "more": true}
)

// linksIn returns the URLs that a page, a script, a style sheet or the sitemap refers to.
func linksIn(name string, data []byte) (links []string) {
	if pattern := map[string]*regexp.Regexp{".js": assetInCode, ".css": assetInCode, ".xml": sitemapEntry}[path.Ext(name)]; pattern != nil {
		for _, m := range pattern.FindAllSubmatch(data, -1) {
			links = append(links, string(m[1]))
		}
	}
	if path.Ext(name) != ".html" {
		return links
	}
	for page := html.NewTokenizer(bytes.NewReader(data)); page.Next() != html.ErrorToken; {
		for _, more := page.TagName(); more; {
			var key, value []byte
			key, value, more = page.TagAttr()
			if linkAttribute[string(key)] || string(key) == "content" && bytes.HasPrefix(value, []byte("https://")) {
				links = append(links, string(value))
			}
		}
	}
	return links
}

func TestAnExportThatCannotFinishWritesNothing(t *testing.T) {
	prereq.Require(t, prereq.Site)
	dir, broken := filepath.Join(t.TempDir(), "site"), t.TempDir()
	writeLessonFile(t, broken, "week-1/lesson.md", "# A\n\n[Slides](missing.pdf)\n")
	for _, c := range []struct {
		args []string
		code int
		want string
	}{
		{nil, 2, "specify one directory"},
		{[]string{dir, "--url", "you.github.io/course"}, 2, "expected a URL such as"},
		{[]string{dir, "--url", "/a/../b"}, 2, "cannot contain . or .."},
		{[]string{dir, "--url", "/lessons"}, 2, "the site uses that path itself"},
		{[]string{dir, "--lessons", broken}, 1, "week-1/lesson.md:3: missing.pdf"},
		{[]string{broken}, 1, "is not empty"},
	} {
		if code, _, errs := run(t, append([]string{"export"}, c.args...)...); code != c.code || !strings.Contains(errs, c.want) {
			t.Errorf("%q: got exit %d, %s", c.args, code, errs)
		}
	}
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	var errs bytes.Buffer
	if code := withStreams(nil, &errs, &errs).Run(ctx, []string{"export", dir}); code != 1 || !strings.Contains(errs.String(), "interrupted") {
		t.Errorf("interrupted: got exit %d, %s", code, &errs)
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%s exists: %v", dir, err)
	}
}
