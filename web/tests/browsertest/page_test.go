package browsertest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/testkit"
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
	lockstep      bool   // playback advances only while until waits for it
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
	ctx     context.Context
	sight   sight // as it is looked at
	imports *testkit.Imports
	settles bool // whether its actions and reads wait for settled()
}

// helpers are what the tests' own scripts use: the element's shadow, and what it says of itself.
const helpers = `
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
	b := browserFor(t)
	if !s.cold {
		if anchor, listen, ok := b.pooledProfile(t, address); ok {
			// A tab in the anchor's window is cheaper than a new window.
			return newTab(t, anchor, address, s, chromedp.WithListener(listen), chromedp.WithNewWindow(false))
		}
	}
	return openIn(t, b.ctx, address, s)
}

// openIn opens it in a new profile of a browser, with empty caches.
func openIn(t testing.TB, browser context.Context, address string, s sight) *tab {
	t.Helper()
	return newTab(t, browser, address, s, chromedp.WithNewBrowserContext())
}

// beside opens another page of the site in the same profile.
func (p *tab) beside(path string, s sight) *tab {
	p.Helper()
	return p.besideAt(site+path, s)
}

// besideAt is like beside, for a page of any site.
func (p *tab) besideAt(address string, s sight) *tab {
	p.Helper()
	return newTab(p.TB, p.ctx, address, s, chromedp.WithNewWindow(true)) // a tab behind another is not drawn
}

func newTab(t testing.TB, parent context.Context, address string, s sight, options ...chromedp.ContextOption) *tab {
	t.Helper()
	suite.Require(t)
	imports := new(testkit.Imports)
	ctx, cancel := chromedp.NewContext(parent, append(options, chromedp.WithListener(imports.Listen))...)
	t.Cleanup(cancel)
	p := &tab{TB: t, ctx: ctx, imports: imports, settles: !isBenchmark(t)}
	testkit.WatchConsole(t, ctx, address, strings.Split(s.allow, "|")...)
	p.look(s)
	call(p, runtime.AddBinding, runtime.AddBindingParams{Name: moduleBinding})
	scripts := []string{instruments(t, s), helpers, filmSwitch, reportModules, postsFrom(newClientAddress())}
	if s.safari {
		scripts = append(scripts, safari)
	}
	if err := errors.Join(testkit.Prepare(ctx, scripts...), testkit.Lean(ctx)); err != nil {
		t.Fatal(err)
	}
	testkit.Do(t, ctx, chromedp.Navigate(address))
	return p
}

// look looks at the page from now on in another way.
func (p *tab) look(s sight) {
	p.Helper()
	p.sight = s
	call(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: s.width, Height: s.height, DeviceScaleFactor: 1, Scale: p.scale(), Mobile: s.width < 500})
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
	p.until("the figure is alive", `fig()?.matches('.alive:not(.waiting)') && drawn()`)
}

// These are the test kit's functions, applied to a tab.

func (p *tab) until(what, condition string) {
	p.Helper()
	p.awaitOthers()
	p.kit().Until(what, condition)
}
func (p *tab) must(what, condition string) {
	p.Helper()
	p.awaitOthers()
	p.kit().Must(what, condition)
}
func (p *tab) run(statements string) {
	p.Helper()
	p.beforeAction()
	p.unsettled().kit().Run(statements)
}

func (p *tab) do(steps ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	p.beforeAction()
	testkit.Do(p, p.ctx, steps...)
}

func (p *tab) kit() testkit.Page {
	page := testkit.ChromiumPage(p.TB, p.ctx)
	page.Imports, page.Unsettled = p.imports, !p.settles
	return page
}

func get[T any](p *tab, script string) T {
	p.Helper()
	p.settled()
	return testkit.Get[T](p, p.ctx, script)
}
func text(s string) string { return testkit.Quote(s) }

// ask evaluates a script at once, and returns its error.
func ask[T any](p *tab, script string) (T, error) { return testkit.Evaluate[T](p.ctx, script) }

const arrived = testkit.Arrived

// filmSwitch tells scripts that the reader wants reduced motion while skipsFilms is set. Emulating the media feature
// would restyle the whole page twice for each step.
const filmSwitch = `{
	const matches = Object.getOwnPropertyDescriptor(MediaQueryList.prototype, 'matches').get;
	Object.defineProperty(MediaQueryList.prototype, 'matches', {get() {
		return window.skipsFilms && this.media === '(prefers-reduced-motion: reduce)' || matches.call(this);
	}});
}`

// withoutFilms has what a test does shown at once, unless it asked for films, until it calls what is returned.
func (p *tab) withoutFilms() (again func()) {
	p.Helper()
	if p.sight.calm || p.sight.films {
		return func() {}
	}
	get[bool](p.unsettled(), `window.skipsFilms = true`)
	return func() { p.Helper(); get[bool](p.unsettled(), `window.skipsFilms = false`) }
}

// moved does what moves the playhead, and waits until the playhead has moved and its frame is shown.
func (p *tab) moved(what string, move func()) {
	p.Helper()
	defer p.withoutFilms()()
	before := get[int](p, `shown()`)
	move()
	p.until(what, fmt.Sprintf(`shown() !== %d && drawn()`, before))
}
