package browsertest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/web/internal/testkit"
)

const patience = testkit.Patience

// A sight is how a page is looked at.
type sight struct {
	width, height int64
	theme         string // "light" or "dark"
	calm          bool   // the reader asked for less motion
	films         bool   // what moved and stepUntil do is shown as to everybody, in films that take most of their time
	forced        bool   // the reader's colours are in the place of the page's
	safari        bool   // a press gives buttons no focus, as in Safari
	cold          bool   // the profile is new, with nothing cached or compiled, and no later test gets it
	allow         string // complaints of the browser that this test provokes, separated by |
}

var (
	desktop = sight{width: 1440, height: 900, theme: "light"}
	phone   = sight{width: 360, height: 800, theme: "light", safari: true}
	mac     = sight{width: 1440, height: 900, theme: "light", safari: true}
)

// firstVisit is s in a browser that has never been to the site. It is for tests of what happens while a page loads, and for tests
// that change a setting of the profile.
func firstVisit(s sight) sight {
	s.cold = true
	return s
}

// A tab is one page in the browser. What the browser complains of fails its test: errors, and violations of the policy.
type tab struct {
	testing.TB
	ctx   context.Context
	sight sight // as it is looked at
}

// helpers are what the tests' own scripts use: the element's shadow, and what it says of itself.
const helpers = testkit.Helpers + `
	window.narration = () => $('.narr').innerText;
	window.option = text => $$('[role=option]').find(o => o.textContent.startsWith(text))?.textContent ?? '';`

// open opens a page of the site and waits until it is loaded.
func open(t testing.TB, path string, s sight) *tab {
	t.Helper()
	return openAt(t, site+path, s)
}

// openAt opens a page of any site, in a profile of its own: what one test keeps in the browser, another does not find.
func openAt(t testing.TB, address string, s sight) *tab {
	t.Helper()
	if !s.cold {
		if ctx, ok := pooledTab(t, address); ok {
			return prepared(t, ctx, address, s)
		}
	}
	return openIn(t, browser, address, s)
}

// openIn opens it in a new profile of a browser, with empty caches.
func openIn(t testing.TB, browser context.Context, address string, s sight) *tab {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	t.Cleanup(cancel)
	return prepared(t, ctx, address, s)
}

// beside opens another page of the site in the same profile.
func (p *tab) beside(path string, s sight) *tab {
	p.Helper()
	return p.besideAt(site+path, s)
}

// besideAt is like beside, for a page of any site.
func (p *tab) besideAt(address string, s sight) *tab {
	p.Helper()
	ctx, cancel := chromedp.NewContext(p.ctx, chromedp.WithNewWindow(true)) // a tab behind another is not drawn
	p.Cleanup(cancel)
	return prepared(p.TB, ctx, address, s)
}

func prepared(t testing.TB, ctx context.Context, address string, s sight) *tab {
	t.Helper()
	suite.Require(t)
	p := &tab{TB: t, ctx: ctx}
	testkit.WatchConsole(t, ctx, address, strings.Split(s.allow, "|")...)
	p.look(s)
	scripts := []string{helpers, postsFrom(newClientAddress())}
	if s.safari {
		scripts = append(scripts, safari)
	}
	if *frameDelay > 0 {
		scripts = append(scripts, delayedFrames(*frameDelay))
	}
	if err := testkit.Prepare(ctx, scripts...); err != nil {
		t.Fatal(err)
	}
	p.do(chromedp.Navigate(address))
	return p
}

// look looks at the page from now on in another way.
func (p *tab) look(s sight) {
	p.Helper()
	p.sight = s
	call(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: s.width, Height: s.height, DeviceScaleFactor: 1, Mobile: s.width < 500})
	call(p, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: s.width < 500})
	p.media(s)
}

// media tells the page what the reader has asked of all pages.
func (p *tab) media(s sight) {
	p.Helper()
	motion, colours := "no-preference", "none"
	if s.calm {
		motion = "reduce"
	}
	if s.forced {
		colours = "active"
	}
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: s.theme},
		{Name: "prefers-reduced-motion", Value: motion},
		{Name: "forced-colors", Value: colours},
	}})
}

// call gives the browser a command of its protocol.
func call[P, R any](p *tab, command cdp.Command[P, R], params P) {
	p.Helper()
	if err := testkit.Call(p.ctx, command, params); err != nil {
		p.Fatal(err)
	}
}

// figure opens a page with a figure and waits for its first picture.
func figure(t testing.TB, path string, s sight) *tab {
	t.Helper()
	p := open(t, path, s)
	p.alive()
	return p
}

// alive waits for a figure's first picture.
func (p *tab) alive() {
	p.Helper()
	p.until("the figure is alive", `fig()?.matches('.alive:not(.waiting)') && still()`)
}

// These are the test kit's functions, applied to a tab.

func (p *tab) do(steps ...chromedp.Action[chromedp.Void]) { p.Helper(); testkit.Do(p, p.ctx, steps...) }
func (p *tab) kit() testkit.Page                          { return testkit.ChromiumPage(p.TB, p.ctx) }
func (p *tab) run(statements string)                      { p.Helper(); p.kit().Run(statements) }
func (p *tab) until(what, condition string)               { p.Helper(); p.kit().Until(what, condition) }
func (p *tab) must(what, condition string)                { p.Helper(); p.kit().Must(what, condition) }

func get[T any](p *tab, script string) T          { p.Helper(); return testkit.Get[T](p, p.ctx, script) }
func ask[T any](p *tab, script string) (T, error) { return testkit.Evaluate[T](p.ctx, script) }
func text(s string) string                        { return testkit.Quote(s) }

const arrived = testkit.Arrived

// press types keys, one after the other: "k", kb.ArrowRight.
func (p *tab) press(keys ...string) {
	p.Helper()
	for _, key := range keys {
		if key == kb.Enter { // one event, as a keyboard sends it: whoever takes the key down takes its character too
			call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Key: "Enter", Code: "Enter", Text: "\r", WindowsVirtualKeyCode: 13})
			call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyUp", Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: 13})
			continue
		}
		p.do(chromedp.KeyEvent(key))
	}
}

// withoutFilms has what a test does shown at once, unless it asked for films, until it calls what is returned.
func (p *tab) withoutFilms() (again func()) {
	p.Helper()
	if p.sight.calm || p.sight.films {
		return func() {}
	}
	calm := p.sight
	calm.calm = true
	p.media(calm)
	return func() { p.Helper(); p.media(p.sight) }
}

// moved does what moves the playhead, and waits until the playhead has moved and its frame is shown.
func (p *tab) moved(what string, move func()) {
	p.Helper()
	defer p.withoutFilms()()
	before := get[int](p, `shown()`)
	move()
	p.until(what, fmt.Sprintf(`shown() !== %d && still()`, before))
}
