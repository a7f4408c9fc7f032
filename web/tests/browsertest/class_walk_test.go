package browsertest

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// A classWalk takes a class through the plan of two-phase commit with the pages' own controls. web/tests/roomtest has longer
// walks, with server kills and faults in the middle of a step.
type classWalk struct {
	*testing.T
	rand               *rand.Rand
	code               string
	teacher, projector *tab
	students           []walkStudent

	ahead  []walkStep // the rest of the plan; never empty
	detour string     // the page that the class has left the plan for
	lobby  bool       // whether the class waits for its tables
	polls  int
}

type walkStudent struct {
	*tab
	name    string
	wire    *wire
	answers map[int]string // by poll
}

// A walkStep is a label of the main button, and the page that has it.
type walkStep struct{ button, page string }

const (
	walkSandbox = "/play/twophase"
	walkTables  = "/roles/twophase"
	walkButton  = `document.querySelector('.ql-class-bar[aria-busy=false] .main')`
)

func TestAClassLeavesItsPlanAndComesBack(t *testing.T) {
	t.Parallel()
	w := startClassWalk(t, 1)
	w.take(w.pressMain, w.visitSaga, w.reloadTeacher, w.pressMain, w.pressMain)
	w.take(w.playWithClass, w.pressMain, w.join, w.poll)
	w.wander(2)
	w.finish()
}

func TestAClassStaysTogetherOnARandomWalk(t *testing.T) {
	t.Parallel()
	w := startClassWalk(t, 2)
	w.wander(9)
	w.finish()
}

func startClassWalk(t *testing.T, seed uint64) *classWalk {
	t.Logf("seed %d", seed)
	w := &classWalk{T: t, rand: rand.New(rand.NewPCG(seed, 0)), ahead: []walkStep{
		{"Start poll", walkSandbox}, {"play the answer", walkSandbox}, {"Next: Play a node", walkSandbox},
		{"Next: Challenge", walkTables}, {"Start challenge", walkSandbox}, {"", walkSandbox},
	}}
	w.teacher = open(t, "/teach/two-phase-commit", desktop)
	w.teacher.startClass(teachOnce)
	w.code = get[string](w.teacher, `lab.room.code`)
	w.projector = open(t, "/room/"+w.code+"/screen", desktop)
	w.take(w.join)
	return w
}

func (w *classWalk) take(moves ...func()) {
	for _, move := range moves {
		move()
		w.check()
	}
}

// wander takes n moves from a shuffled deck, so that even a short walk is varied.
func (w *classWalk) wander(n int) {
	deck := []func(){
		w.pressMain, w.pressMain, w.pressMain, w.visitSaga, w.poll, w.join, w.reloadTeacher, w.reloadFollower, w.missStep,
	}
	for _, i := range w.rand.Perm(len(deck))[:n] {
		w.take(deck[i])
	}
}

// finish presses only the main button until the plan ends, and then reads the results page.
func (w *classWalk) finish() {
	for w.expected().button != "" {
		w.take(w.pressMain)
	}
	w.teacher.do(chromedp.Navigate(site + "/room/" + w.code + "/results"))
	w.teacher.run(resultsHelpers)
	w.teacher.until("the results have the challenge", `document.querySelector('thead')?.textContent.includes('Challenge')`)
	for _, s := range w.students {
		for q, answer := range s.answers {
			column := fmt.Sprintf(`[...document.querySelectorAll('thead th')].findIndex(e => e.textContent.includes('Poll %d'))`, q)
			w.teacher.until(fmt.Sprintf("the results have %s's answer to poll %d", s.name, q),
				`cellOf(`+text(s.name)+`, `+column+`)?.textContent.includes(`+text(answer)+`)`)
		}
	}
}

func (w *classWalk) expected() walkStep {
	step := w.ahead[0]
	if w.detour != "" {
		step = walkStep{"Back to the plan", w.detour}
	}
	if w.lobby {
		step.button = "Start"
	}
	return step
}

func (w *classWalk) check() {
	page := w.expected().page
	w.checkTeacher()
	for _, s := range w.students {
		w.waitOn(s.tab, s.name, page)
	}
	if page != walkTables {
		page = "/room/" + w.code + "/screen"
	}
	w.waitOn(w.projector, "the projector", page)
}

func (w *classWalk) checkTeacher() {
	want := w.expected()
	w.waitOn(w.teacher, "the teacher", want.page)
	// "Close poll and play the answer" becomes "Play the answer" once a detour has closed the poll.
	label := walkButton + `?.textContent.toLowerCase().replace('close poll and ', '')`
	w.teacher.until(fmt.Sprintf("the main button is %q", want.button), label+` === `+text(strings.ToLower(want.button)))
	w.teacher.must("there is one room", `Object.keys(localStorage).filter(k => k.startsWith('ql-room-')).length === 1`)
}

func (w *classWalk) waitOn(p *tab, who, page string) {
	shown := `lab?.room?.current && fig()?.matches('.alive') && lab.room.part.page === ` + text(w.expected().page)
	if page == walkTables {
		shown = `document.querySelector('.rp-screen, .rp-hall, .rp-board')`
	}
	p.until(who+" is on "+page, `location.pathname === `+text(page)+` && location.href.includes(`+text(w.code)+`) && `+shown)
}

// press presses the teacher's last visible button whose label starts with this text.
func (w *classWalk) press(label string) {
	button := `[...document.querySelectorAll('button')].findLast(b => b.checkVisibility() && !b.disabled && ` +
		`b.textContent.trim().startsWith(` + text(label) + `))`
	w.teacher.until("the teacher has "+label, button)
	w.teacher.click(button)
}

// advance presses the main button, if there is one, and returns its label.
func (w *classWalk) advance() string {
	label := w.expected().button
	if label == "" {
		return label
	}
	w.Logf("the teacher presses %q", label)
	w.teacher.click(walkButton)
	switch {
	case w.lobby:
		w.lobby = false
	case w.detour != "":
		w.detour = ""
		w.lobby = w.ahead[0].page == walkTables
	default:
		w.ahead = w.ahead[1:]
		w.lobby = w.ahead[0].page == walkTables
	}
	w.checkTeacher()
	return label
}

func (w *classWalk) pressMain() { w.respondTo(w.advance()) }

func (w *classWalk) missStep() {
	s := w.students[w.rand.IntN(len(w.students))]
	w.Logf("%s is offline for a step", s.name)
	s.wire.cut(true)
	label := w.advance()
	s.wire.cut(false)
	w.respondTo(label)
}

func (w *classWalk) respondTo(label string) {
	if label == "Start poll" {
		w.vote("Asked Bob’s bank, and kept waiting", "Aborted, because no one told it to commit")
	}
}

// vote has every student answer the poll that has just started.
func (w *classWalk) vote(options ...string) {
	w.polls++
	for _, s := range w.students {
		answer := options[w.rand.IntN(len(options))]
		option := `[...document.querySelectorAll('.ql-tasks .ql-opt')].find(o => o.checkVisibility() && o.textContent.includes(` + text(answer) + `))`
		s.until(s.name+" has the poll", option)
		s.click(option)
		s.answers[w.polls] = answer
	}
	w.teacher.until("everyone has answered",
		fmt.Sprintf(`document.querySelector('.ql-class-bar .num').textContent.startsWith('%d of')`, len(w.students)))
}

func (w *classWalk) poll() {
	w.Log("the teacher asks a question")
	w.press("Poll")
	w.teacher.click(`document.querySelector('.ql-new-poll input')`)
	w.teacher.insert("Ready?")
	w.press("Yes or no")
	w.teacher.click(`[...document.querySelectorAll('.ql-new-poll button')].find(b => b.textContent === 'Start poll')`)
	w.vote("Yes", "No")
	w.teacher.until("the main button ends the poll", walkButton+`?.textContent === 'Show votes'`)
	w.teacher.click(walkButton)
}

func (w *classWalk) visitSaga() {
	w.Log("the teacher brings everyone to the saga sandbox")
	w.detour, w.lobby = "/play/saga", false
	w.teacher.do(chromedp.Navigate(site + w.detour))
	w.press("Bring everyone here")
}

func (w *classWalk) playWithClass() {
	w.Log(`the teacher presses "Play with a class"`)
	w.detour, w.lobby = walkTables, true
	w.teacher.do(chromedp.Navigate(site + w.detour))
	w.teacher.click(`document.querySelector('[data-play=class]')`)
	w.press("Use room " + w.code[:3] + " " + w.code[3:])
}

// join has a student open the address of the teacher's page, which must ask for a name.
func (w *classWalk) join() {
	s := walkStudent{name: []string{"Ana", "Ben", "Chen"}[len(w.students)], wire: newWire(w.T), answers: map[int]string{}}
	w.Logf("%s joins", s.name)
	unreliable := phone
	unreliable.allow = "WebSocket"
	s.tab = openAt(w.T, s.wire.address+w.expected().page+"?room="+w.code, unreliable)
	s.asked()
	s.run(`document.querySelector('[data-name]').value = ` + text(s.name))
	s.click(`document.querySelector('form[data-join] button')`)
	w.students = append(w.students, s)
}

func (w *classWalk) reloadTeacher() {
	w.Log("the teacher reloads")
	w.teacher.do(chromedp.Reload())
}

func (w *classWalk) reloadFollower() {
	s := w.students[w.rand.IntN(len(w.students))]
	w.Logf("%s and the projector reload", s.name)
	s.do(chromedp.Reload())
	w.projector.do(chromedp.Reload())
}
