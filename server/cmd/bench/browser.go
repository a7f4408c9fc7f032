package main

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"quorumlab/wasm/modules"
)

//go:embed workloads.js
var workloadsScript string

// A browser runs modules in tabs of Chromium, which it starts on first use with a profile in dir.
type browser struct {
	dir  string
	ctx  context.Context
	stop context.CancelFunc
}

// start runs the project's browser finder as a command, because server/ may not import web/.
func (b *browser) start() error {
	finder := exec.Command("go", "run", "./web/tests/internal/findbrowser")
	finder.Stderr = os.Stderr
	path, err := finder.Output()
	if err != nil {
		return fmt.Errorf("finding a browser: %w", err)
	}
	allocator, free := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(strings.TrimSpace(string(path))),
		chromedp.UserDataDir(filepath.Join(b.dir, "profile")),
		chromedp.Flag("disable-component-update", true),
		chromedp.NoSandbox, // as in the tests; the pages are our own
	)...)
	ctx, cancel := chromedp.NewContext(allocator)
	b.ctx, b.stop = ctx, func() { cancel(); free() }
	return chromedp.Do(ctx)
}

func (b *browser) close() {
	if b.stop != nil {
		b.stop()
	}
}

// A tab runs one module on its main thread, whose CPU time the browser reports.
type tab struct {
	ctx   context.Context
	close context.CancelFunc
}

// open starts a module in a new tab, with the input for the phases of workloads.js.
func (b *browser) open(module []byte, gogc string, input map[string]string) (t tab, err error) {
	if b.ctx == nil {
		if err := b.start(); err != nil {
			return t, err
		}
	}
	file, err := modules.Exec()
	if err != nil {
		return t, err
	}
	wasmExec, err := os.ReadFile(file)
	if err != nil {
		return t, err
	}
	inputJSON, err := json.Marshal(input)
	if err != nil {
		return t, err
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/module.wasm" {
			w.Header().Set("Content-Type", "application/wasm")
			_, _ = w.Write(module) // the tab reports a failed download
			return
		}
		fmt.Fprintf(w, "<!doctype html><meta charset=utf-8><script>%s</script><script>%s</script>", wasmExec, workloadsScript)
	}))
	defer server.Close()

	t.ctx, t.close = chromedp.NewContext(b.ctx)
	if err = chromedp.Do(t.ctx, chromedp.Navigate(server.URL)); err == nil {
		_, err = chromedp.Call(t.ctx, performance.Enable, performance.EnableParams{})
	}
	if err == nil {
		_, _, err = timed[bool](t, fmt.Sprintf("load('/module.wasm', %q, %s)", gogc, inputJSON))
	}
	if err != nil {
		t.close()
	}
	return t, err
}

// timed evaluates a script, and returns its value and the seconds of CPU time that the tab's main thread used.
func timed[T any](t tab, script string) (value T, seconds float64, err error) {
	ctx, cancel := context.WithTimeout(t.ctx, 2*time.Minute)
	defer cancel()
	before, err := threadTime(ctx)
	if err != nil {
		return value, 0, err
	}
	if value, err = chromedp.Run(ctx, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise)); err != nil {
		return value, 0, err
	}
	after, err := threadTime(ctx)
	return value, after - before, err
}

func threadTime(ctx context.Context) (float64, error) {
	all, err := chromedp.Call(ctx, performance.GetMetrics, cdp.Empty{})
	if err != nil {
		return 0, err
	}
	for _, m := range all.Metrics {
		if m.Name == "ThreadTime" {
			return m.Value, nil
		}
	}
	return 0, errors.New("the browser does not report the metric ThreadTime")
}
