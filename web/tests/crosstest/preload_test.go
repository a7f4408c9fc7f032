package crosstest

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// A moduleCounter counts the downloads of WebAssembly modules. It holds back the element's script until the first one,
// which must therefore be a preload. It also delays modules, so that a second request would overlap.
type moduleCounter struct {
	downloads atomic.Int64
	url       string
}

func countModules(t *testing.T, behind http.Handler) *moduleCounter {
	c, requested := new(moduleCounter), make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".wasm") {
			if c.downloads.Add(1) == 1 {
				close(requested)
			}
			time.Sleep(2 * time.Second)
		} else if strings.Contains(r.URL.Path, "/assets/quorum-lab-") {
			select {
			case <-requested:
			case <-time.After(patience / 2):
				t.Error("the module is not requested until the page's script has run")
			}
		}
		behind.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	c.url = server.URL
	return c
}

func (c *moduleCounter) expect(p page, when string, want int64) {
	p.Helper()
	if got := c.downloads.Load(); got != want {
		p.Errorf("%s: %d downloads of modules, want %d", when, got, want)
	}
}

func TestEveryBrowserDownloadsAPreloadedModuleOnce(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		to, err := url.Parse(site)
		p.check(err)
		for _, path := range []string{"/", "/embed/mutex/contention"} {
			modules := countModules(p.T, httputil.NewSingleHostReverseProxy(to))
			p.figure(modules.url + path)
			modules.expect(p, path, 1)
		}
	})
}

// With streaming compilation, about one try in four hung.
func TestFirefoxStartsASandboxAfterLeavingTheHomePageAtOnce(t *testing.T) {
	t.Parallel()
	p := page{t, startFirefox(t)}
	for range 6 {
		p.visit("/")
		p.unsettled().click(`[...document.querySelectorAll('main a[href="/play/twophase"]')].find(a => a.getClientRects().length)`)
		p.untilNavigated("the sandbox to start", `location.pathname === '/play/twophase' && document.querySelector('quorum-lab').figure?.player`)
	}
}
