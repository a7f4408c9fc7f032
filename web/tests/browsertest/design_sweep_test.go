package browsertest

import (
	"net/url"
	"testing"
)

func TestTheCanvasTriesOtherFaultsByItself(t *testing.T) {
	t.Parallel()
	const (
		design = "system seed=1 latency=300us..700us\npart db replication monitor=1\nservice api\n  on order\n    call db put key=$id value=1\n" +
			"visitors people\n  on order\n    timeout 2s\n      ask api order\n  on audit\n    call db get key=$id\n" +
			"at 1s load people.1 visit order every=200ms until=4s\nrun 6s\ncommand people.1 audit of=order\nrun until=audited\nexpect lost = 0\n"
		headline = `document.querySelector('.verdict-headline')`
		faults   = `document.querySelector('.verdict-breaks')`
	)
	p := figure(t, "/design#"+url.Values{"text": {design}}.Encode(), paused(desktop))
	p.until("a failover loses requests", headline+`?.dataset.tone === 'failed' && /^If db’s leader .* lost Without that fault: The target is met/.test(`+headline+`.textContent)`)
	p.must("the list is folded", `!`+faults+`.querySelector('li')`)
	p.click(`document.querySelector('[data-key=reported] button')`)
	p.until("the fault is shown", `lab.figure.player.session.opened.includes('partition db.')`)
	p.must("the design is unchanged", designText+` === `+text(design))
	p.must("the figures name their run", `document.querySelector('#design-verdict [data-key=scope]').textContent === 'Your own run, not the trial run'`)
	p.click(faults + `.querySelector('[data-key=toggle]')`)
	p.until("the watched row is marked", `[...`+faults+`.querySelectorAll('li[aria-current=true] div > b')].map(b => b.textContent).join() === 'db’s leader is cut off, then crashes'`)

	p.run(`document.querySelector('[data-box=db]').focus()`)
	p.press("\r")
	p.click(`[...document.querySelectorAll('#design-inspector button[data-gesture*=mode]')].find(b => b.textContent === 'semi-sync')`)
	p.until("no fault harms the fixed design", headline+`.dataset.tone === 'passed' && /other faults did no harm/.test(`+headline+`.textContent)`)
}
