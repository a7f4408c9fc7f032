package browsertest

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/testkit"
)

// A browser is shared by tests, and started by the first that needs it.
type browser struct {
	ctx  context.Context // nil until it has started
	pool profilePool
}

var browsers struct {
	sync.Mutex
	full, cheapest browser
	wantFull       sync.Map // the names of top-level tests
}

// useFullBrowser opens the test's pages in a full browser and at full scale, as a reader sees them. It is for the smoke suite, and for
// tests of what the headless shell lacks: favicons and the back/forward cache.
func useFullBrowser(t testing.TB) { browsers.wantFull.Store(topLevelName(t), true) }

func topLevelName(t testing.TB) string {
	name, _, _ := strings.Cut(t.Name(), "/")
	return name
}

func usesFullBrowser(t testing.TB) bool {
	_, wanted := browsers.wantFull.Load(topLevelName(t))
	return wanted || isBenchmark(t)
}

func isBenchmark(t testing.TB) bool { return strings.HasPrefix(t.Name(), "Benchmark") }

func browserFor(t testing.TB) *browser {
	t.Helper()
	b := &browsers.cheapest
	if usesFullBrowser(t) {
		b = &browsers.full
	}
	browsers.Lock()
	defer browsers.Unlock()
	if b.ctx == nil {
		ctx, err := startBrowser(usesFullBrowser(t))
		if err != nil {
			t.Fatal(err)
		}
		b.ctx = ctx
	}
	return b
}

func startBrowser(full bool) (context.Context, error) {
	shareRenderers := chromedp.Flag("process-per-site", true) // among the tabs of a profile
	if full {
		return fixture.StartChromium(shareRenderers)
	}
	cheapest, err := testkit.Cheapest()
	if err != nil {
		return nil, err
	}
	return fixture.StartChromium(shareRenderers, cheapest)
}

// scale is how large the tab's page is drawn. Its layout is the same at any scale, and fewer pixels cost less.
func (p *tab) scale() float64 {
	if usesFullBrowser(p) {
		return 1
	}
	return 0.25
}
