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
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
	client "quorumlab/server/rooms/guest"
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
	Branch  string // the branch of the run, if it is not the main one
}

func (p planPart) isIncident() bool { return strings.Contains(p.Page, "#incidents-") }

// primaryButtons is a script expression for the visible buttons that have the primary color.
const primaryButtons = `[...document.querySelectorAll('.ql-b.main'), ...(lab ? $$('.ql-b.main') : [])].filter(b => b.checkVisibility() && getComputedStyle(b).backgroundColor !== getComputedStyle(document.body).backgroundColor)`

const readsPlan = `[...document.querySelectorAll('.ql-plan > li')].map((li, i) => {
	const says = e => e?.innerText.trim() ?? '', options = [...li.querySelectorAll('.asks + ul > li')];
	return {
		heading: says(li.querySelector('h3')), run: li.querySelector('a[href^="/play/"]')?.getAttribute('href') ?? '', page: li.querySelector('a[href^="/lessons/"]')?.getAttribute('href') ?? '',
		roles: li.querySelector('a[href^="/roles/"]')?.getAttribute('href') ?? '', asks: says(li.querySelector('.asks b')), options: options.map(o => o.firstChild.textContent.trim()), right: options.find(o => o.querySelector('.good'))?.firstChild.textContent.trim() ?? '',
		branch: JSON.parse(document.querySelector('[data-ready]').dataset.ready).plan[i].branch ?? '',
		presses: [...li.querySelectorAll(':scope > ul > li')].map(says)};
})`

// mainButton is a script expression for the Class drawer's main button, while it takes presses.
const mainButton = `document.querySelector('.ql-class-bar[aria-busy=false] .main:not([hidden])')`

// takeStep presses the Class drawer's main button once it has this label, is in view, and is the page's only primary button.
func (p *tab) takeStep(label string) {
	p.Helper()
	p.until("the next step is "+label, mainButton+`?.textContent === `+text(label)+` && (!lab || lab.room.line.is === 'well')`)
	p.until(label+" is the one primary button, and in view", `(`+primaryButtons+`).length === 1 && `+inViewport+`(`+mainButton+`)`)
	p.click(mainButton)
}

const teachOnce = "Teach once, without a class"

// startClass presses a plan's "Start class", and then the given buttons.
func (p *tab) startClass(choices ...string) {
	p.Helper()
	p.until("the plan can be started", `document.querySelector('[data-start-class]') && customElements.get('quorum-lab')`)
	p.click(`document.querySelector('[data-start-class]')`)
	for _, choice := range choices {
		p.pressOnPage(choice)
	}
	p.inRoom()
}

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
	for _, part := range plan {
		for _, press := range part.Presses {
			c.press(part, press)
		}
	}
	c.teacher.until("the plan is at its end", `document.querySelector('.ql-class-bar').innerText.includes('last step')`)
}

// checkPage waits until everyone has a part's run on the teacher's page, under the part's name.
func (c *scriptedClass) checkPage(part planPart) {
	c.Helper()
	c.all("everyone is on the run of "+part.Heading, `lab?.room?.line.is === 'well' && lab.room.part.page === location.pathname &&
		document.querySelector('.ql-part-name')?.textContent === `+text(part.Heading))
	if part.isIncident() {
		c.all("everyone sees the traces, and the actions are hidden", `lab.room.part.hidden && lab.room.view.run.actions.length === 0 && !lab.room.view.frame.links && $$('.panels.read .ql-falls').length > 0`)
	}
}

// press follows one instruction of the plan, and plays the class's response to it.
func (c *scriptedClass) press(part planPart, name string) {
	c.Helper()
	switch name {
	case "Start class":
		c.teacher.startClass(teachOnce)
		c.joinClass()
	case "Next":
		c.teacher.takeStep("Next: " + part.Heading)
	default:
		c.teacher.takeStep(name)
	}
	switch {
	case name == "Next" && part.Roles != "":
		c.all("everyone is in the lobby", `location.pathname === `+text(part.Roles)+` && document.querySelectorAll('.rp-roster li').length >= `+fmt.Sprint(classPages))
	case name == "Next" || name == "Start class":
		c.checkPage(part)
	case name == "Start" && part.Roles != "":
		c.all("everyone is at the tables", `document.querySelector('.rp-intro, .rp-table')`)
	case name == "Start challenge":
		c.pupils[0].pressOnPage(name)
		c.pupils[0].until("the attempt has begun in the room", `lab.room.trying?.c === 1`)
	case name == "Play":
		c.checkOutcome(part)
	case name == "Start poll" || name == "Ask again":
		c.answer(part)
	case name == revealButton && !part.isIncident():
		c.checkAnswer(part)
	case name == revealButton:
		c.checkAnswer(part)
		c.all("the actions are revealed", `document.querySelector('.ql-lifted li')?.checkVisibility() && lab.room.view.run.actions.length > 0`)
		c.all("everyone sees the right answer and the moment that shows it", `lab.room.questions.at(-1).right === `+text(part.Right)+` && lab.room.view.t === lab.room.questions.at(-1).see`)
	case name == "Close poll and play the answer":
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
	for _, b := range result.Branches {
		if b.Branch().Name == part.Branch {
			rec = b.Recording()
		}
	}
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
		if m[1] != "/teach/class" { // plan_test.go follows that one
			paths = append(paths, m[1])
		}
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
