package staticsite

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/internal/pages/sitelink"
)

// These patterns cannot match user text, because pages escape its quotation marks and angle brackets.
var (
	pageURL     = regexp.MustCompile(`(<(?:link rel="canonical" href|meta property="og:url" content)="[^"]*[^"/])"`)
	absoluteTag = regexp.MustCompile(`<link rel="canonical"[^>]*>|<meta (?:property="og:(?:url|image)|name="twitter:card)[^>]*>`)
)

// loadScripts prepares the scripts that page adds.
func (e *export) loadScripts(context.Context) (err error) {
	if e.wrongPath, err = e.Server.Assets.Data("wrong-path.js"); err != nil {
		return err
	}
	url, err := e.assetURL("embed-origin.js")
	e.originScript = `<script defer src="` + url + `" data-placeholder="` + unknownOrigin + `"></script>`
	return err
}

// page returns the page for path as a static host serves it. path is "" for 404.html.
func (e *export) page(path string, r *response) []byte {
	body, head := e.queries.apply(path, r.body.Bytes()), strings.Join(e.head, "")
	if e.Address.Origin == "" {
		if body = absoluteTag.ReplaceAll(body, nil); bytes.Contains(body, []byte(unknownOrigin)) {
			head += e.originScript
		}
	} else {
		body = pageURL.ReplaceAll(body, []byte(`$1/"`)) // a static host redirects to the URL with a final slash
		e.notePreview(body)
	}
	// Before the page's own scripts, so that these run first.
	body = bytes.Replace(body, []byte("<script "), []byte(head+"<script "), 1)
	body = bytes.Replace(body, []byte("<html "), []byte("<html data-static "), 1)
	const charset = `<meta charset="utf-8">`
	hash := sha256.Sum256(e.wrongPath)
	policy := policyTag(r.header, "script-src 'self' 'sha256-"+base64.StdEncoding.EncodeToString(hash[:])+"'")
	body = bytes.Replace(body, []byte(charset), []byte(charset+policy+`<meta name="referrer" content="same-origin">`), 1)
	// After the viewport, which the script keeps, and before anything that the browser would fetch.
	return bytes.Replace(body, []byte("<title>"), []byte(e.wrongPathTag(path)+"<title>"), 1)
}

func (e *export) wrongPathTag(path string) string {
	attributes := `data-base="` + e.Address.Base + `"`
	if path != "" {
		attributes += ` data-path="` + html.EscapeString(escaped(strings.TrimSuffix(path, "/"))) + `"`
	}
	return "<script " + attributes + ">" + string(e.wrongPath) + "</script>"
}

// policyTag returns a response's Content-Security-Policy, plus more directives, as a meta tag. That cannot have frame-ancestors.
func policyTag(h http.Header, more ...string) string {
	directives := slices.DeleteFunc(strings.Split(h.Get("Content-Security-Policy"), "; "), func(d string) bool { return strings.HasPrefix(d, "frame-ancestors") })
	return `<meta http-equiv="Content-Security-Policy" content="` + strings.Join(append(directives, more...), "; ") + `">`
}

// links returns the paths on this site that a page refers to, other than assets.
func (e *export) links(page []byte) (paths []string) {
	for _, link := range sitelink.Paths(page) {
		path, err := url.PathUnescape(html.UnescapeString(link))
		path, ok := strings.CutPrefix(path, e.Address.Base+"/")
		if err == nil && ok && !strings.HasPrefix(path, "assets/") && !strings.HasPrefix(path, "/") {
			paths = append(paths, "/"+strings.TrimSuffix(path, "/"))
		}
	}
	return paths
}

// redirectPage returns a page that does what a redirect to location would.
func (e *export) redirectPage(location string) []byte {
	return fmt.Appendf(nil, `<!doctype html><html data-static lang="en"><meta charset="utf-8"><meta name="robots" content="noindex">`+
		`<link rel="icon" href="data:,">`+ // or the browser requests /favicon.ico, which may be outside the site
		`<meta http-equiv="refresh" content="0; url=%[1]s"><title>Redirecting</title><a href="%[1]s">Continue to %[1]s</a></html>`, html.EscapeString(location))
}
