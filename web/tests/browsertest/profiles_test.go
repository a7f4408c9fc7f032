package browsertest

import (
	"context"
	"net/url"
	"slices"
	"sync"
	"testing"

	windows "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/testkit"
)

// A profile is a browser context that tests use one after another. A page in a new context has to start
// a renderer process and compile the same scripts and engines again, so a profile keeps its process and its caches.
// Everything else is new for each test: the tab, with its history, session storage and emulation, and the site's storage and cookies.
type profile struct {
	// anchor is a tab that stays open. It keeps the renderer process alive, which --process-per-site makes the other tabs share,
	// and it holds the modules that tests have used: V8 shares their compiled code for as long as something refers to it.
	anchor context.Context
	close  context.CancelFunc

	mu      sync.Mutex
	foreign []string // origins other than the site that pages have come from; nothing of theirs is cleared
	modules []string // the names of the modules that the current test has used
}

// profilesMax limits the pool's memory. Two tests of a room at a time need about this many; further tabs get a new context.
const profilesMax = 12

// A profilePool has the profiles of one browser.
type profilePool struct {
	sync.Mutex
	idle []*profile // the most recently used last
	size int        // idle and in use
}

// pooledProfile reserves a profile until the test ends. It returns the anchor, and a listener that the test's tab must have, or false
// if the pool is exhausted.
func (b *browser) pooledProfile(t testing.TB, address string) (anchor context.Context, listener func(event any), ok bool) {
	t.Helper()
	p, ok := b.pool.takeProfile(originOf(address))
	if !ok {
		return nil, nil, false
	}
	t.Cleanup(func() { b.pool.release(p, !t.Failed()) })
	if p.anchor == nil {
		if err := p.start(b.ctx); err != nil {
			t.Fatalf("creating a browser profile: %v", err)
		}
	}
	return p.anchor, p.listen, true
}

// takeProfile returns an idle profile, or else one that has yet to be started. A test's server can get a port that an earlier one
// had, so it skips profiles that have been to the origin: such a server always meets an empty cache and empty storage.
func (pool *profilePool) takeProfile(origin string) (*profile, bool) {
	pool.Lock()
	defer pool.Unlock()
	for i, p := range slices.Backward(pool.idle) {
		if !p.hasVisited(origin) {
			pool.idle = slices.Delete(pool.idle, i, i+1)
			return p, true
		}
	}
	if pool.size == profilesMax {
		return nil, false
	}
	pool.size++
	return new(profile), true
}

// release returns the profile to the pool if its test passed and it can be reset, and closes it otherwise.
func (pool *profilePool) release(p *profile, passed bool) {
	reusable := passed && p.reset()
	if reusable {
		reusable = holdModules(p.anchor, p.takeModules()) == nil
	}
	if !reusable {
		p.close()
	}
	pool.Lock()
	defer pool.Unlock()
	if reusable {
		pool.idle = append(pool.idle, p)
	} else {
		pool.size--
	}
}

func (p *profile) start(browser context.Context) error {
	p.anchor, p.close = chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	// The site's policy lets only its workers compile WebAssembly. This affects no other tab.
	if _, err := chromedp.Call(p.anchor, page.SetBypassCSP, page.SetBypassCSPParams{Enabled: true}); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(p.anchor, 2*patience)
	defer cancel()
	if err := hideToolbar(ctx); err != nil {
		return err
	}
	return chromedp.Do(ctx, chromedp.Navigate(site+"/healthz"))
}

// hideToolbar puts a tab's window in full screen. Otherwise the browser draws and animates its toolbar and tab strip for each page.
func hideToolbar(ctx context.Context) error {
	window, err := chromedp.Call(ctx, windows.GetWindowForTarget, windows.GetWindowForTargetParams{})
	if err != nil {
		return err
	}
	bounds := &windows.Bounds{WindowState: windows.WindowStateFullscreen}
	return testkit.Call(ctx, windows.SetWindowBounds, windows.SetWindowBoundsParams{WindowID: window.WindowID, Bounds: bounds})
}

// takeModules returns the modules that pages have used since the last call.
func (p *profile) takeModules() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	names := p.modules
	p.modules = nil
	return names
}

// reset clears what the site has stored, and reports whether another test can use the profile. It can't if a page is still open,
// such as a window that the test's page opened, or if the browser doesn't respond.
func (p *profile) reset() bool {
	ctx, cancel := context.WithTimeout(p.anchor, patience)
	defer cancel()
	anchor := chromedp.FromContext(ctx)
	targets, err := chromedp.Targets(ctx)
	if err != nil || slices.ContainsFunc(targets, func(i *target.Info) bool {
		return i.Type == "page" && i.BrowserContextID == anchor.BrowserContextID && i.TargetID != anchor.Target.TargetID
	}) {
		return false
	}
	if _, err := chromedp.Call(ctx, storage.ClearDataForOrigin, storage.ClearDataForOriginParams{Origin: site, StorageTypes: "all"}); err != nil {
		return false
	}
	// The renderer has its own copy of local storage, and hears only later that the browser has cleared it.
	left, err := chromedp.Run(ctx, chromedp.Evaluate[int](`localStorage.clear(), localStorage.length + document.cookie.length`))
	return err == nil && left == 0
}

// listen takes the events of a tab.
func (p *profile) listen(event any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch e := event.(type) {
	case *page.EventFrameNavigated:
		if origin := originOf(e.Frame.URL); origin != site && !slices.Contains(p.foreign, origin) {
			p.foreign = append(p.foreign, origin)
		}
	case *runtime.EventBindingCalled:
		if e.Name == moduleBinding {
			p.modules = append(p.modules, e.Payload)
		}
	}
}

func (p *profile) hasVisited(origin string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.foreign, origin)
}

func originOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return address
	}
	return u.Scheme + "://" + u.Host
}

// It is not parallel, so that each subtest gets the profile that the one before it has released.
func TestAReusedProfileKeepsItsCacheAndNothingElse(t *testing.T) {
	other := guest(t, "", nil)
	var used cdp.BrowserContextID
	profileOf := func(p *tab) cdp.BrowserContextID { return chromedp.FromContext(p.ctx).BrowserContextID }
	const sheet = `performance.getEntriesByName(document.querySelector('link[rel=stylesheet]').href)[0]`
	t.Run("a page stores things", func(t *testing.T) {
		p := open(t, "/about", phone)
		used = profileOf(p)
		call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: `window.injected = true`})
		p.run(`localStorage.left = sessionStorage.left = window.name = 'behind'; document.cookie = 'left=behind; max-age=3600';
				await new Promise(done => indexedDB.open('left').onsuccess = done)`)
		p.do(chromedp.Navigate(other))
		p.run(`localStorage.left = 'behind'`)
	})
	t.Run("the next finds none of them", func(t *testing.T) {
		p := open(t, "/about", desktop)
		if profileOf(p) != used {
			t.Fatal("the profile was not reused")
		}
		p.must("storage is empty", `localStorage.length + sessionStorage.length === 0 && document.cookie + window.name === ''`)
		p.must("no script or emulation is left", `!window.injected && navigator.maxTouchPoints === 0`)
		if n := get[int](p, `indexedDB.databases().then(all => all.length)`); n != 0 {
			t.Errorf("%d databases are left", n)
		}
		p.must("the style sheet came from the cache", sheet+`.transferSize === 0`)
	})
	t.Run("nor does another origin", func(t *testing.T) {
		openAt(t, other, desktop).must("storage is empty", `localStorage.length === 0`)
	})
	t.Run("a first visit has no cache", func(t *testing.T) {
		open(t, "/about", firstVisit(desktop)).must("the style sheet came from the server", sheet+`.transferSize > 0`)
	})
}
