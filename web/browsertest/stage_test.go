package browsertest

import "testing"

// cardBoxes is the position and size of every card, as text.
const cardBoxes = `$$('.cluster [data-card]').map(c => c.dataset.card + c.getAttribute('transform') + c.querySelector('.sg-box').getAttribute('height')).join()`

func TestTheStageShowsALostRecordWithoutMovingItsCards(t *testing.T) {
	t.Parallel()
	for _, s := range []sight{desktop, phone} {
		p := figure(t, "/play/kafka/acks-1?at=10ms", s)
		p.until("the record is on its way to the leader", `$$('.cluster .sg .m').length > 0 && /Produce|m1/.test($('.cluster .sg').lastElementChild.previousElementSibling.textContent)`)
		p.must("the partition is drawn", `$$('.cluster .sg-link.is-cut').length >= 2`)
		p.run(`window.before = ` + cardBoxes + `; lab.figure.seek(9_010_000)`)
		p.until("the old leader holds the lost record", `$('[data-card=n1] .sg-cell.is-lost')?.textContent === 'm1' && $('[data-card=n1] .sg-card.is-down')`)
		p.must("no card has moved", `before === `+cardBoxes)
		p.until("a screen reader gets the same facts", `$$('.cluster [role=option]').some(o => /^n2,.*Broker, leads P0; P0 leader, 0 entries.*ISR n2,n3, m1 \(lost\)/.test(o.textContent))`)
		p.click(`$('[data-card=n2] .sg-box')`)
		p.until("a press selects the broker", `lab.figure.shown().chosen?.id === 'n2'`)
	}
}

func TestAPhoneShowsTheNodeThatAnIncidentHitsUnderTheHeadline(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/zookeeper", sight{width: 390, height: 844, theme: "light", calm: true})
	p.run(sandboxHelpers + ";" + layoutHelpers)
	p.must("the instances start below the first screen", `!onScreen('[data-card=i1]')`)
	p.click(`button('Incidents')`)
	p.click(`$$('.incidents button').find(b => b.checkVisibility() && /Kill/.test(b.textContent))`)
	p.until("the crashed instance is on screen", `$('.sg-card.is-down') && onScreen('.sg-card.is-down')`)
	p.must("the page has not scrolled", `scrollY === 0`)
}
