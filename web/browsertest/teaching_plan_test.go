package browsertest

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/roomlog"
	"quorumlab/protocols/scenario"
	client "quorumlab/server/guest"
)

// The number of students in a class, and how many of them use a browser.
const (
	classSize  = 29
	classPages = 2
)

// revealButton is the button with which a teacher shows the class the hidden fault.
const revealButton = "Reveal the answer"

// A planPart is one part of a lesson plan, as read from the plan's page.
type planPart struct {
	Heading string
	Run     string // the URL of the run to open
	Page    string // the URL of the lesson
	Roles   string // the URL of "Play a node"
	Asks    string
	Options []string
	Right   string
	Presses []string
}

func (p planPart) isIncident() bool { return strings.Contains(p.Page, "#incidents-") }

// primaryButtons is a script expression for the visible buttons that have the primary color.
const primaryButtons = `[...document.querySelectorAll('.ql-b.main'), ...$$('.ql-b.main')].filter(b => b.checkVisibility() && getComputedStyle(b).backgroundColor !== getComputedStyle(document.body).backgroundColor)`

const readsPlan = `[...document.querySelectorAll('.ql-plan > li')].map(li => {
	const says = e => e?.innerText.trim() ?? '', options = [...li.querySelectorAll('.asks + ul > li')];
	return {
		heading: says(li.querySelector('h3')), run: li.querySelector('a[href^="/play/"]')?.getAttribute('href') ?? '', page: li.querySelector('a[href^="/lessons/"]')?.getAttribute('href') ?? '',
		roles: li.querySelector('a[href^="/roles/"]')?.getAttribute('href') ?? '', asks: says(li.querySelector('.asks b')), options: options.map(o => o.firstChild.textContent.trim()), right: options.find(o => o.querySelector('.good'))?.firstChild.textContent.trim() ?? '',
		presses: [...li.querySelectorAll(':scope > ul > li')].map(says)};
})`

// controlFinder defines pressed, which finds the control that a plan names: an exact match, or else one whose name starts with it.
// On a lesson's page it returns the first match in or after the section that the plan links to.
const controlFinder = `window.pressed = name => {
	const part = location.hash ? document.getElementById(location.hash.slice(1)) : null;
	const from = part ? e => part.contains(e) || (part.compareDocumentPosition(e) & Node.DOCUMENT_POSITION_FOLLOWING) || e.closest('.ql-top') : () => true;
	const all = [...document.querySelectorAll('button, summary, a'), ...$$('button, summary')].filter(b => b.checkVisibility() && !b.disabled && from(b));
	const says = b => b.innerText.replace(/\s+/g, ' ').trim();
	return all.find(b => says(b) === name) ?? all.find(b => says(b).startsWith(name + ' ') || says(b).startsWith(name + ':'));
}`

// A scriptedClass is a class that a scripted teacher leads through a plan.
type scriptedClass struct {
	*testing.T
	teacher *tab
	pupils  []*tab
	guests  []*client.Guest
}

// teachPlan opens a plan and follows its instructions, and nothing else.
func teachPlan(t *testing.T, path string) {
	c := &scriptedClass{T: t, teacher: open(t, path, desktop)}
	plan := get[[]planPart](c.teacher, readsPlan)
	if len(plan) == 0 {
		t.Fatalf("%s has no plan", path)
	}
	for i, part := range plan {
		if inRoom := len(c.pupils) > 0; !inRoom {
			c.teacher.run(`location.pathname === ` + text(path) + ` || location.assign(` + text(path) + `)`)
			c.teacher.until("the plan has loaded", `document.querySelector('.ql-plan')`)
			way := part.Run
			if way == "" {
				way = part.Page
			}
			c.teacher.click(`[...document.querySelectorAll('.ql-plan > li')[` + fmt.Sprint(i) + `].querySelectorAll('a')].find(a => a.getAttribute('href') === ` + text(way) + `)`)
		}
		for _, press := range part.Presses {
			c.press(part, press)
		}
	}
}

// press follows one instruction of the plan, and plays the class's response to it.
func (c *scriptedClass) press(part planPart, name string) {
	c.Helper()
	p := c.teacher
	if name == "The class’s prediction" {
		p.until("the lesson asks for a prediction", `document.querySelector('form[data-predict]') && document.getElementById(location.hash.slice(1))`)
		p.click(`[...document.querySelectorAll('form[data-predict] .ql-opt')].find(o => o.innerText.replace(/\s+/g, ' ').includes(` + text(part.Right) + `))`)
		return
	}
	if name == "What the class saw" {
		p.until("the run has ended, and the form asks what happened", `[...document.querySelectorAll('[data-saw]')].some(e => e.checkVisibility())`)
		p.click(`[...document.querySelectorAll('[data-saw] .ql-opt')].find(o => o.checkVisibility())`)
		p.until("the explanation is shown", `document.querySelector('[data-explains][open]')`)
		return
	}
	p.until(fmt.Sprintf("%q has %q", part.Heading, name), `typeof rest === 'function' && (`+controlFinder+`, pressed(`+text(name)+`))`)
	where := get[string](p, `location.pathname`)
	if strings.HasPrefix(where, "/room/") {
		p.until(fmt.Sprintf("%q is the one primary button, and in view", name), `(`+primaryButtons+`).length === 1 && (`+primaryButtons+`)[0] === pressed(`+text(name)+`) && `+inViewport+`(pressed(`+text(name)+`))`)
	} else if len(c.pupils) > 0 && !strings.HasPrefix(where, "/roles/") {
		p.until("the way back to the room is in view", `(r => r?.height > 0 && r.top >= 0 && r.bottom < innerHeight)(document.querySelector('.ql-top > a[href^="/room/"]')?.getBoundingClientRect())`)
	}
	p.click(`pressed(` + text(name) + `)`)
	switch {
	case name == "Invite":
		p.inRoom()
		c.joinClass()
	case name == "Room":
		p.inRoom()
	case name == "Next" && part.Run != "":
		c.all("everyone is on the next run", `!document.querySelector('.ql-class[inert]') && lab.room.parts.at(-1)?.shown && lab.room.line.is === 'well'`)
		if part.isIncident() {
			c.all("everyone sees the traces, and the actions are hidden", `lab.room.part.hidden && lab.room.view.run.actions.length === 0 && !lab.room.view.frame.links && $$('.panels.read .ql-falls').length > 0`)
		}
	case name == "Next" && part.Roles != "":
		c.all("everyone is in the lobby", `location.pathname === `+text(part.Roles)+` && document.querySelectorAll('.rp-roster li').length >= `+fmt.Sprint(classPages))
	case name == "Start" && part.Roles != "":
		c.all("everyone is at the tables", `document.querySelector('.rp-intro, .rp-table')`)
	case name == "Next":
		for _, pupil := range c.pupils {
			pupil.until("the phone shows where the class is", `document.querySelector('.ql-referral b')?.checkVisibility() && document.querySelector('.ql-referral b').textContent === `+text(part.Heading))
			if part.Asks != "" {
				pupil.must("it has no link to the lesson, which has the answer", `!document.querySelector('.ql-referral a')`)
			}
		}
	case name == "Open lesson":
		p.until("the lesson opens", `location.pathname + location.hash === `+text(part.Page))
	case name == "Start poll" || name == "Ask again":
		c.answer(part)
	case name == revealButton && !part.isIncident():
		c.checkAnswer(part)
	case name == revealButton:
		c.checkAnswer(part)
		c.all("the actions are revealed", `document.querySelector('.ql-lifted li')?.checkVisibility() && lab.room.view.run.actions.length > 0`)
		c.all("everyone sees the right answer and the moment that shows it", `lab.room.questions.at(-1).right === `+text(part.Right)+` && lab.room.view.t === lab.room.questions.at(-1).see`)
	case name == "Close and play":
		c.checkAnswer(part)
		c.checkOutcome(part)
	}
}

// checkAnswer waits until every page shows the correct option and an explanation.
func (c *scriptedClass) checkAnswer(part planPart) {
	c.Helper()
	c.all("the answer is in view", inViewport+`(document.querySelector('.ql-lifted')) && document.querySelector('.ql-lifted .ql-correct bdi')?.textContent === `+text(part.Right)+` && document.querySelector('.ql-lifted .ql-why').innerText`)
}

// all waits until a condition holds on every page.
func (c *scriptedClass) all(what, condition string) {
	c.Helper()
	for _, p := range append([]*tab{c.teacher}, c.pupils...) {
		p.until(what, condition)
	}
}

// joinClass joins the students to the room.
func (c *scriptedClass) joinClass() {
	c.Helper()
	code := get[string](c.teacher, `lab.room.code`)
	for i, s := range []sight{phone, desktop}[:classPages] {
		c.pupils = append(c.pupils, joinRoom(c, code, []string{"Ana", "Ben"}[i], s))
	}
	for i := range classSize - classPages {
		c.guests = append(c.guests, joinAsGuest(c.T, code, fmt.Sprintf("Guest %d", i+1)))
	}
}

// answer checks that every page shows the question, and has every student answer it.
func (c *scriptedClass) answer(part planPart) {
	c.Helper()
	asked := `lab.room.questions.at(-1)?.text === ` + text(part.Asks)
	c.teacher.until("the plan's question is asked", asked)
	for _, p := range c.pupils {
		p.until("the question is visible", asked+` && `+inViewport+`([...document.querySelectorAll('.ql-answering h2')].find(h => h.checkVisibility() && h.innerText === `+text(part.Asks)+`))`)
		p.must("the answer has not reached the phone", `lab.room.questions.at(-1).right === undefined && !document.querySelector('.ql-lifted').checkVisibility()`)
		p.click(`[...document.querySelectorAll('.ql-answering .ql-opt')].find(o => o.checkVisibility())`)
	}
	var work sync.WaitGroup
	for i, g := range c.guests {
		work.Go(func() {
			var q int
			var options []string
			_ = g.Wait(c.Context(), func(r *roomlog.Room) bool {
				if all := r.Questions(); len(all) > 0 && all[len(all)-1].Text == part.Asks && all[len(all)-1].Closed == 0 {
					q, options = len(all), all[len(all)-1].Options
				}
				return q > 0
			})
			g.Vote(q, options[i%len(options)])
		})
	}
	work.Wait()
	c.teacher.until("everyone has answered", fmt.Sprintf(`lab.room.questions.at(-1).who.length === %d`, classSize))
}

// checkOutcome waits until everyone sees the run that answers the question, at the same time and in the same state as in the lesson.
func (c *scriptedClass) checkOutcome(part planPart) {
	c.Helper()
	for _, p := range c.pupils {
		p.until("the run is visible", inViewport+`(fig()) && lab.checkVisibility()`)
	}
	until := get[float64](c.teacher, `(text => JSON.parse(text.slice(text.indexOf(' '))))(localStorage[Object.keys(localStorage).find(k => /^ql-own-.*-plan$/.test(k))]).ready.script?.until ?? 0`)
	if until == 0 {
		c.all("the run resumes", `lab.room.clock.playing`)
		return
	}
	c.all("the run reaches the same state as in the lesson", fmt.Sprintf(`lab.room.view.t === %v && lab.room.view.frame.hash === %s`, until, text(c.native(part, engine.Time(until)))))
}

// native runs a part's scenario natively, and returns its hash at the given time.
func (c *scriptedClass) native(part planPart, at engine.Time) string {
	c.Helper()
	name, _, _ := strings.Cut(strings.TrimPrefix(part.Run, "/play/"), "?")
	r, err := http.Get(site + "/scenarios/" + name + ".txt")
	if err != nil {
		c.Fatal(err)
	}
	defer r.Body.Close()
	source, err := io.ReadAll(r.Body)
	if err != nil {
		c.Fatal(err)
	}
	s, err := scenario.Parse(string(source), all.Protocol)
	if err != nil {
		c.Fatal(err)
	}
	result, err := scenario.Run(s)
	if err != nil {
		c.Fatal(err)
	}
	rec := result.Main().Recording()
	rec.Run(at) // a scenario may end partway through the events at that time; a room shows them all
	hash, err := rec.HashAt(rec.CountAt(at))
	if err != nil {
		c.Fatal(err)
	}
	return fmt.Sprintf("%016x", hash)
}

// A script that knows only what the plan's page says teaches a class of 30. It follows one plan, or all of them with -every.
func TestAClassOfThirtyIsLedThroughItsPlanByWhatThatNames(t *testing.T) {
	r, err := http.Get(site + "/teach")
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	page, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	var paths []string
	for _, m := range regexp.MustCompile(`href="(/teach/[^"]+)"`).FindAllStringSubmatch(string(page), -1) {
		paths = append(paths, m[1])
	}
	if len(paths) < 30 {
		t.Fatalf("the page for teachers links to only %d plans", len(paths))
	}
	if !*every {
		paths = []string{"/teach/quorums"}
	}
	for _, path := range paths {
		t.Run(strings.TrimPrefix(path, "/teach/"), func(t *testing.T) { teachPlan(t, path) })
	}
}
