package routes

import (
	"bytes"
	"net/http"
	"strings"
)

// A basePathResponse buffers text, which basePathHandler rewrites and compresses. It passes through everything else: images and other
// compressed formats, downloads, ranges, and responses without a body.
type basePathResponse struct {
	http.ResponseWriter
	request  *http.Request
	path     string
	status   int // 0 until the header is written
	buffered bool
	body     bytes.Buffer
}

func (a *basePathResponse) WriteHeader(status int) {
	if a.status != 0 {
		return
	}
	h := a.Header()
	if to := h.Get("Location"); strings.HasPrefix(to, "/") && !strings.HasPrefix(to, "//") {
		h.Set("Location", a.path+to)
	}
	a.status = status
	switch {
	case status == http.StatusNotModified:
		// A weak tag means that the client's copy was buffered, and a 304 repeats that response's headers.
		if strings.Contains(strings.Join(a.request.Header.Values("If-None-Match"), ","), "W/"+h.Get("ETag")) {
			varyByEncoding(h)
		}
	case status != http.StatusPartialContent && isText(h.Get("Content-Type")) && !strings.HasPrefix(h.Get("Content-Disposition"), "attachment"):
		a.buffered = true
		return
	}
	a.ResponseWriter.WriteHeader(status)
}

func (a *basePathResponse) Write(b []byte) (int, error) {
	a.WriteHeader(http.StatusOK)
	if a.buffered {
		return a.body.Write(b)
	}
	return a.ResponseWriter.Write(b)
}

// isText reports whether a content type is worth compressing.
func isText(contentType string) bool {
	kind, _, _ := strings.Cut(contentType, ";")
	return strings.HasPrefix(kind, "text/") || kind == "application/json" || kind == "application/xml" || kind == "image/svg+xml"
}

// varyByEncoding marks a response as one of several encodings. They share one ETag, so it becomes weak.
func varyByEncoding(h http.Header) {
	h.Set("Vary", "Accept-Encoding")
	if tag := h.Get("ETag"); tag != "" {
		h.Set("ETag", "W/"+strings.TrimPrefix(tag, "W/"))
	}
}
