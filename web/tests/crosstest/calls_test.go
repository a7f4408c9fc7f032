package crosstest

import "testing"

func TestEveryBrowserDragsAPinAndMovesItByKeys(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(390, 800))
		p.figure("/play/quorum/five-calls")
		p.run(`$('.st .field').focus()`)
		p.until("the tool appears on focus", `$('.calls-tool')`)
		p.run(`$('.calls-tool').click()`)
		says := func(what string) {
			p.Helper()
			p.until("the verdict is: "+what, `$('.calls [role=status]')?.textContent.trim() === '`+what+`'`)
		}
		p.until("all five calls have returned", `$$('.calls [type=range]').filter(e => e.getAttribute('aria-label').includes('→')).length === 5 || $$('button').find(b => b.getAttribute('aria-label') === 'Step' || b.textContent.trim() === 'Step').click()`)
		says("In this order, c2’s get would return nothing, not A.")
		var at [3]int
		p.check(p.eval(`(() => {
			$('.calls').scrollIntoView({block: 'center'});
			const pin = $('.calls .pins circle:not([display])').getBoundingClientRect(), bar = $('.calls .bars path').getBoundingClientRect();
			return [pin.left + pin.width / 2, pin.top + pin.height / 2, bar.left + 4].map(Math.round);
		})()`, &at))
		move := func(x int) object { return object{"type": "pointerMove", "x": x, "y": at[1], "duration": 50} }
		p.do("pointer", move(at[0]), object{"type": "pointerDown", "button": 0}, move((at[0]+at[2])/2), move(at[2]), object{"type": "pointerUp", "button": 0})
		says("In this order, c2’s get would return A, not B.")
		p.press("\ue010") // End: the dragged pin has focus
		says("In this order, c2’s get would return nothing, not A.")
	})
}
