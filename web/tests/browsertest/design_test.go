package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	designText    = `document.getElementById('design-page').dataset.text`
	designReady   = `document.getElementById('design-page').dataset.outcome === 'done'`
	designVerdict = `document.getElementById('design-verdict').textContent`
	designLine    = `document.getElementById('design-headline')`
	designEditor  = `document.querySelector('#design-editor > div')?.shadowRoot`
	followButton  = `document.querySelector('#design-verdict [data-follow]')`
	focused       = `(document.activeElement.shadowRoot?.activeElement ?? document.activeElement)`
)

// paused asks for reduced motion, so that an example doesn't start playing.
func paused(s sight) sight {
	s.calm = true
	return s
}

// keyToElement presses Tab, or the down arrow in a menu, until an element has the focus, and then Enter.
func (p *tab) keyToElement(element string) {
	p.Helper()
	p.until(element+" is offered", `(`+element+`)?.checkVisibility()`)
	for keys := 0; !get[bool](p, focused+` === (`+element+`)`); keys++ {
		if keys == 150 {
			p.Fatalf("the keyboard does not reach %s", element)
		}
		p.press(get[string](p, focused+`.matches('#design-diagram [role=menuitem]') ? `+text(kb.ArrowDown)+` : `+text(kb.Tab)))
	}
	p.press(kb.Enter)
}

// keyTo goes to the visible control with a name by keyboard, and presses Enter.
func (p *tab) keyTo(name string) {
	p.Helper()
	p.keyToElement(`[...document.querySelectorAll('button, summary')].find(b => b.checkVisibility() && named(b) === ` + text(name) + `)`)
}

// openCheckout opens the settings of the built-in checkout's Kafka cluster.
func (p *tab) openCheckout() {
	p.Helper()
	p.until("the checkout has run", designReady+` && document.querySelector('[data-box=log]')`)
	p.run(`document.querySelector('[data-box=log]').focus()`)
	p.press(kb.Enter)
	if get[bool](p, `document.getElementById('design-settings').checkVisibility()`) {
		p.click(`document.getElementById('design-settings')`)
	}
	p.until("its settings are open", `document.querySelector('#design-inspector [data-gesture^="set log acks"]')?.checkVisibility()`)
}

// selectInDesign opens the text view, and selects the first occurrence of a text, or with "" puts the cursor at the end.
func (p *tab) selectInDesign(part string) {
	p.Helper()
	p.run(`document.dispatchEvent(new CustomEvent('design-show-text', {detail: {line: ` +
		`(t => t.slice(0, ` + text(part) + ` ? t.indexOf(` + text(part) + `) : t.length).split('\n').length)(` + designText + `)}}))`)
	p.until("the editor has the focus", designEditor+`?.activeElement`)
	if part == "" {
		return
	}
	p.run(`const root = ` + designEditor + `, part = ` + text(part) + `, line = [...root.querySelectorAll('.cm-line')].find(l => l.textContent.includes(part));
		const point = at => {
			for (const nodes = document.createTreeWalker(line, NodeFilter.SHOW_TEXT); nodes.nextNode(); at -= nodes.currentNode.length)
				if (at <= nodes.currentNode.length) return [nodes.currentNode, at];
		};
		const from = line.textContent.indexOf(part);
		root.getSelection().setBaseAndExtent(...point(from), ...point(from + part.length));
		document.dispatchEvent(new Event('selectionchange'))`)
}

func TestAReaderBuildsTheCheckoutByKeyboard(t *testing.T) {
	t.Parallel()
	p := figure(t, "/design", paused(phone))
	p.until("the first example is open", `document.querySelector('[data-box=log]')`)
	p.keyToElement(`document.getElementById('design-name')`)
	p.keyTo("New design")
	p.until("the empty design has run", designReady+` && !document.querySelector('[data-box=log]')`)
	p.must("no latency is measured without a success", `document.querySelector('#design-verdict .unmeasured[data-goal=p99]')`)
	p.must("nothing is saved yet", `!Object.keys(localStorage).some(key => key.startsWith('ql-draft:design#'))`)
	p.must("the diagram has most of the screen", `document.getElementById('design-diagram').offsetHeight > innerHeight / 2`)
	for _, step := range [][2]string{
		{"service", "people send write requests to api"}, {"kafka", "api sends each request to log"},
		{"service", "worker consumes log"}, {"cassandra", "worker writes each request to db"},
	} {
		p.keyTo("Add")
		p.keyToElement(`document.querySelector('#design-palette [data-kind=` + step[0] + `]')`)
		p.until("the likeliest connection has the focus", `document.activeElement.matches('[role=menuitem]') && named(document.activeElement).startsWith(`+text(step[1])+`)`)
		before := get[string](p, designText)
		p.press(kb.Enter)
		p.until("it is connected", designText+` !== `+text(before))
	}
	const log = `document.querySelector('[data-box=log]')`
	p.keyToElement(log)
	p.keyTo("Break")
	p.keyToElement(`document.querySelector('[role=menuitem][data-gesture^="break cut-then-crash"]')`)
	p.until("orders are lost", designReady+` && `+designLine+`.dataset.tone === 'failed' && /were lost/.test(`+designLine+`.textContent)`)
	p.must("that is the only missed target", `[...document.querySelectorAll('#design-verdict .missed')].map(e => e.dataset.goal).join() === 'lost'`)
	p.must("the playhead has not moved", `lab.figure.player.t === 0`)

	p.keyToElement(designLine)
	p.keyToElement(followButton)
	p.until("the path leads to the broker", `/truncat|discard/.test(`+designVerdict+`)`)
	p.keyToElement(log)
	p.keyTo("Settings")
	p.keyTo("all")
	p.until("the design passes", designReady+` && `+designLine+`.dataset.tone === 'passed'`)
	p.must("nothing is wider than the phone", `document.documentElement.scrollWidth <= innerWidth`)

	built := get[string](p, designText)
	p.keyTo("Undo")
	p.until("the setting is undone", designText+`.includes('acks=1')`)
	p.keyTo("Redo")
	p.until("and redone", designText+` === `+text(built))
	p.do(chromedp.Reload())
	p.until("the design survives a reload", designReady+` && `+designText+` === `+text(built))
	p.must("it is saved once", `Object.keys(localStorage).filter(key => key.startsWith('ql-draft:design#')).length === 1`)
}

func TestTheCanvasAndItsTextFollowEachOther(t *testing.T) {
	t.Parallel()
	p := figure(t, "/design?from="+checkout, paused(desktop))
	p.openCheckout()
	const partitions = `document.querySelector('[data-sets="set log partitions"]')`
	p.run(partitions + `.select()`)
	p.run(partitions + `.focus()`)
	p.press("0", kb.Enter)
	p.until("a bad value is refused", `[...document.querySelectorAll('#design-toast, #design-inspector [role=alert]')].some(e => /partitions/.test(e.textContent)) && `+partitions+`.value === '3'`)

	p.selectInDesign("partitions=3")
	p.press("partitions=x")
	p.until("the error is on its line", `/^Line \d+: /.test(document.getElementById('design-problem').textContent) && `+designEditor+`.querySelector('.wrong')?.textContent.includes('partitions=x')`)
	p.press(kb.Backspace, "2")
	p.until("the settings have the typed value", designReady+` && `+partitions+`.value === '2'`)

	p.click(`[...document.querySelectorAll('#design-diagram button')].find(b => named(b) === 'Look inside')`)
	p.until("Kafka's own stage is open", `$('[data-name=log][aria-pressed=true]')`)
	// The edit's run may be replacing the previous one.
	p.until("only incidents can break a design", `lab.figure.shown().tools.size === 0 && !button('Crash') && !button('Break')`)
	p.click(`document.getElementById('design-back')`)
	p.until("the diagram is back, with the design's run", designReady+` && !document.getElementById('design-diagram').inert && lab.figure.player.session.opened === `+designText)
}
