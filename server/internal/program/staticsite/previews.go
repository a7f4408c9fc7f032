package staticsite

import (
	"context"
	"html"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

var previewTag = regexp.MustCompile(`<meta property="og:image" content="([^"]*)"`)

// notePreview records the link preview that a page refers to, if it has one.
func (e *export) notePreview(page []byte) {
	m := previewTag.FindSubmatch(page)
	if m == nil {
		return
	}
	path, err := url.PathUnescape(strings.TrimPrefix(html.UnescapeString(string(m[1])), e.Address.URL()))
	if err != nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.previews[path] = true
}

// writePreviews draws the link previews that the pages refer to.
func (e *export) writePreviews(ctx context.Context) error {
	return e.each(ctx, "Link previews", 0, slices.Sorted(maps.Keys(e.previews)), e.copyFile)
}
