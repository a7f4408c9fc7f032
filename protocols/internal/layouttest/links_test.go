package layouttest

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// manualPages match the Markdown files of the manual. Lessons are tested in their own package.
var manualPages = []string{
	"README.md", "web/docs/*.md", "web/docs/*/*.md", "protocols/*/*/README.md",
	"server/cmd/assets/npm/README.md",
}

var (
	linkPattern = regexp.MustCompile(`\]\(([^):]+)\)`) // a colon would make it an absolute URL
	codeSpan    = regexp.MustCompile("`[^`]*`")
	notInAnchor = regexp.MustCompile(`[^a-z0-9 _-]`)
)

func TestEveryLinkInTheManualResolves(t *testing.T) {
	for _, problem := range checkLinks(t, repository) {
		t.Error(problem)
	}
}

func TestBrokenLinksAreReported(t *testing.T) {
	got := checkLinks(t, fstest.MapFS{
		"README.md":     {Data: []byte("[a](web/docs/a.md#one-two) [b](https://example.com)\n[`c`](gone.go) `[code](example.md)` [d](web/docs/a.md#three)")},
		"web/docs/a.md": {Data: []byte("## One, two\n[up](../../README.md) [here](#one-two)")},
	})
	want := []string{"README.md:2: broken link to gone.go", "README.md:2: broken link to web/docs/a.md#three"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func checkLinks(t *testing.T, root fs.FS) (problems []string) {
	for _, pattern := range manualPages {
		pages, err := fs.Glob(root, pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, page := range pages {
			for i, line := range readLines(t, root, page) {
				for _, link := range linkPattern.FindAllStringSubmatch(codeSpan.ReplaceAllString(line, ""), -1) {
					if !resolves(t, root, page, link[1]) {
						problems = append(problems, fmt.Sprintf("%s:%d: broken link to %s", page, i+1, link[1]))
					}
				}
			}
		}
	}
	return problems
}

// resolves reports whether a link on a page leads to a file or directory and, if it has an anchor, to a heading in that file.
func resolves(t *testing.T, root fs.FS, page, link string) bool {
	file, anchor, _ := strings.Cut(link, "#")
	target := page
	if file != "" {
		target = path.Join(path.Dir(page), file)
	}
	if _, err := fs.Stat(root, target); err != nil {
		return false
	}
	return anchor == "" || slices.ContainsFunc(readLines(t, root, target), func(line string) bool {
		level, title, _ := strings.Cut(line, " ")
		return strings.HasPrefix(level, "#") && strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(title), ""), " ", "-") == anchor
	})
}
