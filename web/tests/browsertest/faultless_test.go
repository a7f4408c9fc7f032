package browsertest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

// A state is a page as somebody may come to see it.
type state struct {
	name  string // of its test
	id    string // the lesson's ID, if the state is a lesson as it opens
	path  string // an address, or a page of the site
	allow string // a complaint of the browser that belongs to it
	sizes []sight
	reach func(p *tab) // nothing where the page itself is the state
	over  bool         // something lies over the page, and hides what is under it for as long as it is there
}

// subtest names the check of the state at one size. The first level is a lesson's ID or "state", so that -run can select a lesson.
func (s state) subtest(size sight) string {
	if s.id != "" {
		return fmt.Sprintf("%s/%d", s.id, size.width)
	}
	return fmt.Sprintf("state/%s/%d", strings.TrimPrefix(s.name, "/"), size.width)
}

var (
	both     = []sight{desktop, phone}
	onDesk   = []sight{desktop}
	atAPhone = []sight{phone}
)

// pages are the pages without a figure, one of each kind, the longest of its kind.
func pagesToRead() []state {
	var all []state
	for _, path := range reading {
		all = append(all, state{name: path, path: path, sizes: both})
	}
	return append(all,
		state{name: "nothing there", path: "/" + strings.Repeat("nowhere-at-all", 9), allow: "404", sizes: both},
		state{name: "no such protocol", path: "/protocols/no-such", allow: "404", sizes: both},
		state{name: "the licences, one open", path: "/about", sizes: both, reach: func(p *tab) {
			p.click(`document.querySelector('summary')`)
			p.until("it is open", `document.querySelector('details[open]')`)
		}},
		state{name: "recorded scenarios, all open", path: "/evidence/swim", sizes: both, reach: func(p *tab) {
			p.run(`for (const d of document.querySelectorAll('details')) d.open = true`)
		}},
		state{name: "the menu of a phone", path: "/lessons", sizes: atAPhone, over: true, reach: popover("site-menu")},
		state{name: "what the finder answers", path: "/play", sizes: both, over: true, reach: func(p *tab) {
			p.click(`document.querySelector('.ql-find input')`)
			p.press("paid twice")
			p.until("there are answers", `document.querySelector('.ql-find .panel li')`)
		}})
}

func popover(id string) func(p *tab) {
	return func(p *tab) {
		p.click(`document.querySelector('[popovertarget=` + id + `]')`)
		p.until("it is open", `document.querySelector(':popover-open')`)
	}
}

// figures are what a figure comes to look like.
func figures() []state {
	const raft, mutex = "/play/raft/leader-crash", "/play/mutex/contention"
	step := func(p *tab) { p.moved("a step", func() { p.run(`button('Step').click()`) }) }
	menu := func(name string) func(p *tab) {
		return func(p *tab) {
			p.run(`button(` + text(name) + `).click()`)
			p.until("what can be done is open", `$('[role=dialog]:not([hidden]) .ql-menu')`)
		}
	}
	key := func(k, shown string) func(p *tab) {
		return func(p *tab) {
			p.run(`$('.cluster .field').focus()`)
			p.press(k)
			p.until("it is there", shown)
		}
	}
	const drawer = `await lab.openScenario(); const t = $('textarea'); t.value += 'run until=leder\n'; t.dispatchEvent(new InputEvent('input'))`
	return []state{
		{name: "home", path: "/", sizes: both, reach: func(p *tab) {
			p.until("its story has begun", `!document.querySelector('[data-early]')`)
		}},
		{name: "home after the crash", path: "/", sizes: []sight{desktop}, reach: func(p *tab) {
			p.run(storyButton("crash") + `.click()`)
			p.until("the money is stuck", storyRests("stuck", "$200 $100"))
		}},
		{name: "a run of raft", path: raft, sizes: both, reach: step},
		{name: "a sandbox", path: "/play/kafka?at=7s", sizes: both, reach: func(p *tab) {
			p.until("its settings are known", `$('.setting [aria-pressed=true]')`)
		}},
		{name: "a pasted configuration", path: "/play/kafka?paste", sizes: both, over: true, reach: pasteProperties},
		{name: "the table of incidents", path: "/play/kafka?paste", sizes: both, over: true, reach: func(p *tab) {
			pasteProperties(p)
			p.run(`button('Apply and run all incidents').click()`)
			p.unsettled().until("a row names its line", `$('tr.broken .line-link')`)
			p.unsettled().run(`$$('dialog[open] .modal-foot button').find(b => b.textContent === 'Stop')?.click()`)
		}},
		{name: "an end card", path: "/play/raft?incident=isolate-the-leader", sizes: both, reach: func(p *tab) {
			p.until("the story has its end", `lab.figure.shown()?.story?.end`)
			p.run(`lab.figure.seek(lab.figure.shown().story.end)`)
			p.until("its steps are listed", `$('.end-card .steps ol:not([aria-busy]) li')`)
		}},
		{name: "the canvas", path: "/design", sizes: both, reach: func(p *tab) { p.until("it has run", designReady) }},
		{name: "the canvas with a sheet", path: "/design?from=" + checkout, sizes: both, over: true, reach: (*tab).openCheckout},
		{name: "a lab's task", path: rpcLab, sizes: both},
		{name: "a lab with a failed check", path: rpcLab, sizes: both, reach: (*tab).failCheck},
		{name: "a run of mutex", path: mutex, sizes: both, reach: step},
		{name: "a frame", path: "/embed/raft/leader-crash", sizes: both, reach: step},
		{name: "a dark frame", path: "/embed/raft/leader-crash?theme=dark", sizes: onDesk, reach: step},
		{name: "a panel of one node", path: "/play/tcommit/commit", sizes: both, reach: step},
		{name: "the sheet of tools", path: mutex, sizes: atAPhone, over: true, reach: menu("Break")},
		{name: "the menu of a tool", path: mutex, sizes: onDesk, over: true, reach: menu("Cut")},
		{name: "until when to run", path: mutex, sizes: both, over: true, reach: menu("Run until: choose a goal")},
		{name: "the map of keys", path: mutex, sizes: both, over: true, reach: key("?", `$('.help:not([hidden])')`)},
		{name: "what makes a figure of one's own", path: mutex, sizes: both, over: true, reach: func(p *tab) {
			p.share("Embed")
			p.until("it is open", `document.querySelector('#embedding:popover-open')`)
		}},
		{name: "the Share menu", path: mutex, sizes: both, over: true, reach: func(p *tab) {
			p.run(shareHelpers)
			p.openShare()
			p.pickShare("CSV")
			p.until("it is saved", `shareStatus().startsWith('Saved')`)
		}},
		{name: "the comparison with real servers", path: "/play/swim/comes-back", sizes: both, over: true, reach: popover("real-runs")},
		{name: "the inspector, with what changed", path: raft, sizes: both, reach: func(p *tab) {
			key("2", `$('[role=option][aria-selected=true]')`)(p)
			p.press("k")
			p.until("it is down", `option('n2').includes('crashed')`)
			if get[bool](p, `!!button('Node')`) {
				p.run(`button('Node').click()`)
			}
			p.until("it is looked into", `$('.inspector').checkVisibility()`)
		}},
		{name: "the calls of clients", path: "/play/quorum/five-calls", sizes: both, reach: func(p *tab) {
			p.run(`fig().dispatchEvent(new Event('pointerenter'))`)
			p.until("the tool is there", `$('.calls-tool')`)
			p.run(`$('.calls-tool').click()`)
			p.stepUntil("there are answers", `$$('.calls [aria-label]').some(e => e.ariaLabel.includes('→'))`)
		}},
		{name: "the text, with a line that is wrong", path: mutex, sizes: both, over: true, reach: func(p *tab) {
			p.run(drawer)
			p.until("it is said", `/^Line \d+: /.test($('.ql-drawer:has(textarea) [role=status]').innerText)`)
		}},
		{name: "other parameters", path: mutex, sizes: both, over: true, reach: func(p *tab) {
			if get[bool](p, `!button('Run again with')`) {
				menu("Run until: choose a goal")(p) // a phone has it there
			}
			p.click(`$$('.ql-menu button, .again').filter(b => b.checkVisibility()).find(b => b.innerText.includes('Run again with'))`)
			p.until("the form is there", `$('.rerun:not([hidden]) form')`)
		}},
		{name: "a bad run that was found", path: "/play/twophase/all-yes", sizes: both, over: true, reach: func(p *tab) {
			p.finding("gives-up")
			p.run(`finds().querySelector('form').requestSubmit()`)
			p.until("its story is told", `finds().querySelector('.lost')`)
		}},
		{name: "the members of a crowd", path: "/play/swim/hundred", sizes: both, reach: func(p *tab) {
			p.click(`button('Show each member')`)
			p.until("they stand there", `$('.members .n')`)
		}},
		{name: "a property that is broken", path: "/play/mutex/no-replies", sizes: both, reach: func(p *tab) {
			p.stepUntil("it is broken", `!$('.notice').hidden && $('.checks .no')`)
		}},
		{name: "a link that can't be read", path: mutex + "#1.nonsense", sizes: both, reach: func(p *tab) {
			p.until("it is said", `!$('.notice').hidden`)
		}},
		{name: "a comparison", path: "/play/twophase/two-pasts", sizes: both, reach: func(p *tab) {
			p.run(`lab.compareBranches('left', 'right')`)
			p.until("both are there", `$$('.compare .half').length === 2 && $('.compare .tell [role=status]').innerText !== ''`)
		}},
		{name: "two protocols on one clock", path: "/play/twophase/order-blocked?against=saga/order-goes-on", sizes: both, reach: func(p *tab) {
			p.until("both are there, with what they cost", `$$('.against .half').length === 2 && $('.costs td')`)
			p.goTo("the middle", 50)
		}},
	}
}

// lessonStates are every lesson, or some, and one of the agreed markup while one works in it.
func lessonStates(t *testing.T) []state {
	var all []state
	for i, path := range lessonPaths(t) {
		if !*every && i%16 != 0 {
			continue // they are made alike
		}
		all = append(all, state{id: strings.TrimPrefix(path, "/lessons/"), path: path, sizes: both, reach: func(p *tab) {
			p.alive()
			p.must("each part has its script", `[...document.querySelectorAll('form.ql-predict, form.ql-question, form.ql-challenge')].every(f => f.querySelector('[data-controls] button'))`)
		}})
	}
	return append(all, state{name: "a lesson in which all is asked and answered", path: lessonSite(t) + "/lesson", sizes: both, reach: func(p *tab) {
		p.run(lessonHelpers)
		p.until("the figure of the prediction is alive", `led('two-leaders') && on('two-leaders').shadowRoot.querySelector('.lab').dataset.frame`)
		p.run(`option1(form('.ql-predict'), 'A').click(); does(form('.ql-predict'), 'Run it').click()`)
		p.until("it is asked what was seen", `form('.ql-predict').querySelector('[data-saw]').checkVisibility()`)
		p.run(`saw('B').click(); form('.ql-question').querySelector('input').click(); form('.ql-question').requestSubmit(); does(challenge(0), 'Start').click()`)
		p.until("the challenge has begun", `tried(0)?.querySelector('.ql-chip')`)
		p.run(`toTheEnd(0).click()`)
		p.until("it is judged", `verdict(0)`)
	}})
}

// Every page and state is loaded once on a desk and once on a phone, in which nothing moves, so that what is looked at stays.
func TestAxeFindsNothingAndNothingScrollsSidewaysOnAnyPageOrState(t *testing.T) {
	t.Parallel()
	axe := axeSource(t)
	for i, s := range slices.Concat(pagesToRead(), figures(), faces(), taught(), lessonStates(t), questionStates(), resultsStates()) {
		for k, size := range s.sizes {
			if !*every && len(s.sizes) > 1 && (i+k)%2 == 1 {
				continue
			}
			t.Run(s.subtest(size), func(t *testing.T) {
				t.Parallel()
				themes := []string{"light", "dark"}
				if !*every {
					themes = themes[i/2%2:][:1]
				}
				size.calm, size.allow, size.theme = true, s.allow, themes[0]
				address := s.path
				if strings.HasPrefix(address, "/") {
					address = site + address
				}
				p := openAt(t, address, size)
				if get[bool](p, `!!lab`) {
					p.reachFirstFigure()
					p.until("the figure is alive", `fig()?.dataset.frame`)
				}
				if s.reach != nil {
					s.reach(p)
				}
				get[int](p, axe+`;0`)
				if s.path == "/glossary" && !*every {
					p.withoutRepeatedEntries(func() { p.faultless(s, allRules) })
				} else {
					p.faultless(s, allRules)
				}
				p.motionless()
				for _, size.theme = range themes[1:] {
					p.look(size)
					p.faultless(s, colourRules)
				}
				p.distinct(size)
				if size.width == phone.width {
					p.legible()
				}
				p.fits(size, !s.over)
			})
		}
	}
}

// axeSource returns the script that defines axe.
func axeSource(t *testing.T) string {
	t.Helper()
	prereq.Require(t, prereq.NodeModules)
	axe, err := os.ReadFile("../../node_modules/axe-core/axe.min.js")
	if err != nil {
		t.Fatal(err)
	}
	return string(axe)
}

// What axe is asked: in the other theme nothing but colours can be wrong.
const (
	allRules    = `{type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']}`
	colourRules = `{type: 'rule', values: ['color-contrast', 'link-in-text-block']}`
)

// faultless fails the test with what axe finds. What the transport covers at the foot of the window lies free once one has
// scrolled on; what an open sheet covers, once it is closed.
func (p *tab) faultless(s state, rules string) {
	p.Helper()
	// WCAG 2.5.8 exempts a small target that has an equivalent control, which axe cannot see. Each pin on the canvas
	// has a full-width row in the verdict's list of steps.
	isSmallPin := func(f string) bool { return strings.HasPrefix(f, "target-size: button[data-pin=") }
	found := slices.DeleteFunc(p.axe(rules), isSmallPin)
	hidden := func(f string) bool { return strings.Contains(f, "partially obscured") }
	if s.over {
		found = slices.DeleteFunc(found, hidden)
	} else if slices.ContainsFunc(found, hidden) {
		p.run(`scrollTo(0, document.documentElement.scrollHeight)`)
		again := p.axe(rules)
		found = slices.DeleteFunc(found, func(f string) bool { return hidden(f) && !slices.Contains(again, f) })
	}
	for _, f := range found {
		p.Error(f)
	}
}

// axe is what is wrong with the page where one has scrolled to.
func (p *tab) axe(rules string) []string {
	p.Helper()
	return get[[]string](p, `axe.run(document, {runOnly: `+rules+`, resultTypes: ['violations'], preload: false}).then(r =>
		r.violations.flatMap(v => v.nodes.map(n => v.id + ': ' + n.target.join(' ') + ': ' + n.failureSummary.replace(/\n/g, ' '))))`)
}

// legible fails the test with text fields whose letters are so small that an iPhone zooms into the page for them, and stays there.
func (p *tab) legible() {
	p.Helper()
	const small = `[document, ...[...document.querySelectorAll('quorum-lab')].map(l => l.shadowRoot)].flatMap(r => [...r?.querySelectorAll('select, textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])') ?? []])
		.filter(e => e.checkVisibility() && parseFloat(getComputedStyle(e).fontSize) < 16).map(e => e.outerHTML.slice(0, 200))`
	for _, field := range get[[]string](p, small) {
		p.Errorf("an iPhone zooms in for %s", field)
	}
}

// fits fails the test with what is wider than the window. A phone makes its window as wide as what is in it, so the width is
// told. 320 px is also 1280 px at 400 %, and 720 px is 1440 px at 200 %. A figure has nothing hidden at its side, either, but what
// lies over it.
func (p *tab) fits(size sight, figure bool) {
	p.Helper()
	for _, width := range map[int64][]int64{desktop.width: {1440, 720}, phone.width: {360, 320}}[size.width] {
		size.width = width
		p.look(size)
		wide := get[int64](p, `document.documentElement.scrollWidth`)
		if figure {
			wide = max(wide, get[int64](p, `Math.max(0, ...[...document.querySelectorAll('quorum-lab')].map(l => Math.round(l.getBoundingClientRect().left) + (l.shadowRoot?.querySelector('.lab')?.scrollWidth ?? 0)))`))
		}
		if wide > width {
			p.Errorf("it is %d px wide on %d px", wide, width)
		}
		for _, name := range get[[]string](p, `$$('.ql-transport .ql-b').filter(b => b.scrollWidth > b.clientWidth + 1).map(named)`) {
			p.Errorf("on %d px, %q is wider than its button", width, name)
		}
	}
}
