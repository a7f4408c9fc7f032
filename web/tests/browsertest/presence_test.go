package browsertest

import "testing"

func TestARoomShowsWhoActedWhoPausedAndWhatOthersSelect(t *testing.T) {
	t.Parallel()
	const (
		name  = "<b>Guest</b> 2"
		pins  = `[...lab.shadowRoot.querySelectorAll('.action-pins > button')].map(b => b.ariaLabel.replace(/[\u2068\u2069]/g, '')).join()`
		clock = `$('.clock-author').textContent`
	)
	p := openRoom(t, map[string]any{"name": "Ana", "scenario": election, "can": 7})
	ana, guest := teach(t, p, desktop), joinRoom(t, p.Code, name, desktop)

	guest.asks(`act('command c1 put key=x value=3')`)
	ana.until("the pin names the guest", pins+` === `+text(name+" wrote x=3"))
	guest.until("the guest's own pin says You", pins+` === 'You wrote x=3' && $('.action-pins .mine').textContent === 'Y'`)

	ana.asks(`play()`)
	guest.asks(`pause()`)
	same(t, ana, guest)
	ana.until("the clock names the guest", clock+` === `+text(name+"paused")+` && $('.clock-author').checkVisibility()`)
	guest.until("the guest's own pause is not announced", clock+` === ''`)

	guest.run(`lab.figure.choose({kind: 'node', id: 'n2'})`)
	ana.until("the guest's selection is shown", `$('.viewers > *')?.ariaLabel.endsWith('is viewing n2')`)
	ana.until("the badge covers no label", `(a => [...lab.shadowRoot.querySelectorAll('.cluster text:not(.traffic *)')].map(e => e.getBoundingClientRect())
		.every(b => a.right <= b.left || b.right <= a.left || a.bottom <= b.top + 3 || b.bottom - 3 <= a.top))($('.viewers > *').getBoundingClientRect())`)
	guest.must("the guest's own selection has no badge", `!$('.viewers > *')`)

	ana.asks(`ask({text: 'Who leads next?', options: ['n1', 'n2']})`)
	ana.until("a poll hides selections", `!$('.viewers > *')`)
}
