package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// reading are the pages without a figure, one of each kind, the longest of its kind.
var reading = []string{"/lessons", "/labs", "/docs", "/docs/systems", "/protocols/system", "/map", "/syllabus", "/glossary", "/find?q=quorum", "/interview", "/interview/practice", "/find?q=why+did+my+write+vanish", "/play", "/roles", "/protocols/raft/scenarios", "/protocols/raft", "/evidence", "/evidence/swim", "/embed", "/about", "/teach", "/teach/class", "/setup", "/assignments", "/room", "/room/KHD472M"}

func TestAFigureInAFrameHasTheThemeOfItsAddress(t *testing.T) {
	t.Parallel()
	for _, theme := range []string{"light", "dark"} {
		p := figure(t, "/embed/raft/leader-crash?theme="+theme, desktop)
		p.must("it has the theme of its address", `document.documentElement.dataset.theme === `+text(theme))
	}
}

func TestNoPageAsksAnotherSiteOrSetsACookie(t *testing.T) {
	t.Parallel()
	p := open(t, "/", firstVisit(desktop))
	for _, path := range append(reading, "/", "/play/kafka", "/play/raft/leader-crash", "/embed/raft/leader-crash") {
		p.do(chromedp.Navigate(site + path))
		p.until(path+" is whole", `!lab || fig()?.classList.contains('alive')`)
		p.must(path+" loads from its own origin alone", `performance.getEntriesByType('resource').length > 2 && performance.getEntriesByType('resource').every(e => new URL(e.name).origin === location.origin)`)
		p.must(path+" has no cookie", `document.cookie === ''`)
	}
}

// Whoever chose dark in a light room sees no light page first.
func TestAChosenThemeIsThereBeforeAnythingIsDrawn(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", desktop)
	p.click(`document.querySelector('[data-theme-switch]')`)
	p.until("the page is dark", `document.documentElement.dataset.theme === 'dark'`)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: `
		new MutationObserver((_, o) => { if (document.body) { window.first = document.documentElement.dataset.theme; o.disconnect(); } }).observe(document, {childList: true, subtree: true});`})
	p.do(chromedp.Navigate(site + "/lessons"))
	p.must("the theme was there when the body came", `window.first === 'dark'`)
	p.must("the paper is dark", `getComputedStyle(document.body).backgroundColor !== getComputedStyle(document.body).color && getComputedStyle(document.documentElement).colorScheme === 'dark'`)
	p.click(`document.querySelector('[data-theme-switch]')`)
	p.until("it follows the system again", `!('theme' in document.documentElement.dataset) && localStorage.getItem('ql-theme') === null`)
}

func TestThePathDrawsWhatTheBrowserKeepsBeforeAnythingIsSeen(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons", desktop)
	p.run(`localStorage.removeItem('ql-progress')`)
	p.do(chromedp.Navigate(site + "/lessons"))
	ids := get[[]string](p, `[...document.querySelectorAll('.ql-card ql-progress')].map(e => e.getAttribute('lesson'))`)
	if len(ids) < 3 {
		t.Fatalf("expected lessons on the path, got %q", ids)
	}
	p.must("none is done at first", `document.querySelectorAll('[data-state]').length === 0 && document.querySelector('ql-finished').textContent === ''`)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: `
		new MutationObserver((_, o) => { const e = document.querySelector('ql-progress ~ a, ql-progress ~ p'); if (e) { window.first = e.parentElement.querySelector('ql-progress').dataset.state; o.disconnect(); } }).observe(document, {childList: true, subtree: true});`})
	p.run(`localStorage.setItem('ql-progress', JSON.stringify({` + text(ids[0]) + `: {seen: 1, done: 2}, ` + text(ids[1]) + `: {seen: 1}}))`)
	t.Cleanup(func() { p.run(`localStorage.removeItem('ql-progress')`) })
	p.do(chromedp.Navigate(site + "/lessons"))
	p.must("the first was done when it came", `window.first === 'done'`)
	p.must("the cards say so, or show their duration", `/^Done,In progress,\d+ min$/.test([...document.querySelectorAll('.ql-card > small')].slice(0, 3).map(e => e.innerText.trim()).join())`)
	p.must("one is counted", `document.querySelector('ql-finished').textContent.trim() === '1 of 2 done'`)
	for _, odd := range []string{`"`, `[]`, `null`, `{"` + ids[0] + `": 7}`, `{"constructor": {"done": 1}}`} {
		p.run(`localStorage.setItem('ql-progress', ` + text(odd) + `)`)
		p.do(chromedp.Navigate(site + "/lessons"))
		p.must("what is kept wrongly counts as nothing: "+odd, `document.querySelectorAll('[data-state]').length === 0`)
	}
}

func TestAPhoneFindsItsWayByTheMenu(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", phone)
	p.must("the bar itself has no places", `![...document.querySelectorAll('nav > a')].some(a => a.checkVisibility())`)
	p.run(`document.querySelector('[popovertarget=site-menu]').focus()`)
	p.press(kb.Enter)
	p.until("the menu is open", `document.querySelector('#site-menu:popover-open')`)
	p.must("its places are large enough for a thumb", `[...document.querySelectorAll('#site-menu a')].every(a => a.getBoundingClientRect().height >= 44)`)
	p.press(kb.Escape)
	p.until("it is closed", `!document.querySelector('#site-menu:popover-open')`)
	p.click(`document.querySelector('[popovertarget=site-menu]')`)
	p.until("the menu is open", `document.querySelector('#site-menu:popover-open')`)
	p.click(`document.querySelector('#site-menu a[href="/labs"]')`)
	p.until("it leads there", `location.pathname === '/labs'`)
	p.do(chromedp.Navigate(site + "/protocols/twophase-spec"))
	p.must("a system's tabs share the header's row", `[...document.querySelectorAll('.ql-page-tabs a')].every(a => a.getBoundingClientRect().bottom <= 44)`)
	p.must("its whole headline is in view", `(r => r.right <= innerWidth && r.bottom < 110)(document.getElementById('question').getBoundingClientRect())`)
}

func TestTheLinesOfARunAreCopied(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", desktop)
	p.run(`Object.defineProperty(navigator, 'clipboard', {configurable: true, value: {writeText: async t => { window.copied = t }}})`)
	p.share("Embed")
	p.click(`document.querySelector('[data-copy]')`)
	p.until("the button says so", `document.querySelector('[data-copy]').textContent.trim() === 'Copied'`)
	p.must("they are the tag with this run", `window.copied.startsWith('<script type="module" src="' + location.origin + '/element.js">') && window.copied.includes('scenario="raft/leader-crash"')`)
	p.click(`document.querySelector('[data-copy=frame-lines]')`)
	p.until("or a frame with it", `window.copied.startsWith('<iframe src="' + location.origin + '/embed/raft/leader-crash"')`)
	p.run(`Object.defineProperty(navigator, 'clipboard', {value: undefined})`)
	p.click(`document.querySelector('[data-copy=frame-lines]')`)
	p.until("where there is no clipboard they are selected", `getSelection().toString().startsWith('<iframe')`)
}

func TestPaperKeepsTheFrameItsNarrationAndTheTextOfTheRun(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", desktop)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	p.until("the transcript is there", `lab.querySelector('pre').checkVisibility()`)
	p.must("it is the run's own", `/\n----\n.*becomes leader of term 1/s.test(lab.querySelector('pre').textContent)`)
	p.must("frame and narration are there", `$('.cluster svg .n').checkVisibility() && $('.narr').checkVisibility()`)
	p.must("no control is", `![...document.querySelectorAll('button'), ...$$('button, input, select')].some(b => b.checkVisibility())`)
	p.must("ink is dark on light", `getComputedStyle(document.documentElement).colorScheme === 'light'`)

	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "screen"})
	brought := get[string](p, `lab.querySelector('pre').textContent`)
	p.click(`button('Crash')`)
	p.until("a node can be chosen", `$('.ql-menu button:not([aria-label])')`)
	p.click(`$('.ql-menu button:not([aria-label])')`)
	p.until("it is down", `$$('[role=option]').some(o => o.textContent.includes('crashed'))`)
	p.run(`dispatchEvent(new Event('beforeprint'))`)
	p.must("what was done is on paper, and no longer the page's transcript", `/crash n/.test(lab.querySelector('pre').textContent) && !lab.querySelector('pre').textContent.includes('----')`)
	p.run(`dispatchEvent(new Event('afterprint'))`)
	p.must("afterwards the page has its text again", `lab.querySelector('pre').textContent === `+text(brought))
}
