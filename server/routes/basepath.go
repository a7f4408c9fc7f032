package routes

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"quorumlab/server/internal/build/accept"
	"quorumlab/server/internal/pages/sitelink"
)

// withBasePath serves a site whose public URL has a path, such as https://university.example/lab, by prefixing that path to every
// site URL in its responses. A reverse proxy may keep or strip the prefix in requests. An empty path leaves the site unchanged.
func withBasePath(path string, site http.Handler) http.Handler {
	if path == "" {
		return site
	}
	m := &basePathHandler{path: path, site: site}
	stripped := http.StripPrefix(path, m) // for a proxy that keeps the prefix
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path+"/", path+"/") {
			stripped.ServeHTTP(w, r)
		} else {
			m.ServeHTTP(w, r)
		}
	})
}

// places are the first parts of the site's addresses.
var places = []string{"about", "answers", "assets", "assignments", "builds", "classes", "design", "docs", "element.js", "embed", "evidence", "favicon.ico", "find", "glossary", "interview", "labs", "lessons", "map", "play", "preview", "protocols", "robots.txt", "roles", "room", "rooms", "scenarios", "setup", "sitemap.xml", "syllabus", "teach", "ws"}

// Path returns the base path of the site's public URL, such as "/lab", or "" if there is none.
func Path(address string) (string, error) {
	u, err := url.Parse(address)
	if err != nil {
		return "", err
	}
	path := strings.TrimRight(u.Path, "/")
	// Sites were hosted under these paths before their pages existed. There, they need a proxy that keeps the prefix.
	if first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/"); !slices.Contains([]string{"labs", "design", "roles", "assignments", "classes", "setup", "docs", "answers"}, first) && slices.Contains(places, first) {
		return "", fmt.Errorf("%s: the base path cannot start with /%s, because the site uses that path itself", address, first)
	}
	if path != "" && !validBasePath.MatchString(path) {
		return "", fmt.Errorf("%s: the base path may contain only letters, digits and -._~", address)
	}
	return path, nil
}

var (
	validBasePath = regexp.MustCompile(`^(/[A-Za-z0-9._~-]+)+$`)
	rewrittenFile = regexp.MustCompile(`\.(html|json|js|css)$`)

	// In scripts and style sheets, a site URL starts a string or follows the site's origin.
	pathInScript = regexp.MustCompile(`(["'(}` + "`" + `])(/(?:` + strings.ReplaceAll(strings.Join(places, "|"), ".", `\.`) + `)["'` + "`" + `/?#$)])`)
)

// basePathHandler rewrites a site's responses so that its URLs start with path.
type basePathHandler struct {
	path  string
	site  http.Handler
	cache sync.Map // rewritten immutable files, by ETag and encoding
}

func (m *basePathHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Upgrade") != "" || r.Method == http.MethodPost || attachmentPath.MatchString(r.URL.Path) || strings.HasSuffix(r.URL.Path, ".wasm") || strings.HasSuffix(r.URL.Path, ".woff2") {
		m.site.ServeHTTP(w, r) // these responses contain no URLs
		return
	}
	inner := r.Clone(r.Context())
	inner.Method = http.MethodGet // HEAD needs the body too, for Content-Length
	inner.Header.Set("Accept-Encoding", accept.Identity)
	if rewrittenFile.MatchString(r.URL.Path) {
		inner.Header.Del("Range") // rewriting changes the offsets
	}
	a := &basePathResponse{ResponseWriter: w, request: r, path: m.path}
	m.site.ServeHTTP(a, inner)
	if !a.buffered {
		return
	}

	h, encoding := w.Header(), accept.Encoding(r, "br", "gzip")
	body := m.rewrite(h, a.body.Bytes(), encoding)
	if encoding != accept.Identity {
		h.Set("Content-Encoding", encoding)
	}
	varyByEncoding(h)
	h.Del("Accept-Ranges")
	h.Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(a.status)
	if r.Method != http.MethodHead {
		_, _ = w.Write(body) // an error means that the client has disconnected
	}
}

// rewrite prefixes the URLs in body and compresses it with encoding.
func (m *basePathHandler) rewrite(h http.Header, body []byte, encoding string) []byte {
	key := ""
	if strings.Contains(h.Get("Cache-Control"), "immutable") && h.Get("ETag") != "" {
		key = h.Get("ETag") + " " + encoding
		if cached, ok := m.cache.Load(key); ok {
			return cached.([]byte)
		}
	}
	switch kind, _, _ := strings.Cut(h.Get("Content-Type"), ";"); kind {
	case "text/html", "application/json": // JSON contains HTML fragments
		body = sitelink.Prefix(body, m.path)
	case "text/javascript", "text/css":
		body = pathInScript.ReplaceAll(body, []byte("${1}"+m.path+"${2}"))
	}
	if encoding != accept.Identity {
		body = accept.Pack(body, encoding, pageBrotli)
	}
	if key != "" {
		m.cache.Store(key, body)
	}
	return body
}
