package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	designText  = `document.getElementById('design-text').value`
	designReady = `document.getElementById('design-page').dataset.outcome === 'done'`
	advice      = `document.getElementById('design-advice').textContent`
	focused     = `(document.activeElement.shadowRoot?.activeElement ?? document.activeElement)`
)

// keyTo presses Tab until the control with a name has the focus, and then Enter.
func (p *tab) keyTo(name string) {
	p.Helper()
	p.until(name+" is offered", `[...document.querySelectorAll('button, summary')].some(b => named(b) === `+text(name)+`)`)
	for tabs := 0; get[string](p, `named(`+focused+`)`) != name; tabs++ {
		if tabs == 150 {
			p.Fatalf("Tab does not reach %s", name)
		}
		p.press(kb.Tab)
	}
	p.press(kb.Enter)
}

// openCheckout opens the canvas on the built-in checkout, with the sheet of its Kafka cluster.
func (p *tab) openCheckout() {
	p.until("the checkout has run", designReady+` && document.querySelector('[data-select=log]')`)
	p.click(`document.querySelector('#design-boxes [data-select=log]')`)
	p.until("the sheet is open", `document.querySelector('#design-sheet[open] .setting')`)
}

func TestAReaderBuildsTheCheckoutByKeyboard(t *testing.T) {
	t.Parallel()
	p := figure(t, "/design", phone)
	p.until("the empty design has run", designReady)
	p.must("no latency is measured without a success", `document.querySelector('#design-targets .notMeasured[data-goal=p99]')`)
	p.must("the diagram starts in the upper half", `$('.scene').getBoundingClientRect().top < innerHeight / 2`)
	for _, step := range [][2]string{
		{"Service", "people send order requests to api"}, {"Kafka", "api sends each request to log"},
		{"Service", "worker consumes log"}, {"Cassandra", "worker writes each request to db"},
	} {
		p.keyTo("Add a part")
		p.keyTo(step[0])
		p.until("the likeliest connection has the focus", `document.activeElement.closest('dialog') && named(document.activeElement) === `+text(step[1]))
		p.press(kb.Enter)
		p.until("the next step has the focus", `document.activeElement.closest('#design-guide')`)
		p.must("the connection is confirmed", advice+`.startsWith(`+text("Connected: "+step[1])+`)`)
	}
	p.keyTo("Cut off log.n1, then crash it")
	p.until("orders are lost", designReady+` && /^\d+ confirmed orders were missing/.test(`+advice+`)`)
	p.must("that is the only missed target", `[...document.querySelectorAll('#design-targets .missed')].map(e => e.dataset.goal).join() === 'lost'`)
	p.must("the player has not moved", `lab.figure.player.t === 0`)

	p.keyTo("Follow a lost order")
	p.until("the path leads to the broker", `$$('.path button').some(b => /log\.n1.*truncat/.test(b.textContent)) && `+focused+`.closest('.results')`)
	p.keyTo("Open the settings of log")
	p.keyTo("all")
	p.press(kb.Escape)
	p.until("the design passes", designReady+` && `+advice+`.startsWith('The design passes')`)
	p.must("nothing is wider than the phone", `document.documentElement.scrollWidth <= innerWidth`)

	built := get[string](p, designText)
	p.keyTo("Undo")
	p.until("the setting is undone", designText+`.includes('acks=1')`)
	p.keyTo("Redo")
	p.until("and redone", designText+` === `+text(built))
	p.do(chromedp.Reload())
	p.until("the design survives a reload", designReady+` && `+designText+` === `+text(built))
}

func TestTheCanvasAndItsTextFollowEachOther(t *testing.T) {
	t.Parallel()
	p := figure(t, "/design?from="+checkout, desktop)
	p.openCheckout()
	const partitions = `document.querySelector('[data-sets="set log partitions"]')`
	p.run(partitions + `.select()`)
	p.run(partitions + `.focus()`)
	p.press("0", kb.Enter)
	p.until("a bad value is refused", `/partitions/.test(document.querySelector('.setting + .refusal')?.textContent) && `+partitions+`.value === '3'`)

	p.run(`const area = document.getElementById('design-text'), at = area.value.indexOf('partitions=3') + 'partitions='.length;
		area.focus(); area.setSelectionRange(at, at + 1)`)
	p.press("x")
	p.until("the error is on its line", `/^Line 7: /.test(document.getElementById('design-problem').textContent) && document.querySelector('#design-lines .wrong').textContent === '7'`)
	p.press(kb.Backspace, "2")
	p.until("the sheet has the typed value", designReady+` && `+partitions+`.value === '2'`)

	p.click(`document.querySelector('[data-do=stage]')`)
	p.until("Kafka's own stage is open", `$('[data-name=log][aria-pressed=true]')`)
	p.run(`void lab.figure.act('crash db.n1')`)
	p.until("the page says that the run has changed", `document.querySelector('#design-detour [data-do=back]')`)
	p.click(`document.querySelector('#design-detour [data-do=back]')`)
	p.until("the design's run is back", designReady+` && !document.getElementById('design-detour').firstChild && !lab.figure.player.session.text.includes('crash db.n1')`)
}

func TestTwoPeopleEditOneDesign(t *testing.T) {
	t.Parallel()
	const conflict = `document.querySelector('.ql-conflict')`
	typeAtEnd := func(p *tab, more string) {
		p.run(`const area = document.getElementById('design-text');
			area.value += ` + text(more) + `; area.dispatchEvent(new Event('input')); area.dispatchEvent(new Event('blur'))`)
	}
	host := figure(t, "/design", desktop)
	host.until("the empty design has run", designReady)
	host.run(`lab.figure.zoom(0.5); window.zoomed = lab.figure.sight`)
	host.invites()
	host.must("Invite keeps the zoom", `lab.figure.sight === zoomed`)
	guest := open(t, get[string](host, `location.pathname + location.search`), desktop)
	guest.inRoom()
	guest.until("the guest has the design's results", designReady)
	guest.click(`document.querySelector('#design-boxes [data-select=people]')`)
	guest.run(`lab.figure.zoom(0.5); window.zoomed = lab.figure.sight`)

	typeAtEnd(host, "#   first\n")
	guest.until("the edit arrives as it was typed", designReady+` && `+designText+`.endsWith('#   first\n')`)
	guest.must("the selection and the zoom stay", `lab.getAttribute('selected-box') === 'people' && lab.figure.sight === zoomed`)

	typeAtEnd(guest, "unfinished")
	guest.until("the guest has an error", `document.getElementById('design-problem').textContent`)
	typeAtEnd(host, "# second\n")
	guest.until("the guest is told, and keeps the text", conflict+`.textContent.startsWith('Host made a change') && `+designText+`.endsWith('unfinished')`)
	guest.run(`const area = document.getElementById('design-text'); area.value = area.value.replace('unfinished', '')`)
	typeAtEnd(guest, "# mine\n")
	guest.until("the corrected text has run", designReady)
	guest.must("only the host's edits were sent", `lab.room.log.filter(e => e.is === 'revise').map(e => e.by).join() === '1,1'`)

	guest.click(conflict + `.querySelector('button:last-child')`)
	host.until("the guest's version wins", designText+`.endsWith('first\n# mine\n')`)
	guest.click(`document.getElementById('design-undo')`)
	host.until("Undo restores the other one", designText+`.endsWith('# second\n')`)
}
