package browsertest

import "testing"

func TestTheOutcomesPanelLabelsEachStepAndTakesIt(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/paxos/bivalent?at=25ms", phone)
	p.run(`fig().dispatchEvent(new Event('pointerenter'))`)
	p.until("the tool appears on hover", `$('.outcomes-tool')`)
	p.run(`$('.outcomes-tool').click()`)
	p.until("the state is bivalent", `$('.outcomes .state')?.textContent.startsWith('Bivalent: bar or foo')`)
	const accept, timeout = `$('.outcomes [data-line="deliver n1.4"]')`, `$('.outcomes [data-line="fire n1 again"]')`
	p.must("labels name the open values", accept+`.textContent.includes('only foo') && `+timeout+`.textContent.includes('bar or foo')`)
	p.must("nothing overflows", `$('.outcomes ul').scrollWidth <= $('.outcomes ul').clientWidth + 1`)
	p.run(accept + `.focus(); ` + accept + `.click()`)
	p.until("the delivery settles the outcome", `$('.outcomes .state').textContent.startsWith('Univalent: only foo')`)
	p.must("focus stays in the list", `$('.outcomes ul').matches(':focus-within')`)
}
