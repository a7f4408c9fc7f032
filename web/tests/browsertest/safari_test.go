package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// safari emulates Safari's focus rule in Chromium: clicking a button, link, checkbox or radio button doesn't focus it. The nearest
// focusable ancestor gets the focus instead; if there is none, nothing has it.
const safari = `addEventListener('mousedown', e => {
	const path = e.composedPath().filter(n => n instanceof HTMLElement), set = n => n.hasAttribute('tabindex');
	const pressed = path.findIndex(n => set(n) || n.matches('button, a[href], input, select, textarea, summary')), on = path[pressed];
	if (!on || set(on) || !on.matches('button, a[href], input:is([type=checkbox], [type=radio], [type=submit], [type=button])')) return;
	e.preventDefault();
	const round = path.slice(pressed + 1).find(n => set(n) || n.matches('summary'));
	if (round) return round.focus({preventScroll: true});
	let has = document.activeElement;
	while (has?.shadowRoot?.activeElement) has = has.shadowRoot.activeElement;
	has?.blur();
}, true);`

func TestKeysWorkAfterAClickThatDoesNotFocusTheButton(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", mac)
	p.moved("a press", func() { p.click(`button('Step')`) })
	p.must("the button is not focused", `lab.shadowRoot.activeElement !== button('Step')`)
	p.moved("a key", func() { p.press(kb.ArrowRight) })
	p.run(`await lab.openScenario()`)
	p.click(`$$('.ql-drawer button').find(b => named(b) === 'Copy')`)
	p.press(kb.Escape)
	p.until("Escape closes the drawer", `!$('.ql-drawer').checkVisibility()`)
}
