package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

// openHistory opens the history tool at the end of a run with two puts that overlap everything else, and three gets that no order explains.
func openHistory(t *testing.T, s sight) *tab {
	p := figure(t, "/play/quorum/five-calls", s)
	p.must("the tool is not loaded up front", `!$('.calls') && !$('.calls-tool')`)
	p.run(`fig().dispatchEvent(new Event('pointerenter'))`)
	p.until("the tool appears on hover", `$('.calls-tool')`)
	p.run(`$('.calls-tool').click()`)
	p.stepUntil("all five calls have returned", `$$('.calls [type=range]').length === 5 && !$$('.calls [aria-label]').some(e => /: (put|get)[^→]*$/.test(e.ariaLabel))`)
	p.untilVerdict("In this order, c2’s get would return nothing, not A.")
	return p
}

// untilVerdict waits until the tool shows this verdict on the current order.
func (p *tab) untilVerdict(says string) {
	p.Helper()
	p.until("the verdict is: "+says, `$('.calls [role=status]').textContent.trim() === `+text(says))
}

func TestDraggingALinearizationPointUpdatesTheVerdict(t *testing.T) {
	t.Parallel()
	p := openHistory(t, phone)
	p.run(`$('.calls').scrollIntoView({block: 'center'})`)
	// The pin of the top put, and the start of its call.
	at := get[[]float64](p, `(() => {
		const pin = $('.calls .pins circle:not([display])').getBoundingClientRect(), bar = $('.calls .bars path').getBoundingClientRect();
		return [pin.left + pin.width / 2, pin.top + pin.height / 2, bar.left + 4];
	})()`)
	p.sendTouch("touchStart", &input.TouchPoint{X: at[0], Y: at[1]})
	for i := range 8 {
		p.sendTouch("touchMove", &input.TouchPoint{X: at[0] + (at[2]-at[0])*float64(i+1)/8, Y: at[1]})
	}
	p.sendTouch("touchEnd")
	p.untilVerdict("In this order, c2’s get would return A, not B.")
	p.must("nothing overflows", `$('.calls').scrollWidth <= $('.calls').clientWidth + 1`)
}

func TestKeysMoveLinearizationPointsAndTheCheckerExplainsAViolation(t *testing.T) {
	t.Parallel()
	p := openHistory(t, desktop)
	p.run(`[...$$('.calls [type=range]')].find(e => e.ariaLabel === 'c1: put A → done').focus()`)
	p.press(kb.Home)
	p.untilVerdict("In this order, c2’s get would return A, not B.")
	p.must("the slider announces its position", `/^1 of 5, at \d/.test(lab.shadowRoot.activeElement.getAttribute('aria-valuetext'))`)
	p.run(`[...$$('.calls [type=range]')].find(e => e.ariaLabel === 'c3: put B → done').focus()`)
	p.press(kb.ArrowLeft, kb.ArrowLeft)
	p.untilVerdict("In this order, c4’s get would return B, not A.")
	p.run(`button('Find a valid order').click()`)
	p.untilVerdict("Not linearizable. No order explains these results together: c2: get → A; c2: get → B; c4: get → A.")
	p.run(`button('Step back').click()`)
	for range 12 {
		p.moved("a step back", func() { p.run(`button('Step back').click()`) })
	}
	p.run(`button('Find a valid order').click()`)
	p.untilVerdict("This order explains all 2 results.")
	p.run(`button('Close the history').click()`)
	p.must("the tool closes and focus returns to its button", `!$('.calls') && $('.calls-tool').matches(':focus')`)
	p.run(`$('.calls-tool').click()`)
	p.until("the tool reopens", `$('.calls')`)
	p.put("cluster mutex nodes=3 seed=1\ncommand n1 acquire\nrun 1s\n")
	p.until("the tool is hidden for a protocol without a client history", `!$('.calls') && $('.calls-tool').hidden`)
}
