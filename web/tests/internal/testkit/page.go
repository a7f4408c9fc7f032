package testkit

import (
	"encoding/json"
	"regexp"
	"testing"
	"time"
)

// Patience is how long a page may take to reach a state. It only ends a test that hangs. The longest wait is for a design's
// search of its faults, which takes over a minute on a slow machine that is busy with other tests.
const Patience = 4 * time.Minute

// Helpers defines the functions that scripts use to look at the page's first figure. It may run more than once.
// They skip the prerendered placeholder, which has a live figure's classes and, on other sites, shares its shadow root.
// drawn() is for scripts that can't wait for settled(), such as benchmarks: the figure has drawn its paused playhead.
// everyFrame(watch) calls watch in each animation frame, without keeping the page from settling.
const Helpers = `
	Object.defineProperty(window, 'lab', {configurable: true, get: () => document.querySelector('quorum-lab')});
	window.$$ = s => [...(lab?.shadowRoot?.querySelectorAll(s) ?? [])].filter(e => !e.closest('ql-first'));
	window.$ = s => $$(s)[0] ?? null;
	window.fig = () => $('.lab');
	window.shown = () => Number(fig().dataset.k);
	window.drawn = () => fig().dataset.k !== undefined && fig().dataset.k === fig().dataset.frame;
	window.named = b => (b.getAttribute('aria-label') ?? b.textContent).trim();
	window.button = name => {
		const all = $$('button').filter(b => b.checkVisibility());
		return all.find(b => named(b) === name) ?? all.find(b => named(b).startsWith(name));
	};
	window.rest = ms => new Promise(r => setTimeout(r, ms));
	window.everyFrame ??= (request => watch => request(function again() { watch(); request(again) }))(requestAnimationFrame.bind(window));`

// Arrived is a condition: the whole document has been parsed and its scripts have run. What holds of half a page
// proves nothing.
const Arrived = `(document.readyState === 'complete' ||
	performance.getEntriesByType('navigation')[0]?.domContentLoadedEventEnd > 0)`

// summary describes a page, its figure and its room for the report of a timeout.
const summary = `(lab => [
	location.href, document.body?.innerText.slice(0, 300), document.querySelector('dialog[open]')?.innerText,
	lab?.shadowRoot?.querySelector('.lab')?.innerText.slice(0, 900),
	(r => r && JSON.stringify({clock: r.clock, line: r.line, sent: r.sent, deeds: r.deeds.slice(-3), k: r.view?.k, t: r.view?.t}))(lab?.room),
].filter(Boolean).join(' | '))(document.querySelector('quorum-lab'))`

var (
	navigating = regexp.MustCompile(`navigated or closed|context was destroyed|Cannot find (default execution )?context`)
	absent     = regexp.MustCompile(`TypeError: Cannot read properties of (undefined|null)`)
)

// IsNavigating reports whether Chromium could not evaluate a script because one page was replacing another.
func IsNavigating(err error) bool { return navigating.MatchString(err.Error()) }

// IsAbsent reports whether a script failed in Chromium because something that it refers to is not there at the moment.
func IsAbsent(err error) bool { return absent.MatchString(err.Error()) }

// A Page runs a test's scripts in a page of any browser.
type Page struct {
	testing.TB
	// Eval evaluates an expression, awaits it if it is a promise, and decodes its value into result as JSON.
	Eval func(script string, result any) error
	// Imports, which may be nil, adds the scripts that the page is loading to what it waits for.
	Imports *Imports
	// Unsettled turns off all waiting for settled(). It is for tests of what a page does while it is busy.
	Unsettled bool

	patience time.Duration // [Patience] by default
}

// Run executes statements, which may use await, once the page has settled.
func (p Page) Run(statements string) {
	p.Helper()
	p.Settled()
	p.holds(`(async () => { ` + statements + `; return true })()`)
}

// Must fails the test unless a condition holds once the page has settled. A promise is awaited.
func (p Page) Must(what, condition string) {
	p.Helper()
	p.Settled()
	if !p.holds(`(async () => !!await (` + condition + `))()`) {
		p.Errorf("expected that %s (%s)", what, condition)
	}
}

func (p Page) holds(script string) (ok bool) {
	p.Helper()
	if err := p.Eval(script, &ok); err != nil {
		p.Fatalf("%v, evaluating %s", err, script)
	}
	return ok
}

func (p Page) describe() (text string) {
	if err := p.Eval(summary, &text); err != nil {
		return err.Error()
	}
	return text
}

// Quote returns s as a JavaScript string literal.
func Quote(s string) string {
	b, err := json.Marshal(s)
	if err != nil {
		panic(err) // every string can be encoded
	}
	return string(b)
}
