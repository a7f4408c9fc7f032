package assets

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/internal/build/accept"
)

// Cache-Control values: cacheForever for a path with a content hash, cacheRevalidate for a path whose content can change,
// and cacheNever for a pending module, which has no hash to validate.
const (
	cacheForever    = "public, max-age=31536000, immutable"
	cacheRevalidate = "no-cache"
	cacheNever      = "no-store"
)

// Serve responds to a GET or HEAD with the file at path and reports whether it exists. If not, it writes nothing.
func (a *Assets) Serve(w http.ResponseWriter, r *http.Request, path string) bool {
	f, ok := a.files[path]
	if ok {
		f.serve(w, r, cacheForever)
	}
	return ok
}

// ServeNamed is like Serve, but finds the file by name, for a URL that stays the same across builds.
func (a *Assets) ServeNamed(w http.ResponseWriter, r *http.Request, name string) bool {
	m, ok := a.manifest.File(name)
	if ok {
		a.files[m.Path].serve(w, r, cacheRevalidate)
	}
	return ok
}

// serve responds with the file or the requested part. A Range applies to the encoded bytes, so a browser can resume a partial
// download.
func (f file) serve(w http.ResponseWriter, r *http.Request, caching string) {
	if f.Pending && !f.await(r.Context()) {
		w.Header().Set("Retry-After", "1")
		http.Error(w, "this engine is still being compiled", http.StatusServiceUnavailable)
		return
	}
	if f.Pending {
		caching = cacheNever
	}
	encoding, part := accept.Encoding(r, f.offers...), r.URL.Query().Get("part")
	name, open := f.Path, f.open
	if part != "" {
		name += "." + part
		open = func(encoding string) (content, error) { return f.part(part, encoding) }
	}
	var length int64
	c, err := open(encoding)
	if err == nil {
		defer c.Close()
		length, err = sizeOf(c)
	}
	switch {
	case errors.Is(err, errNoPart):
		http.Error(w, err.Error(), http.StatusNotFound)
		return
	case err != nil:
		http.Error(w, "the server cannot read "+f.Path+": it was removed or damaged after the server started", http.StatusInternalServerError)
		return
	}
	h := w.Header()
	h.Set("Content-Type", f.Type)
	h.Set("Cache-Control", caching)
	h.Set("Vary", "Accept-Encoding")
	if !f.Pending {
		h.Set("ETag", `"`+name+"."+encoding+`"`)
	}
	if f.Name == Own+".wasm" {
		h.Set("Quorumlab-Size", strconv.Itoa(f.Size)) // the worker already knows the other modules' sizes
	} else if f.Pending && part == "" {
		h.Set("Quorumlab-Size", strconv.FormatInt(length, 10))
	}
	f.admit(h)
	if encoding != accept.Identity {
		h.Set("Content-Encoding", encoding)
	}
	h.Set("Content-Length", strconv.FormatInt(length, 10)) // net/http omits it for encoded content
	ServeContent(w, r, c)
}

// A request for a pending module waits at most pendingWait, which is less than the 20 s after which a page gives up on a silent download.
const (
	pendingWait = 15 * time.Second
	pendingPoll = 100 * time.Millisecond
)

// await waits until the build has written a pending file, and reports whether it has.
func (f file) await(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, pendingWait)
	defer cancel()
	for b := f.bodies[accept.Identity]; ; {
		if c, err := b.open(); err == nil {
			return c.Close() == nil
		}
		select {
		case <-ctx.Done():
			return false
		case <-time.After(pendingPoll):
		}
	}
}

// Matches reports whether the request's If-None-Match header matches etag.
func Matches(r *http.Request, etag string) bool {
	for line := range strings.SplitSeq(strings.Join(r.Header.Values("If-None-Match"), ","), ",") {
		line = strings.TrimPrefix(strings.TrimSpace(line), "W/") // weak comparison: RFC 9110, section 13.1.2
		if line == etag || line == "*" {
			return true
		}
	}
	return false
}
