package drawtest

import (
	"io"
	"net/http"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/bridge"
)

// TestConsoles runs the checks of consoles.ts on the protocol terminal.
func TestConsoles(t *testing.T) {
	b := bridge.New([]*engine.Protocol{&terminal})
	var turn sync.Mutex
	ctx := pageOf(t, "consoles", func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/ask" {
			return false
		}
		request, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		turn.Lock()
		defer turn.Unlock()
		_, _ = w.Write(b.Handle(request))
		return true
	})
	names, err := chromedp.Run(ctx, chromedp.Evaluate[[]string]("Object.keys(checks)"))
	if err != nil || len(names) == 0 {
		t.Fatalf("the page has no checks: %v", err)
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			if _, err := chromedp.Run(ctx, chromedp.Evaluate[bool]("checks."+name+"().then(() => true)", chromedp.EvalAwaitPromise)); err != nil {
				t.Error(err)
			}
		})
	}
}
