package crosstest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
)

// inEachBrowser runs a test in Firefox and in WebKit.
func inEachBrowser(t *testing.T, look func(p page)) {
	t.Run("Firefox", func(t *testing.T) { t.Parallel(); look(page{t, startFirefox(t)}) })
	t.Run("WebKit", func(t *testing.T) { t.Parallel(); look(page{t, startWebKit(t)}) })
}

func TestEveryBrowserPlaysBreaksLinksComparesAndKeepsTheTheme(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(1280, 900))
		p.figure("/play/raft/leader-crash")
		p.click(`button('Crash')`)
		p.until("a menu opens", `seen($('.ql-menu'))`)
		p.must("its scrollbar has the figure's colors", `getComputedStyle($('.ql-menu')).scrollbarColor !== 'auto'`)
		p.click(`$('.ql-menu .ql-choice')`)
		p.until("the action is narrated", `$('.narr').innerText.includes('You crash')`)
		p.share("Link to this moment")
		p.until("the link is copied", `/copied to the clipboard/.test($('.notice').innerText)`)

		// With a warm cache, the second run is requested before the first is drawn.
		for range 2 {
			p.figure("/play/twophase/order-blocked?against=saga/order-goes-on")
			p.until("two runs are shown side by side", `$$('.against .half').length === 2`)
		}
		const aligned = `(([a, b]) => Math.abs(a - b) < 1)($$('.against .half .cluster').map(c => c.getBoundingClientRect().top))`
		p.must("their diagrams are aligned at the top", aligned)
		p.until("both are drawn", `$$('.against .half').every(h => h.querySelector('[role=option]'))`)
		p.must("their diagrams are still aligned", aligned)

		p.visit("/about")
		p.visit("/lessons")
		p.must("one lesson is shown as the next", `[...document.querySelectorAll('.ql-next li')].filter(seen).length === 1`)
		p.run(`const field = document.querySelector('.ql-find input'); field.value = 'paid twice'; field.dispatchEvent(new Event('input'))`)
		p.until("the finder shows results while typing", `seen(document.querySelector('.ql-find .panel li'))`)
		p.click(`document.querySelector('[data-theme-switch]')`)
		p.must("the theme is switched", `document.documentElement.dataset.theme`)
		p.check(p.back())
		p.until("the previous page has the new theme too", `location.pathname === '/about' && document.documentElement.dataset.theme`)
	})
}

func TestEveryBrowserComparesTwoEventsByKeyboard(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(390, 800))
		p.figure("/play/mutex/contention")
		p.run(`$('.st .field').focus()`)
		p.until("the clock selector appears on focus", `$('.st select')`)
		p.run(`const choice = $('.st select'); choice.value = 'vector'; choice.dispatchEvent(new Event('change'))`)
		p.until("the events are labeled with their clocks", `$$('.st text').some(t => /^\d,\d,\d$/.test(t.textContent))`)
		p.must("the page doesn't overflow horizontally", `document.documentElement.scrollWidth <= innerWidth`)
		p.run(`$('.st .field').focus()`)
		for i, clock := range []string{"0,1,0", "1,0,0"} {
			p.press("\ue014") // a step
			p.until("the step has reached its event", `$('.st .order').textContent.includes('Now: ') && $('.st .order').textContent.includes('(`+clock+`)')`)
			p.press("w")
			p.until("the event is selected", `$('.st .order').textContent.includes('`+[]string{"Select a second event", "are concurrent"}[i]+`')`)
		}
	})
}

// The oldest supported iPhones have no popovers, light-dark() or checkVisibility().
func TestMenusAndColorSchemesWorkOnAnOlderIPhone(t *testing.T) {
	t.Parallel()
	p := page{t, startWebKit(t, "PopoverAttribute")}
	site := withoutLightDark(t)
	p.check(p.size(390, 780))
	p.visit(site + "/lessons")
	p.must("there are no popovers", `!('popover' in HTMLElement.prototype)`)
	const menu = `document.querySelector('#site-menu')`
	p.must("the menu is closed", `!seen(`+menu+`)`)
	p.click(`document.querySelector('[popovertarget=site-menu]')`)
	p.until("it is open", `seen(`+menu+`)`)
	p.must("the menu leaves the left edge free", menu+`.getBoundingClientRect().left > 16`)
	p.clickAt(4, 400)
	p.until("clicking outside closes it", `!seen(`+menu+`)`)

	p.figure(site + "/play/mutex/contention")
	p.share("Embed")
	p.until("the embed code is shown", `seen(document.querySelector('#tag-lines'))`)
	p.press("\ue00c")
	p.until("Escape closes it", `!seen(document.querySelector('#embedding'))`)
	p.run(`delete Element.prototype.checkVisibility`)
	p.click(`button('Break')`)
	p.press("\ue015")
	p.until("the arrow keys move through a menu", `lab.shadowRoot.activeElement === $$('.ql-sheet .ql-choice')[1]`)

	blog := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprintf(w, `<!doctype html><style>:root { color-scheme: dark }</style><script type="module" src="%s/element.js"></script><quorum-lab scenario="mutex/contention"></quorum-lab>`, site)
	}))
	t.Cleanup(blog.Close)
	p.figure(blog.URL)
	const paper = `Number(getComputedStyle($('.lab')).backgroundColor.match(/\d+/)[0])`
	p.must("it is dark on a dark page", paper+` < 60`)
	p.run(`document.documentElement.style.colorScheme = 'light'`)
	p.until("it is light when the page is", paper+` > 200`)
}

func TestEveryBrowserRunsTheCasesOfAnInterviewQuestion(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(390, 800))
		p.visit("/interview/tx-1")
		p.until("the form is ready", `document.querySelector('.ql-cases [type=submit]')`)
		p.run(`document.querySelector('.ql-cases input').click(); document.querySelector('.ql-cases').requestSubmit()`)
		p.until("every case has a result, and the model answer is shown", `document.querySelectorAll('.ql-cases .tag').length === 6 && document.querySelector('[data-model]').open`)
		p.must("the page doesn't overflow horizontally", `document.documentElement.scrollWidth <= innerWidth`)
	})
}

func TestEveryBrowserTimesAPracticeInterview(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(390, 800))
		p.visit("/interview")
		p.click(`document.querySelector('.ql-practice button')`)
		p.untilNavigated("the first question", `document.querySelector('.ql-clock')?.innerText.includes('45 minutes left')`)
		p.must("the timer is at the bottom of the window", `Math.abs(document.querySelector('.ql-clock').getBoundingClientRect().bottom - innerHeight) < 2`)
		p.run(helpers)
		p.click(`[...document.querySelectorAll('.ql-clock a')].at(-1)`)
		p.untilNavigated("the next question", `document.querySelector('.ql-clock')?.innerText.includes('2 of 6')`)
		p.visit("/interview/practice")
		p.click(`[...document.querySelectorAll('.ql-practice button')].at(-1)`)
		p.untilNavigated("the review of all six questions", `[...document.querySelectorAll('.ql-review [data-question]')].filter(e => e.getClientRects().length).length === 6`)
	})
}
