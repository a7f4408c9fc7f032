package browsertest

import "testing"

func TestTheConsistencyPanelMarksTheStrongestModelAndJumpsToAWitness(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/multileader/causal-not-sequential", phone)
	p.run(`fig().dispatchEvent(new Event('pointerenter'))`)
	p.until("the tool appears on hover", `$('.models-tool')`)
	p.run(`$('.models-tool').click()`)
	p.until("the empty history is not checked", `/nothing was checked/i.test($('.models')?.innerText ?? '') && !$('.models [aria-current]')`)
	p.stepUntil("both reads have missed a write", `$('.models [aria-current]')?.dataset.model === 'causal+'`)
	p.must("the witness has all four operations", `$$('.models [data-finding=sequential] button').length === 4`)
	p.run(`$('.models [data-finding=sequential] button').click()`)
	p.until("the verdicts stay after the jump", `$('.models small').textContent.startsWith('As of') && $('.models [aria-current]').dataset.model === 'causal+'`)
	p.must("nothing overflows", `$('.models').scrollWidth <= $('.models').clientWidth + 1`)
}
