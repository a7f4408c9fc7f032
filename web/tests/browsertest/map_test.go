package browsertest

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// sampleTerms are the terms that are always tested; -every tests all.
var sampleTerms = []string{"two-phase commit", "sharding", "vector clocks", "Zuul", "etcd"}

// TestACourseTermLeadsToAPlayingRun follows terms through the finder and the map to a run. The expected results come from a table
// that another test checks against the finder.
func TestACourseTermLeadsToAPlayingRun(t *testing.T) {
	t.Parallel()
	table, err := os.ReadFile("../../../server/internal/program/testdata/taught.txt")
	if err != nil {
		t.Fatal(err)
	}
	asked := 0
	for line := range strings.Lines(string(table)) {
		row := regexp.MustCompile(`\s{2,}`).Split(strings.TrimSpace(line), 2)
		word, things := row[0], text(row[1])+".split(' ')"
		if !*every && !slices.Contains(sampleTerms, word) {
			continue
		}
		asked++
		t.Run(word, func(t *testing.T) {
			sizes := []sight{desktop, phone}
			p := open(t, "/map", inLockstep(sizes[len(word)%2]))
			if get[bool](p, things+`.every(name => document.querySelector('#lesson-' + name + '.to-come, #protocol-' + name + '.to-come'))`) {
				t.Skip("the topic is not covered yet")
			}
			p.click(`document.querySelector('.ql-find input')`)
			p.press(word)
			answer := `[...document.querySelectorAll('.ql-find .panel a')].find(a => ` + things + `.some(name => ['/lessons/' + name, '/play/' + name].includes(a.pathname)))`
			p.until("the finder has a result", answer)
			p.click(answer)
			p.until("the result is selected on the map", things+`.some(name => ['lesson-' + name, 'protocol-' + name].includes(document.querySelector('.chosen')?.id))`)
			p.click(`document.querySelector('.chosen .do .main')`)
			p.until("a run is playing", `fig()?.dataset.k && button('Stop') && (window.began ??= shown(), shown() > began)`)
		})
	}
	if asked == 0 || !*every && asked != len(sampleTerms) {
		t.Errorf("%d terms of the table were tested", asked)
	}
}

func TestTheMapIsDrivenFromTheKeyboard(t *testing.T) {
	t.Parallel()
	p := open(t, "/map#lesson-quorums", desktop)
	chosen := `document.querySelector('.chosen')?.id`
	p.must("the URL selects the lesson", chosen+` === 'lesson-quorums'`)
	p.must("one item is expanded, and there is one tab stop", `document.querySelectorAll('.name[aria-expanded=true]').length === 1 && document.querySelectorAll('.view:not([hidden]) .name[tabindex="0"]').length === 1`)
	p.must("lines connect it to its prerequisites", `document.querySelectorAll('.view > svg .on').length === document.querySelectorAll('.chosen .on a').length`)
	p.run(`document.querySelector('.chosen .name').focus()`)
	p.press(kb.ArrowRight)
	p.must("the right arrow selects the next item", chosen+` === 'lesson-linearizability' && document.activeElement.closest('li').id === 'lesson-linearizability' && location.hash === '#lesson-linearizability'`)
	p.press(kb.ArrowUp)
	p.must("the up arrow moves to the row above", `document.querySelector('.chosen').closest('.part') === document.querySelector('#lesson-linearizability').closest('.part').previousElementSibling`)
	p.press(kb.Tab)
	p.must("Tab moves into the item's details", `document.activeElement.closest('.what')?.parentElement === document.querySelector('.chosen')`)
	p.click(`document.querySelector('.ql-chart > .ql-seg a:last-child')`)
	p.must("the other view shows the systems", `document.querySelector('#lessons').hidden && !document.querySelector('#protocols').hidden && `+chosen+`.startsWith('protocol-')`)
}

func TestTheMapFitsThePageAtEveryWidth(t *testing.T) {
	t.Parallel()
	for _, s := range []sight{{width: 320, height: 640, theme: "light"}, phone, {width: 800, height: 900, theme: "dark"}, desktop} {
		p := open(t, "/map", s)
		for _, view := range []string{"lessons", "protocols"} {
			p.do(chromedp.Navigate(site + "/map?" + view + "#" + view))
			p.must("the page doesn't overflow horizontally", `document.documentElement.scrollWidth <= innerWidth`)
			p.must("the selected item's button is visible and large enough", `(r => r.width > 100 && r.height >= 32 && r.left >= 0 && r.right <= innerWidth)(document.querySelector('.chosen .do .main').getBoundingClientRect())`)
			p.must("no names overlap", `(all => all.every((a, i) => all.slice(i + 1).every(b => a.right <= b.left + 1 || b.right <= a.left + 1 || a.bottom <= b.top + 1 || b.bottom <= a.top + 1)))([...document.querySelectorAll('.view:not([hidden]) li > h4')].map(e => { const r = document.createRange(); r.selectNodeContents(e); return r.getBoundingClientRect(); }))`)
		}
	}
}
