package browsertest

import "testing"

func TestTheCheckAgainstARealServerIsQualifiedOnceTheRunChanges(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/swim/comes-back", sight{width: 390, height: 844, theme: "light", calm: true})
	p.run(`window.strip = document.getElementById('checked'); window.height = strip.offsetHeight`)
	p.must("the summary is shown", `/^Checked against memberlist [\d.]+: \d+ of \d+ expectations/.test(strip.innerText)`)

	p.click(`strip`)
	p.until("one press opens both columns", `document.querySelector('#real-runs:popover-open table')?.innerText.includes('Simulator')`)
	p.must("they fit the screen", `(box => box.scrollWidth <= box.clientWidth)(document.getElementById('real-runs'))`)
	p.click(`document.querySelector('#real-runs [popovertargetaction=hide]')`)

	p.run(`lab.figure.choose({kind: 'node', id: 'n2'}); fig().focus()`)
	p.press("k")
	p.until("a crash by hand qualifies the claim", `strip.innerText.startsWith('You changed this run.') && !strip.innerText.includes('agree')`)
	p.must("the strip keeps its height", `strip.offsetHeight === height`)
}
