package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// dragBy drags an element by a point near its top.
func (p *tab) dragBy(selector string, dx, dy float64) {
	p.Helper()
	p.until(selector+" is shown", `document.querySelector(`+text(selector)+`)`)
	at := get[[]float64](p, `(r => [r.left + r.width / 2, r.top + 10])(document.querySelector(`+text(selector)+`).getBoundingClientRect())`)
	p.drag(at[0], at[1], at[0]+dx, at[1]+dy)
}

func TestTwoPeopleShareOneDesign(t *testing.T) {
	t.Parallel()
	const (
		content  = designEditor + `?.querySelector('.cm-content')`
		conflict = `document.querySelector('.ql-conflict')`
		playhead = `document.getElementById('design-playhead').getAttribute('aria-valuenow')`
		incident = `document.querySelector('[data-incident]').title`
		revisers = `lab.room.log.filter(e => e.is === 'revise' || e.is === 'annotate').map(e => e.is + e.by).join()`
		kept     = designText + `.split('\n').filter(l => /^(expect|load)|audit/.test(l)).join()`
	)
	typeAtEnd := func(p *tab, keys ...string) {
		p.until("the editor is shown", content)
		p.run(content + `.focus()`)
		p.run(content + `.dispatchEvent(new KeyboardEvent('keydown', {key: 'End', ctrlKey: true, bubbles: true}))`)
		p.press(keys...)
		p.run(`document.activeElement.blur()`)
	}
	host := figure(t, "/design?from=system/checkout-acks-1", desktop)
	host.until("the run is playing", playhead+` > 0`)
	host.click(`document.getElementById('design-play')`)
	host.until("it has paused", `!lab.figure.player.playing`)
	host.invites()
	host.press(kb.Escape)
	guest := open(t, get[string](host, `location.pathname + location.search`), desktop)
	guest.inRoom()
	guest.until("the guest has the design", `document.querySelector('[data-incident]')`)
	host.run(`document.getElementById('design-playhead').focus()`)
	host.press(kb.Home, kb.PageUp)
	guest.until("the playhead is shared", playhead+` === '5.0'`)

	before := get[string](host, designText)
	for _, p := range []*tab{host, guest} {
		p.run(`window.recorded = lab.figure.player.session.id`)
	}
	guest.dragBy(`#design-diagram [data-box=api]`, 0, 60)
	host.until("the move arrives", designText+` !== `+text(before))
	for _, p := range []*tab{host, guest} {
		p.until("the move keeps the playhead, without a conflict", playhead+` === '5.0' && !`+conflict+`.textContent`)
		p.must("the move keeps the run", `lab.figure.player.session.id === recorded`)
	}

	lines, title := get[string](host, kept), get[string](host, incident)
	guest.dragBy(`[data-incident]`, -40, 0)
	host.until("the incident has moved", incident+` !== `+text(title))
	host.must("the load, the audit and the targets stay", kept+` === `+text(lines))
	for _, p := range []*tab{guest, host} {
		p.until("the new run has its verdict", `lab.room.mirror.root > 0 && document.querySelector('#design-page[data-outcome=done]')`)
		p.until("a lost order is followed to the end", `/Where o\d+ went[^]*the last copy/.test(document.body.innerText)`)
	}

	for _, p := range []*tab{host, guest} {
		p.click(`document.querySelector('[data-shows=both]')`)
	}
	typeAtEnd(guest, "x")
	guest.until("the guest has an error", `document.getElementById('design-problem').textContent`)
	typeAtEnd(host, "#", "h")
	guest.until("the guest gets a choice, and keeps the text", conflict+`.textContent.startsWith('Host made a change') && `+designText+`.endsWith('x')`)
	typeAtEnd(guest, kb.Backspace, "#", "g")
	guest.until("the text is corrected", designText+`.endsWith('#g')`)
	guest.must("it was not sent", revisers+` === 'annotate2,revise2,annotate1'`)
	guest.click(conflict + `.querySelector('button:last-child')`)
	host.until("the guest's version wins", designText+`.trimEnd().endsWith('#g')`)
	guest.click(`document.getElementById('design-undo')`)
	host.until("Undo restores the other one", designText+`.trimEnd().endsWith('#h')`)
}
