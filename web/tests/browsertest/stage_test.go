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
	p := figure(t, "/play/zookeeper", sight{width: 390, height: 600, theme: "light", calm: true})
	p.run(sandboxHelpers + ";" + layoutHelpers)
	p.must("the instances start below the first screen", `!onScreen('[data-card=i1]')`)
	p.click(`button('Incidents')`)
	p.click(`$$('.incidents button').find(b => b.checkVisibility() && /Kill/.test(b.textContent))`)
	p.until("the crashed instance is on screen", `$('.sg-card.is-down') && onScreen('.sg-card.is-down')`)
	p.must("the page has not scrolled", `scrollY === 0`)
	p.must("the narration is between the scoreboard and the stage", `box('.narr').top >= box('.scoreboard').bottom - 1 && box('.narr').bottom <= box('.cluster').top + 1`)
	p.must("a long word in the narration doesn't widen it", `($('.narr > p').append('w'.repeat(80)), document.documentElement.scrollWidth <= 390)`)

	const inPicture = `; window.inPicture = s => onScreen(s) && box(s).top >= box('.caption').bottom`
	for _, c := range []struct{ sandbox, incident, shown, repair string }{
		{"twophase", "Kill the coordinator", `['[data-card=n1]', ...[2, 3, 4].map(i => '[data-card=n' + i + '] .sg-footer.is-doubt')]`, "Restart"},
		{"transactions", "Run a race", `['[data-card=n1]', '.sg-graph']`, "Rerun"},                              // its consoles make way
		{"saga", "Fill the truck", `['[data-card=n4]', '[data-card=n2]', '[data-card=n1]']`, "Empty the truck"}, // a command, not a fault
	} {
		p = figure(t, "/play/"+c.sandbox, sight{width: 390, height: 844, theme: "light", calm: true})
		p.run(sandboxHelpers + ";" + layoutHelpers + inPicture)
		p.click(`button('Incidents')`)
		p.click(`usable(` + text(c.incident) + `)`)
		p.until(c.sandbox+": the story has an end", `lab.figure.shown().story?.outcome`)
		p.run(`lab.figure.seek(lab.figure.shown().story.end)`)
		p.until(c.sandbox+": the verdict is above the node that was hit and the answer", `onScreen('.banner') && `+c.shown+`.every(inPicture)`)
		p.must(c.sandbox+": the banner covers none of the stage", `scrollY === 0 && box('.banner').bottom <= box('.cluster').top`)
		p.until(c.sandbox+": the playback bar offers the repair", `$('.shortcut').checkVisibility() && $('.shortcut').textContent.startsWith(`+text(c.repair)+`)`)
	}

	p.run(`window.chapterTitles = () => $$('.chapters li > button').map(b => {
		const title = b.querySelector('span'), outer = b.getBoundingClientRect(), inner = title.getBoundingClientRect(), dot = b.querySelector('.dot').getBoundingClientRect();
		const whole = inner.right <= outer.right && inner.bottom <= outer.bottom + 1 && title.scrollHeight <= title.clientHeight + 1;
		return (whole ? 'title' : inner.left > outer.right && dot.height > 12 && dot.right <= outer.right ? 'dot' : 'cut') + (b.ariaCurrent ? '*' : '');
	})`)
	p.look(sight{width: 760, height: 844, theme: "light", calm: true})
	p.until("in a crowded timeline the current title is whole, and none is cut",
		`(all => all.includes('title*') && all.includes('dot') && !all.includes('cut'))(chapterTitles())`)
	p.look(sight{width: 390, height: 844, theme: "light", calm: true})
	p.click(`$('.shortcut').checkVisibility() && $('.shortcut')`)
	p.until("the repair starts", `/The truck has room/.test($('.chapters').textContent)`)
}
