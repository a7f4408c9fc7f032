package devserver

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/server/internal/build/accept"
)

// What web/src/entry/reload.ts relies on.
const (
	scriptPath = "/_reload.js"
	socketPath = "/_reload"
	textHeader = "Quorumlab-Text" // a hash of a page's HTML, without the names of its files
)

// pageBrotli is the level at which the server compresses pages.
const pageBrotli = 4

// versions tell a page whether it is out of date.
type versions struct {
	Files  int64 `json:"files"`  // changes when every page must reload
	Server int64 `json:"server"` // changes when a page's HTML may have changed
}

// pages adds a script to each page, and sends the versions to that script whenever they change.
type pages struct {
	script []byte

	mu      sync.Mutex
	current versions
	changed chan struct{} // closed and replaced whenever current changes
}

func newPages(script []byte) *pages {
	// Starting from the time makes the pages of an earlier session reload, too.
	return &pages{script: script, current: versions{Files: time.Now().UnixMilli()}, changed: make(chan struct{})}
}

func (p *pages) update(change func(*versions)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(&p.current)
	close(p.changed)
	p.changed = make(chan struct{})
}

func (p *pages) versions() (current versions, changed <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.current, p.changed
}

// serve responds to the script's own requests, and reports whether r was one.
func (p *pages) serve(w http.ResponseWriter, r *http.Request) bool {
	switch r.URL.Path {
	case scriptPath:
		w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
		w.Header().Set("Cache-Control", "no-cache")
		_, _ = w.Write(p.script) // an error means that the client has gone
	case socketPath:
		p.sendVersions(w, r)
	default:
		return false
	}
	return true
}

// sendVersions serves a WebSocket. A long poll would use up the six connections that a browser's tabs share.
func (p *pages) sendVersions(w http.ResponseWriter, r *http.Request) {
	socket, err := new(websocket.Upgrader).Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has responded
	}
	defer socket.Close()
	closed := make(chan struct{})
	go func() {
		_, _, _ = socket.NextReader() // a page sends nothing, so this returns when it has gone
		close(closed)
	}()
	for {
		current, changed := p.versions()
		if err := socket.WriteJSON(current); err != nil {
			return
		}
		select {
		case <-changed:
		case <-closed:
			return
		}
	}
}

// withScript returns the request to forward in place of r, and a function that adds the script to its response.
func (p *pages) withScript(r *http.Request) (*http.Request, func(*http.Response) error) {
	// Read before the page is rendered: versions that are too old cost a reload, but newer ones would miss it.
	at, _ := p.versions()
	plain := r.Clone(r.Context())
	plain.Header.Del("Accept-Encoding")
	plain.Header.Del("If-None-Match")
	return plain, func(response *http.Response) error {
		if !strings.HasPrefix(response.Header.Get("Content-Type"), "text/html") {
			return nil
		}
		return addScript(response, at, accept.Encoding(r, "br", "gzip"))
	}
}

var assetURL = regexp.MustCompile(`/assets/[\w.-]+`)

func addScript(response *http.Response, at versions, encoding string) error {
	defer response.Body.Close()
	page, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("%.8x", sha256.Sum256(assetURL.ReplaceAll(page, nil)))
	tag := fmt.Sprintf(`<script defer src="%s" data-files="%d" data-server="%d" data-text="%s"></script>`,
		scriptPath, at.Files, at.Server, text)
	page = bytes.Replace(page, []byte("</head>"), []byte(tag+"</head>"), 1)
	if encoding != accept.Identity {
		page = accept.Pack(page, encoding, pageBrotli)
		response.Header.Set("Content-Encoding", encoding)
	}
	response.Header.Del("ETag")
	response.Header.Set(textHeader, text)
	response.Header.Set("Content-Length", strconv.Itoa(len(page)))
	response.Body, response.ContentLength = io.NopCloser(bytes.NewReader(page)), int64(len(page))
	return nil
}
