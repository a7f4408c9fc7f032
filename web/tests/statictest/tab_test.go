package statictest

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/testkit"
)

// A tab is a page in a new profile. Errors and warnings in its console fail the test.
type tab struct {
	testing.TB
	ctx     context.Context
	imports *testkit.Imports
	// unsettled turns off the waits for settled(), for as long as a test holds a response back.
	unsettled bool
}

// helpers are available to the tests' scripts. $ looks in the first figure.
const helpers = `
	window.alive = () => !!$('.lab.alive:not(.waiting)');`

// open loads url with reduced motion. Console errors that contain one of allowed are ignored.
func open(t testing.TB, url string, allowed ...string) *tab {
	t.Helper()
	suite.Require(t)
	imports := new(testkit.Imports)
	ctx, cancel := chromedp.NewContext(browser, chromedp.WithNewBrowserContext(), chromedp.WithListener(imports.Listen))
	t.Cleanup(cancel)
	p := &tab{TB: t, ctx: ctx, imports: imports}
	testkit.WatchConsole(t, ctx, url, allowed...)
	call(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: 1440, Height: 900, DeviceScaleFactor: 1})
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}})
	if err := testkit.Prepare(ctx, testkit.Instrument(testkit.Timing{}), helpers); err != nil {
		t.Fatal(err)
	}
	p.visit(url)
	return p
}

// call sends a DevTools command.
func call[P, R any](p *tab, command cdp.Command[P, R], params P) {
	p.Helper()
	if err := testkit.Call(p.ctx, command, params); err != nil {
		p.Fatal(err)
	}
}

// These are the test kit's functions, applied to a tab.

func (p *tab) do(steps ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	p.kit().Settled()
	testkit.Do(p, p.ctx, steps...)
}
func (p *tab) run(statements string)       { p.Helper(); p.kit().Run(statements) }
func (p *tab) must(what, condition string) { p.Helper(); p.kit().Must(what, condition) }
func (p *tab) visit(url string)            { p.Helper(); p.do(chromedp.Navigate(url)) }
func (p *tab) reload()                     { p.Helper(); p.do(chromedp.Reload()) }

func (p *tab) kit() testkit.Page {
	page := testkit.ChromiumPage(p.TB, p.ctx)
	page.Imports, page.Unsettled = p.imports, p.unsettled
	return page
}

func get[T any](p *tab, script string) T {
	p.Helper()
	p.kit().Settled()
	return testkit.Get[T](p, p.ctx, script)
}
func quote(s string) string { return testkit.Quote(s) }

// until waits for a condition on a page that has loaded completely, so that a test may then take the host offline.
func (p *tab) until(what, condition string) {
	p.Helper()
	p.kit().Until(what, `document.readyState === 'complete' && (`+condition+`)`)
}

// click waits for an element, given as an expression, to be visible, and clicks it.
func (p *tab) click(element string) {
	p.Helper()
	p.until(element+" is visible", `(`+element+`)?.checkVisibility()`)
	p.run(`const e = ` + element + `; e.scrollIntoView({block: 'center'}); e.click()`)
}
