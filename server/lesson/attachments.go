package lesson

import (
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/renderer"
	"golang.org/x/text/unicode/norm"
)

// AttachmentMax is the size limit of an image or attachment, in bytes.
const AttachmentMax = 50 << 20

var (
	// sitePath excludes what browsers read as another host: //host, /\host, and those with a tab in between.
	sitePath     = regexp.MustCompile(`^/(?:$|[^/\\\x00-\x1f])`)
	externalLink = regexp.MustCompile(`(?i)^(https?://|mailto:)`)
	otherLesson  = regexp.MustCompile(`^\.\./([^/.#][^/#]*)(?:/|/lesson\.md)?(#.*)?$`)
	// escaped is a backslash escape. Markdown's decoder would also replace entities, which in a file's name stand for themselves.
	escaped = regexp.MustCompile(`\\([[:punct:]])`)
)

// ImageType returns the media type of an image that pages can show, or "" for any other file.
func ImageType(name string) string {
	switch ext := strings.ToLower(path.Ext(name)); ext {
	case ".png", ".gif", ".webp", ".avif", ".jpeg":
		return "image/" + ext[1:]
	case ".jpg":
		return "image/jpeg"
	case ".svg":
		return "image/svg+xml"
	}
	return ""
}

// attach records that the lesson refers to a file in its folder. It returns the file's name, and its URL escaped for HTML.
func (p *parser) attach(to string) (name, href string, err error) {
	u, err := url.Parse(escaped.ReplaceAllString(to, "$1"))
	if err != nil || u.Scheme != "" || u.Host != "" {
		return "", "", errors.New("expected a file in the lesson's folder")
	}
	name = path.Clean(u.Path)
	if !fs.ValidPath(name) || strings.Contains("/"+name, "/.") || strings.Contains(name, `\`) {
		return "", "", errors.New("the file must be inside the lesson's folder, and not hidden")
	}
	var info fs.FileInfo
	for _, name = range []string{name, norm.NFC.String(name), norm.NFD.String(name)} { // macOS decomposes accents
		if info, err = fs.Stat(p.files, p.lesson.ID+"/"+name); err == nil {
			break
		}
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", "", errors.New("no such file in the lesson's folder")
	case err != nil:
		return "", "", err
	case !info.Mode().IsRegular():
		return "", "", errors.New("not a regular file")
	case info.Size() > AttachmentMax:
		return "", "", fmt.Errorf("file is too large: %d bytes, limit %d MB", info.Size(), AttachmentMax>>20)
	}
	p.lesson.Attachments = append(p.lesson.Attachments, name)
	served := url.URL{Path: "/lessons/" + p.lesson.ID + "/files/" + name, Fragment: u.Fragment}
	return name, html.EscapeString(served.String()), nil
}

// relativeLink returns the opening tag of a link to an attachment, or to the lesson in a neighboring folder.
func (p *parser) relativeLink(n ast.Node, to string) string {
	if m := otherLesson.FindStringSubmatch(to); m != nil && !strings.Contains(m[1], ".") {
		return `<a href="/lessons/` + html.EscapeString(m[1]+m[2]) + `">`
	}
	_, href, err := p.attach(to)
	if err != nil {
		p.problem(p.lineOfInline(n), "%s: invalid link: %v; link to a file, an event such as two-leaders@278.465ms#1, a path on this site, or an https:, http: or mailto: URL", to, err)
	}
	return `<a href="` + href + `">`
}

// fragment resolves #setup, as other Markdown tools name a heading, to the heading's ID.
func (p *parser) fragment(to string) string {
	if name, err := url.PathUnescape(to); err == nil && p.slugs[slug(name)] {
		return "#s-" + slug(name)
	}
	return to
}

func (m marks) image(w io.Writer, source []byte, n ast.Node, entering bool, _ renderer.Context) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	p, to := m.p, n.(*ast.Image).Destination.Str(source)
	if !p.lesson.Custom {
		p.problem(p.lineOfInline(n), "images are not allowed; use a figure block")
		return ast.WalkSkipChildren, nil
	}
	name, src, err := p.attach(to)
	if err == nil && ImageType(name) == "" {
		err = errors.New("expected PNG, JPEG, GIF, WebP, AVIF or SVG")
	}
	if err != nil {
		p.problem(p.lineOfInline(n), "image %s: %v", to, err)
		return ast.WalkSkipChildren, nil
	}
	size := ""
	if width, height := imageSize(p.files, p.lesson.ID+"/"+name); width > 0 && height > 0 {
		size = fmt.Sprintf(` width="%d" height="%d" loading="lazy"`, width, height)
	}
	_, err = fmt.Fprintf(w, `<img src="%s" alt="%s"%s>`, src, html.EscapeString(textOf(n, source)), size)
	return ast.WalkSkipChildren, err
}
