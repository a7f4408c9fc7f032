// Package chromium starts the browser in which pages are tested, measured and pictured.
package chromium

import (
	"context"
	"fmt"
	"time"

	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/browserpath"
)

// BrowserEnv is the environment variable that chooses the browser, by command name or path.
const BrowserEnv = browserpath.Env

// startsMax is how often a browser is started: now and then one dies at once.
const startsMax = 3

// Start starts a browser whose profile is in a folder, and gives the context of its first page. What it also gives ends it.
func Start(profile string, more ...chromedp.ExecAllocatorOption) (context.Context, context.CancelFunc, error) {
	path, err := browserpath.Find()
	if err != nil {
		return nil, nil, err
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path),
		chromedp.NoSandbox, // tests run as root in some places; the pages are our own
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		// What each new window loads for an address bar that nobody sees takes a fifth of all time.
		chromedp.Flag("disable-features", "Translate,BlinkGenPropertyTrees,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup"),
		chromedp.UserDataDir(profile),
		chromedp.WSURLReadTimeout(time.Minute),
	)
	options = append(options, more...)
	for tries := 1; ; tries++ {
		allocator, free := chromedp.NewExecAllocator(context.Background(), options...)
		browser, cancel := chromedp.NewContext(allocator)
		stop := func() { cancel(); free() }
		if err = chromedp.Do(browser); err == nil {
			return browser, stop, nil
		}
		stop()
		if tries == startsMax {
			return nil, nil, fmt.Errorf("starting %s: %w", path, err)
		}
	}
}
