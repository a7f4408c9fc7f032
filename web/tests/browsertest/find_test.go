package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/web/tests/internal/fullhouse"
)

// A gallery is long on a phone, so its filters have to be within reach, and the home page must not grow with the catalog.
func TestOnAPhoneTheGalleriesListEverythingAndHomeOnlyASample(t *testing.T) {
	t.Parallel()
	full, stop, err := fullhouse.Serve(fullhouse.Most)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Error(err)
		}
	})
	p := openAt(t, full+"/lessons", sight{width: 390, height: 844, theme: "light"})
	for path, want := range map[string]int{"/lessons": fullhouse.Most, "/play": fullhouse.Most, "/": 4} {
		p.do(chromedp.Navigate(full + path))
		p.until("the page has loaded", `!lab || lab.querySelector('ql-first') || fig()?.classList.contains('alive')`)
		if have := get[int](p, `document.querySelectorAll('.ql-card').length`); have != want {
			t.Errorf("%s has %d cards, want %d", path, have, want)
		}
		p.must(path+" does not scroll sideways", `document.documentElement.scrollWidth <= innerWidth`)
		p.must("cards keep their size with or without a thumbnail", `[...document.querySelectorAll('.ql-thumb')].every(e => e.offsetHeight === 162)`)
		p.must("links on "+path+" are far enough apart", `[...document.querySelectorAll('main a:not(.ql-lede a, .known a)')].filter(a => a.checkVisibility()).every(a => (a.closest('.ql-card') ?? a).getBoundingClientRect().height >= 44)`)
		if path != "/" {
			p.must("the filters and a card are on the first screen", `['.ql-filters', '.ql-thumb'].every(s => document.querySelector(s).getBoundingClientRect().bottom <= innerHeight)`)
		}
	}
}

func TestTheFinderSearchesWhileTypingAndWorksByKeyboard(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons", phone)
	p.click(`document.querySelector('.ql-find input')`)
	p.press("why did my write van")
	p.until("the lesson is suggested before the query is complete", `document.querySelector('.ql-find .panel a')?.getAttribute('href') === '/lessons/commit-is-a-promise'`)
	p.must("the results are announced to screen readers", `/results.*commit rule/.test(document.querySelector('.ql-find [role=status]').textContent)`)
	p.must("the results don't shift the layout", `getComputedStyle(document.querySelector('.ql-find .panel')).position === 'absolute'`)
	p.press(kb.ArrowDown)
	p.must("the down arrow focuses the first result", `document.activeElement.getAttribute('href') === '/lessons/commit-is-a-promise'`)
	p.press(kb.Escape)
	p.must("Escape closes the results and focuses the field", `document.activeElement.name === 'q' && document.querySelector('.ql-find .panel').hidden`)
	p.press(kb.Enter)
	p.until("Enter opens the results page", `location.pathname === '/find' && document.querySelector('#answers a')?.getAttribute('href') === '/lessons/commit-is-a-promise'`)
	p.run(`document.querySelector('.ql-find input').select()`)
	p.press("scylladb")
	p.until("the results page also updates while typing", `document.querySelector('#answers a')?.getAttribute('href') === '/lessons/cassandra' && new URLSearchParams(location.search).get('q') === 'scylladb'`)
}

func TestTheNextLessonIsTheOneInProgressOrTheFirstUnfinished(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons", desktop)
	next := func(what, kept, inGallery, atHome string) {
		p.Helper()
		p.run(`localStorage.setItem('ql-progress', JSON.stringify(` + kept + `))`)
		for path, want := range map[string]string{"/lessons": inGallery, "/": atHome} {
			p.do(chromedp.Navigate(site + path))
			if got := get[string](p, `[...document.querySelectorAll('.ql-next p.small span, .ql-next li, .ql-uses .next a')].filter(e => e.checkVisibility()).map(e => e.querySelector('a')?.textContent.trim() ?? e.textContent.trim().replace(/All \d+/, 'All')).join(': ')`); got != want {
				t.Errorf("%s, %s: got %q, want %q", path, what, got, want)
			}
		}
	}
	next("nothing is done", `{}`, "Start here: Introduction", "Start lesson 1")
	next("the first is done", `{'introduction': {seen: 1, done: 2}}`, "Next: Partial failure", "Continue: Partial failure")
	next("a later one is in progress", `{'introduction': {seen: 1, done: 2}, 'two-phase-commit': {seen: 1}}`, "Continue: Two-phase commit", "Continue: Two-phase commit")
	next("all are done", `Object.fromEntries([...document.querySelectorAll('ql-progress')].map(e => [e.getAttribute('lesson'), {done: 1}]))`, "You have completed all of these lessons.", "All lessons")
}

func TestALessonLeadsOnAlongTheChosenTrack(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons", desktop)
	leads := func(from, want string) {
		t.Helper()
		p.do(chromedp.Navigate(site + from))
		const shown = `[...document.querySelectorAll('a.ql-next, .ql-next a, .ql-uses .next a')].filter(a => a.checkVisibility()).map(a => a.pathname).join()`
		if got := get[string](p, shown); got != want {
			t.Errorf("on %s, Next leads to %q, want %q", from, got, want)
		}
	}
	p.do(chromedp.Navigate(site + "/lessons?way=basics"))
	p.run(`sessionStorage.clear()`) // as a restart of the browser does
	leads("/", "/lessons/what-breaks")
	leads("/lessons", "/lessons/what-breaks")
	leads("/lessons/elections", "/lessons/leader-follower")

	p.do(chromedp.Navigate(site + "/lessons"))
	p.run(`addEventListener('click', e => e.preventDefault())`)
	p.click(`document.querySelector('ql-track:not([hidden]) [data-leaves-track]')`)
	leads("/lessons/elections", "/lessons/replicated-log")
}
