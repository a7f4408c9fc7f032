package crosstest

import (
	"strings"
	"testing"
	"time"

	"quorumlab/web/tests/internal/testkit"
)

const patience = testkit.Patience

// An object is a JSON object.
type object = map[string]any

// A driver controls a browser with one page.
type driver interface {
	size(width, height int) error
	open(address string) error
	back() error
	// eval evaluates an expression, awaited if it is a promise.
	eval(script string, answer any) error
	// act performs input actions, whose format both protocols share: https://www.w3.org/TR/webdriver2/#actions
	act(actions []object) error
}

// A page is a test's handle on a browser.
type page struct {
	*testing.T
	driver
}

// helpers are the functions that the tests' scripts use. They do without checkVisibility(), which older iPhones lack.
// They are added to a page that has loaded, so its settled() doesn't know of work that began earlier.
var helpers = testkit.Instrument(testkit.Timing{}) + `
	window.seen = e => !!e && e.getClientRects().length > 0 && getComputedStyle(e).visibility === 'visible';
	window.button = name => {
		const all = $$('button').filter(seen);
		return all.find(b => named(b) === name) ?? all.find(b => named(b).startsWith(name));
	}`

// These are the test kit's functions, applied to a page.

func (p page) run(statements string)        { p.Helper(); p.kit().Run(statements) }
func (p page) until(what, condition string) { p.Helper(); p.kit().Until(what, condition) }
func (p page) must(what, condition string)  { p.Helper(); p.kit().Must(what, condition) }

func (p page) kit() testkit.Page {
	_, isUnsettled := p.driver.(unsettledDriver)
	return testkit.Page{TB: p.T, Eval: p.eval, Unsettled: isUnsettled}
}

type unsettledDriver struct{ driver }

// unsettled returns the same page without the waits for settled(), to test it while it is busy.
func (p page) unsettled() page { return page{p.T, unsettledDriver{p.driver}} }

// visit opens a path of the site, or a full URL.
func (p page) visit(address string) {
	p.Helper()
	if strings.HasPrefix(address, "/") {
		address = site + address
	}
	p.check(p.open(address))
	p.run(helpers)
}

// figure opens a page with a figure and waits until the figure is live.
func (p page) figure(address string) {
	p.Helper()
	p.visit(address)
	p.until("the figure is live", `$('.lab.alive:not(.waiting)')`)
}

// check fails the test if a browser command returned an error.
func (p page) check(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

// untilNavigated waits for a condition on the page that a click leads to, once it has loaded. WebKit doesn't respond while it navigates.
func (p page) untilNavigated(where, condition string) {
	p.Helper()
	for began := time.Now(); time.Since(began) < patience; time.Sleep(50 * time.Millisecond) {
		var is bool
		if p.eval(`document.readyState === 'complete' && !!(`+condition+`)`, &is) == nil && is {
			return
		}
	}
	var shown string
	err := p.eval(`location.href + " " + document.body.innerText.slice(0, 1500)`, &shown)
	p.Fatalf("timed out waiting for %s (%s); the page: %s (%v)", where, condition, shown, err)
}

// click clicks the center of an element, given as a script.
func (p page) click(element string) {
	p.Helper()
	p.unsettled().clickAt(p.middleOf(element)) // it has just settled
}

// middleOf scrolls an element into view, and returns its center.
func (p page) middleOf(element string) (x, y int) {
	p.Helper()
	p.until(element+" is visible", `seen(`+element+`)`)
	var at [2]int
	p.check(p.eval(`(e => { e.scrollIntoView({block: 'center'}); const r = e.getBoundingClientRect(); return [r.left + r.width / 2, r.top + r.height / 2].map(Math.round) })(`+element+`)`, &at))
	return at[0], at[1]
}

// clickAt clicks a point of the viewport.
func (p page) clickAt(x, y int) {
	p.Helper()
	p.do("pointer", object{"type": "pointerMove", "x": x, "y": y}, object{"type": "pointerDown", "button": 0}, object{"type": "pointerUp", "button": 0})
}

// share clicks an entry of the Share menu.
func (p page) share(label string) {
	p.Helper()
	p.click(`document.querySelector('[data-opens=share]')`)
	p.click(`[...document.getElementById('share-menu')?.shadowRoot.querySelectorAll('button') ?? []].find(b => b.textContent.startsWith('` + label + `'))`)
}

// press types a key, in WebDriver's notation: "k", or "\ue015" for the down arrow.
func (p page) press(key string) {
	p.Helper()
	p.do("key", object{"type": "keyDown", "value": key}, object{"type": "keyUp", "value": key})
}

func (p page) do(kind string, steps ...object) {
	p.Helper()
	p.kit().Settled()
	p.check(p.act([]object{{"type": kind, "id": kind, "actions": steps}}))
}
