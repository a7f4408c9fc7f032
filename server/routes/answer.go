package routes

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
	"quorumlab/server/internal/pages"
)

// frame is what every page shares.
func (s *Server) frame(r *http.Request, title, description string) pages.Frame {
	title, description = strings.ReplaceAll(title, "`", ""), strings.ReplaceAll(description, "`", "") // tabs and link previews show plain text
	f := pages.Frame{Title: title, Description: description, Path: r.URL.Path, Words: s.words, Marks: s.marks, LoadFirst: s.first, Thumbnails: s.thumbnails, Files: s.files, Static: s.Static}
	if s.URL != "" {
		f.Canonical = s.URL + r.URL.EscapedPath()
	}
	return s.previewed(r, f, homePreview)
}

// reader is the frame of a page to read.
func (s *Server) reader(r *http.Request, title, description string) pages.Frame {
	f := s.frame(r, title, description)
	f.Styles = append(f.Styles, s.files.Reading)
	return f
}

// asked is the frame of a page with the finder.
func (s *Server) asked(f pages.Frame) pages.Frame {
	f.Asks = true
	f.Styles = append(f.Styles, s.files.Lists)
	f.Scripts = append(f.Scripts, s.files.Finder)
	return f
}

// figured is the frame of a page with a figure.
func (s *Server) figured(f pages.Frame) pages.Frame {
	f.Scripts = append(f.Scripts, s.files.Player)
	f.Preloads = append(f.Preloads, s.files.PlayerNeeds...)
	return f
}

// engine returns a module for a page to preload. Only a page that starts a figure as it opens should do so.
func (s *Server) engine(module string) pages.Engine {
	if s.Static {
		// A first visit's preload bypasses the service worker, and WebKit then downloads the module again for offline use.
		return pages.Engine{}
	}
	if module == assets.Own { // the worker knows it only by its name, without a hash
		return pages.Engine{Module: module, URL: manifest.URLPrefix + module + ".wasm"}
	}
	url, err := s.Assets.URL(module + ".wasm")
	if err != nil {
		return pages.Engine{} // the figure reports a missing module
	}
	return pages.Engine{Module: module, URL: url}
}

// page renders a page whole before the first byte leaves, so that one that can't be rendered is an error page and not
// half a page. A browser keeps it and asks each time whether it still holds.
func (s *Server) page(w http.ResponseWriter, r *http.Request, status int, page templ.Component) {
	var body bytes.Buffer
	if err := page.Render(r.Context(), &body); err != nil {
		s.Log.ErrorContext(r.Context(), "rendering", slog.String("id", requestID(r)), slog.Any("error", err))
		http.Error(w, "The server couldn’t render this page. Search the server log for request ID "+requestID(r)+".", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	s.answer(w, r, status, body.Bytes())
}

// pageBrotli takes well under a millisecond for a page.
const pageBrotli = 4

// answer sends text that may change with the next version of the site: compressed as the client likes it, not to be
// used again without asking, and not sent again to a client that has it.
func (s *Server) answer(w http.ResponseWriter, r *http.Request, status int, body []byte) {
	encoding := accept.Encoding(r, "br", "gzip")
	h := w.Header()
	h.Set("Vary", "Accept-Encoding")
	h.Set("Cache-Control", "no-cache")
	if status == http.StatusOK {
		sum := sha256.Sum256(body)
		etag := `"` + base64.RawURLEncoding.EncodeToString(sum[:12]) + "." + encoding + `"`
		h.Set("ETag", etag)
		if assets.Matches(r, etag) {
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}
	if encoding != accept.Identity {
		h.Set("Content-Encoding", encoding)
		body = accept.Pack(body, encoding, pageBrotli)
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	_, _ = w.Write(body) // net/http keeps it back for HEAD; an error is the client gone: nobody is left to tell
}
