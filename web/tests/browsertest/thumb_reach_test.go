package browsertest

import (
	"fmt"
	"strings"
	"testing"
)

// visibilityHelpers defines hidden, which lists the parts of a figure that are offscreen or covered. It checks the cluster, the
// latest narration, the action buttons and the playback controls.
const visibilityHelpers = `
	window.at = (x, y) => { let e = document.elementFromPoint(x, y); for (let in1; (in1 = e?.shadowRoot?.elementFromPoint(x, y)) && in1 !== e;) e = in1; return e };
	window.bare = e => { const r = e.getBoundingClientRect(); return r.height > 0 && r.top > -1 && r.bottom < innerHeight + 1 && [r.top + 3, r.bottom - 3].every(y => { const on = at(r.left + r.width / 2, y); return e.contains(on) || on?.contains(e) }) };
	window.inside = (l, s) => [...l.shadowRoot.querySelectorAll(s)].filter(e => e.checkVisibility({visibilityProperty: true}));
	window.hidden = l => [...inside(l, '.cluster .field'), ...inside(l, '.narr > :last-child'), ...inside(l, '.thumb button, .framed > .bar button'),
		...[...l.querySelectorAll('[slot=acts] :is(button, input)')].filter(e => e.checkVisibility())].filter(e => !bare(e)).map(e => e.textContent.trim().slice(0, 40) || e.className).join('; ')`

func TestALessonsFigureAndItsControlsFitOnOnePhoneScreen(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/lessons/calls-and-timeouts", "/lessons/impossibility"} { // their figures have narration
		p := open(t, path, inLockstep(sight{width: 390, height: 844, theme: "light", safari: true}))
		p.run(visibilityHelpers + `; await customElements.whenDefined('quorum-lab')`)
		seen := func(what string) {
			t.Helper()
			p.until(path+": "+what+" is fully visible", `hidden(one) === ''`)
		}
		for i := range get[int](p, `document.querySelectorAll('quorum-lab').length`) {
			name := get[string](p, fmt.Sprintf(`(window.one = document.querySelectorAll('quorum-lab')[%d]).getAttribute('scenario')`, i))
			p.run(`one.wake()`)
			p.until(name+" is alive", `one.conductor && one.shadowRoot.querySelector('.lab').dataset.frame > 0`)
			p.run(`one.conductor.gate(); one.scrollIntoView()`)
			seen(name)
			for j := range get[int](p, `one.closest('ql-spread').querySelectorAll('[data-act]').length`) {
				p.run(fmt.Sprintf(`window.act = one.closest('ql-spread').querySelectorAll('[data-act]')[%d]; act.scrollIntoView({block: 'end'}); window.was = [scrollY, act.getBoundingClientRect().top]; act.click()`, j))
				p.until("the action is narrated", `/You |is dropped/.test(inside(one, '.narr')[0].textContent)`)
				p.run(`one.conductor.pause()`)
				seen(name + " after an action")
				p.must("the button has not moved", `scrollY === was[0] && Math.abs(act.getBoundingClientRect().top - was[1]) < 1`)
			}
		}
		p.run(`window.one = document.getElementById('fig-' + document.querySelector('form.ql-predict').dataset.figure).querySelector('quorum-lab');
			const f = document.querySelector('form.ql-predict'); f.scrollIntoView(); f.querySelector('[data-ask] input').click(); [...f.querySelectorAll('button')].find(b => b.textContent.trim() === 'Run it').click()`)
		p.until("the prediction's run is playing", `one.conductor.playing`)
		seen("its run")
		p.run(`one.conductor.pause(); [...document.querySelectorAll('form.ql-challenge button')].find(b => b.textContent.trim() === 'Start').click()`)
		p.until("the challenge has started", `(window.one = document.querySelector('.ql-tried quorum-lab'))?.conductor && inside(one, '.narr').length > 0`)
		seen("its figure")
		p.run(`one.shadowRoot.querySelector('.cluster').style.height = '1200px'; one.scrollIntoView({ behavior: 'instant' })`)
		if get[bool](p, `inside(one, '.staged').length > 0`) {
			p.until("the controls stay in view over a stage that is taller than the screen", `inside(one, '.thumb').some(bare)`)
		}
	}
}

func TestASymbolIsExplainedWhereALessonFirstShowsIt(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/introduction", phone)
	p.must("the legend is open in the first lesson", `document.querySelector('.ql-signs').open`)
	p = open(t, "/lessons/what-breaks", phone) // the first lesson with a space-time diagram
	all := get[[]string](p, `[...document.querySelectorAll('.ql-signs li')].map(li => li.textContent.trim().replace(/\s+/g, ' '))`)
	seen := map[string]bool{}
	for _, says := range all {
		if seen[says] {
			t.Errorf("%q is explained twice", says)
		}
		seen[says] = true
	}
	if !strings.Contains(strings.Join(all, "\n"), "Each arrow is a message") {
		t.Errorf("the space-time diagram is not explained in %q", all)
	}
}

func TestHelpOnAPhoneListsSymbolsButNotKeys(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", phone)
	p.run(`document.querySelector('[data-opens=keys]').click()`)
	p.until("the help explains the visible symbols", `/follower replicates/.test($('.help')?.innerText)`)
	p.must("no keyboard shortcut is shown", `!$$('.help .ql-key').some(k => k.checkVisibility())`)
}
