package browsertest

import "testing"

// inspect selects a node, and waits until the inspector shows it.
func (p *tab) inspect(id string) {
	p.Helper()
	p.run(`lab.figure.choose({kind: 'node', id: ` + text(id) + `})`)
	p.until("the inspector shows "+id, `$('.inspector').checkVisibility() && $('.inspector h2').textContent.includes(`+text(id)+`)`)
}

func TestChangingARunReportsTheScenarioActionsThatItCancels(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/zuul/routes?at=400ms", desktop)
	p.run(`fig().dispatchEvent(new PointerEvent('pointerenter'))`)
	p.until("the controls have loaded", `$$('button').some(b => b.textContent.trim() === 'Trace')`)
	p.inspect("n1")
	p.run(`$$('button').filter(b => b.textContent.trim() === 'Crash').at(-1).click()`)
	p.until("a notice names the scenario's canceled crash", `/“crash o1” at 1.00 s .*won’t happen/.test($('.notice').textContent)`)
}

func TestPastActionsAreNotReportedAsCanceled(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/rabbitmq/work-queue?at=400ms", desktop)
	p.run(`fig().dispatchEvent(new PointerEvent('pointerenter'))`)
	p.until("the controls have loaded", `$$('button').some(b => b.textContent.trim() === 'Trace')`)
	p.inspect("n1")
	for range 2 {
		p.moved("an action", func() {
			p.run(`$$('button').filter(b => /^(Crash|Restart)$/.test(b.textContent.trim())).at(-1).click()`)
		})
	}
	p.must("no action is reported as canceled", `$('.notice').hidden || !/won’t happen/.test($('.notice').textContent)`)
}
