package testkit

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/chromium"
	"quorumlab/web/tests/internal/browserpath"
)

// shortLivedPages tells V8 to skip work that pays only in a page that stays open for longer than a test's.
var shortLivedPages = []string{
	// WebAssembly functions run fifteen times as long before they are optimised, which was a third of the work of opening a page.
	"--wasm-tiering-budget=200000000",
	// Only the functions that run are validated. The tests of package wasm validate whole modules.
	"--wasm-lazy-validation",
	"--no-maglev",
	// Garbage is collected rarely and on one thread, and compiled code is kept.
	"--min-semi-space-size=16", "--initial-old-space-size=256", "--single-threaded-gc", "--no-incremental-marking",
	"--no-memory-reducer", "--no-flush-bytecode", "--no-flush-liftoff-code",
}

// StartChromium starts a browser for the fixture's lifetime, with flags that save CPU time and that no page can
// observe. Benchmarks of the engines must not use it.
func (f *Fixture) StartChromium(more ...chromedp.ExecAllocatorOption) (context.Context, error) {
	profile, err := os.MkdirTemp(f.Dir, "profile-")
	if err != nil {
		return nil, err
	}
	browser, stop, err := chromium.Start(profile, append(more,
		// Without a GPU, emulating one costs more than drawing in software.
		chromedp.Flag("disable-gpu", true),
		// A full browser would draw a tab strip and a toolbar in every window.
		chromedp.Flag("kiosk", true),
		// Frames are then not copied between processes.
		chromedp.Flag("in-process-gpu", true),
		chromedp.Flag("js-flags", strings.Join(shortLivedPages, " ")),
	)...)
	if err == nil {
		f.Cleanup(stop)
	}
	return browser, err
}

// Cheapest returns the option that starts the headless shell instead of a full browser, if this machine has it.
func Cheapest() (chromedp.ExecAllocatorOption, error) {
	path, err := browserpath.FindCheapest()
	return chromedp.ExecPath(path), err
}

// Lean turns off what the inspector records and few tests ask for: the tree of nodes, which chromedp's selectors need,
// and a copy of every response, including the modules.
func Lean(ctx context.Context) error {
	return errors.Join(
		Call(ctx, dom.Disable, cdp.Empty{}),
		Call(ctx, network.Enable, network.EnableParams{MaxTotalBufferSize: new(int64(1)), MaxResourceBufferSize: new(int64(1))}),
	)
}

// ChromiumPage returns the Page of the tab that ctx belongs to.
func ChromiumPage(t testing.TB, ctx context.Context) Page {
	return Page{TB: t, Eval: func(script string, result any) error {
		value, err := Evaluate[json.RawMessage](ctx, script)
		if err != nil {
			return err
		}
		return json.Unmarshal(value, result)
	}}
}

// Prepare makes a new tab behave as the focused one, which alone gets animation frames. The scripts will run in each
// document that it loads, before the document's own.
func Prepare(ctx context.Context, scripts ...string) error {
	err := errors.Join(
		Call(ctx, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true}),
		Call(ctx, page.BringToFront, cdp.Empty{}),
		Call(ctx, css.Disable, cdp.Empty{}), // chromedp has the inspector track every style sheet, which no test asks about
	)
	for _, script := range scripts {
		params := page.AddScriptToEvaluateOnNewDocumentParams{Source: script}
		err = errors.Join(err, Call(ctx, page.AddScriptToEvaluateOnNewDocument, params))
	}
	return err
}

// Call sends a DevTools command and discards its result.
func Call[P, R any](ctx context.Context, command cdp.Command[P, R], params P) error {
	_, err := chromedp.Call(ctx, command, params)
	return err
}

// Do performs steps in a tab. An error ends the test.
func Do(t testing.TB, ctx context.Context, steps ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	ctx, cancel := context.WithTimeout(ctx, 2*Patience)
	defer cancel()
	if err := chromedp.Do(ctx, steps...); err != nil {
		t.Fatal(err)
	}
}

// Evaluate evaluates an expression in a tab, and awaits it if it is a promise.
func Evaluate[T any](ctx context.Context, script string) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*Patience)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
}

// Get is like [Evaluate], but an error ends the test.
func Get[T any](t testing.TB, ctx context.Context, script string) T {
	t.Helper()
	value, err := Evaluate[T](ctx, script)
	if err != nil {
		t.Fatalf("%v, evaluating %s", err, script)
	}
	return value
}

// WatchConsole fails the test, when it ends, for each exception, error and warning in a tab's console. These include
// failed requests and policy violations. A message is ignored if it contains one of the allowed texts that is not empty.
func WatchConsole(t testing.TB, ctx context.Context, address string, allowed ...string) {
	var mu sync.Mutex
	var problems []string
	messages := chromedp.Console(ctx)
	go func() {
		for m, err := range messages {
			if err != nil {
				return // the tab is closed
			}
			text := m.String() + " " + m.URL
			expected := slices.ContainsFunc(allowed, func(s string) bool { return s != "" && strings.Contains(text, s) })
			if (m.IsException() || m.Type == "error" || m.Type == "warning") && !expected {
				mu.Lock()
				problems = append(problems, text)
				mu.Unlock()
			}
		}
	}()
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		for _, text := range problems {
			t.Errorf("in the console of the tab that opened %s: %s", address, text)
		}
	})
}
