package devserver

import (
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"time"

	"quorumlab/server/assets/manifest"
)

// serverHost stands for the current server in the URLs of the proxy's transport, which never resolves it.
const serverHost = "server.invalid"

// headerTime is how long a client may take to send a request's headers, as on the server itself.
const headerTime = 5 * time.Second

// A proxy forwards requests to whichever server is running.
type proxy struct {
	pages     *pages
	wanted    wanted
	transport *http.Transport
	public    *http.Server

	mu      sync.Mutex
	address string        // of the server; "" while requests are held
	moved   chan struct{} // closed and replaced whenever address changes
}

func newProxy(script []byte) *proxy {
	p := &proxy{pages: newPages(script), moved: make(chan struct{})}
	p.transport = &http.Transport{DialContext: p.dial, DisableCompression: true, MaxIdleConnsPerHost: 64}
	p.public = &http.Server{Handler: p, ReadHeaderTimeout: headerTime}
	return p
}

// serve accepts requests in the background, and calls stopped with the reason when it no longer does.
func (p *proxy) serve(l net.Listener, stopped func(error)) {
	go func() { stopped(p.public.Serve(l)) }()
}

func (p *proxy) close() {
	_ = p.public.Close() // nothing is left to do about a listener that fails to close
	p.transport.CloseIdleConnections()
}

// hold makes new requests wait until forwardTo is called.
func (p *proxy) hold() {
	p.forwardTo("")
	p.transport.CloseIdleConnections() // also those that were never used, for which a stopping server would wait
}

func (p *proxy) forwardTo(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.address = address
	close(p.moved)
	p.moved = make(chan struct{})
}

func (p *proxy) target() (address string, moved <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.address, p.moved
}

// dial connects to the server. It waits while there is none, and tries again if the server was replaced meanwhile.
func (p *proxy) dial(ctx context.Context, network, _ string) (net.Conn, error) {
	for {
		address, moved := p.target()
		if address != "" {
			conn, err := new(net.Dialer).DialContext(ctx, network, address)
			if _, current := p.target(); err == nil || current == moved {
				return conn, err
			}
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if p.pages.serve(w, r) {
		return
	}
	forward := httputil.ReverseProxy{
		Rewrite: func(out *httputil.ProxyRequest) {
			out.SetURL(&url.URL{Scheme: "http", Host: serverHost})
			out.SetXForwarded()
			out.Out.Host = r.Host
		},
		Transport: p.transport,
		ErrorLog:  log.New(io.Discard, "", 0), // mostly downloads that a reload has cut off
	}
	if module, ok := moduleAt(r.URL.Path); ok {
		p.wanted.add(module)
		forward.ModifyResponse = revalidate
	} else if mayBePage(r) {
		r, forward.ModifyResponse = p.pages.withScript(r)
	}
	forward.ServeHTTP(w, r)
}

// revalidate makes browsers ask for a module each time that a page needs it, so that the proxy knows which are in use.
func revalidate(response *http.Response) error {
	if strings.Contains(response.Header.Get("Cache-Control"), "immutable") {
		response.Header.Set("Cache-Control", "no-cache")
	}
	return nil
}

// mayBePage reports whether a browser would show the response as one of the site's pages.
func mayBePage(r *http.Request) bool {
	asksForHTML := strings.Contains(r.Header.Get("Accept"), "text/html")
	return r.Method == http.MethodGet && asksForHTML && !strings.HasPrefix(r.URL.Path, manifest.URLPrefix)
}
