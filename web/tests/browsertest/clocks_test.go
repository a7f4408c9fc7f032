package browsertest

import "testing"

// clock returns the position, in page pixels, of the event with this logical clock value.
func (p *tab) clock(text string) (x, y float64) {
	p.Helper()
	p.until("the clock "+text+" is visible", `[...$$('.st text')].some(t => t.textContent === '`+text+`' && !t.hasAttribute('display'))`)
	at := get[[2]float64](p, `(() => {
		$('.st .field').scrollIntoView({block: 'nearest'});
		const box = [...$$('.st text')].find(t => t.textContent === '`+text+`' && !t.hasAttribute('display')).getBoundingClientRect();
		return [box.right + 2, box.top - 7];
	})()`)
	return at[0], at[1]
}

// pickEvent clicks the event with this logical clock value.
func (p *tab) pickEvent(text string) {
	p.Helper()
	x, y := p.clock(text)
	p.mouse("mousePressed", x, y)
	p.mouse("mouseReleased", x, y)
}

func TestTheDiagramShowsTheCausalOrderOfTwoSelectedEvents(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", desktop)
	p.run(`fig().dispatchEvent(new Event('pointerenter'))`)
	p.until("the clock selector appears on hover", `$('.st select')`)
	p.must("no clocks are shown by default", `!$('.st .order').textContent && ![...$$('.st text')].some(t => /^\d+,\d+,\d+$/.test(t.textContent))`)
	choose := func(kind string) {
		p.run(`const s = $('.st select'); s.value = '` + kind + `'; s.dispatchEvent(new Event('change'))`)
	}
	says := func(what string) {
		p.Helper()
		p.until("the status says "+what, `$('.st .order [role=status]')?.textContent.includes('`+what+`')`)
	}
	choose("vector")
	says("Select two events")
	p.pickEvent("5,2,2")
	says("Select a second event")
	p.pickEvent("5,2,3")
	says("n1 at 44 ms (5,2,2) happened before n3 at 54 ms (5,2,3).")
	p.must("the causal path is highlighted", `$$('.st path.cause:not(.bent)').length === 1`)
	p.run(`$('.st .order button').click()`)
	says("Select two events")

	p.pickEvent("5,5,2")
	says("Select a second event")
	p.pickEvent("5,2,3")
	says("are concurrent: neither happened before the other.")
	p.must("no causal path is highlighted", `$$('.st path.cause:not(.bent)').length === 0`)

	choose("lamport")
	p.clock("6")
	choose("")
	p.until("the clocks are hidden", `!$('.st .order').textContent`)
}
