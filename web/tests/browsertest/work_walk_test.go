package browsertest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// A workWalk takes a student through a lab in two tabs, and a teacher through its gradebook, with the pages' own controls.
// web/tests/roomtest has longer walks, with every kind of page.
type workWalk struct {
	*testing.T
	rand    *rand.Rand
	tabs    [2]*tab
	teacher *tab
	home    string // the path of the student's private link

	solution string
	written  []walkProgram
	shown    *walkProgram // nil for the starter code
	handedIn *walkProgram
}

// A walkProgram is known by its first line.
type walkProgram struct {
	firstLine string
	points    int
}

const classmatesCode = "# a classmate's secret"

func TestAStudentsWorkSurvivesARandomWalk(t *testing.T) {
	t.Parallel()
	for seed := range uint64(2) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			w := startWorkWalk(t, seed)
			deck := []func(*tab){w.write, w.write, w.reset, w.resetAndUndo, w.reload, w.restore, w.handIn, w.release}
			w.rand.Shuffle(len(deck), func(i, j int) { deck[i], deck[j] = deck[j], deck[i] })
			for _, move := range slices.Concat([]func(*tab){w.write, w.handIn}, deck) {
				move(w.tabs[w.rand.IntN(len(w.tabs))])
				w.check()
			}
		})
	}
}

func startWorkWalk(t *testing.T, seed uint64) *workWalk {
	c := &gradedClass{pagelessClass: pagelessClass{T: t}}
	suite.Require(t)
	c.post("create", "", map[string]any{"name": "Systems", "termEnds": time.Now().AddDate(0, 3, 0).UnixMilli()}, c)
	lab := &homework{TB: t}
	c.post("assign", c.Key, map[string]any{"work": "lab/echo-with-retries", "due": time.Now().Add(time.Hour).UnixMilli()}, lab)
	lab.post("hand-in", map[string]any{"key": c.join("Ben Okafor"), "text": classmatesCode}, nil)
	solution, err := os.ReadFile("../../../lessons/labs/echo-with-retries/solutions/reference.py")
	if err != nil {
		t.Fatal(err)
	}
	w := &workWalk{T: t, rand: rand.New(rand.NewPCG(seed, 0)), solution: string(solution), home: "/classes/" + c.ID + "/home#student=" + c.join("Ana Lima")}

	hurried := paused(desktop)
	hurried.allow = "429" // the page repeats a hand-in that comes within 2 s of the last
	w.tabs[0] = open(t, w.home, hurried)
	w.tabs[0].studentPresses("Start")
	w.tabs[0].until("the homework is open", handInStatus+` === 'Not handed in'`)
	w.tabs[1] = w.tabs[0].beside("/assignments/"+lab.ID, hurried)
	w.teacher = open(t, "/classes/"+c.ID+"#teacher="+c.Key, desktop)
	for _, p := range w.tabs {
		w.showCode(p)
	}
	return w
}

func (w *workWalk) showCode(p *tab) {
	p.until("the page is ready", handInStatus)
	p.run(labHelpers + `document.getElementById('lab-code-tab').click()`)
}

func (w *workWalk) write(p *tab) {
	program, code := walkProgram{firstLine: fmt.Sprintf("# version %c", 'A'+len(w.written))}, ""
	if w.rand.IntN(2) == 0 {
		program.points, code = 10, w.solution
	}
	p.pasteCode(program.firstLine + "\n" + code + "# " + strings.Repeat(program.firstLine, 2))
	w.written, w.shown = append(w.written, program), &program
}

func (w *workWalk) reset(p *tab) {
	p.click(`document.getElementById('lab-reset')`)
	w.shown = nil
}

func (w *workWalk) resetAndUndo(p *tab) {
	p.click(`document.getElementById('lab-reset')`)
	p.studentPresses("Undo")
}

func (w *workWalk) reload(p *tab) {
	p.do(chromedp.Reload())
	w.showCode(p)
}

// versionOf is the row of Earlier versions that has a program.
func versionOf(program walkProgram) string {
	return `[...document.querySelectorAll('.ql-versions label')].find(l => l.textContent.includes(` + text(program.firstLine) + `))`
}

func (w *workWalk) restore(p *tab) {
	program := w.written[w.rand.IntN(len(w.written))]
	if w.shown != nil && program == *w.shown {
		w.write(p)
	}
	p.studentPresses("Earlier versions")
	p.until(program.firstLine+" is listed", versionOf(program))
	p.click(versionOf(program))
	p.studentPresses("Restore this version")
	w.shown = &program
}

func (w *workWalk) handIn(p *tab) {
	if w.shown == nil || w.handedIn != nil && *w.shown == *w.handedIn {
		w.write(p)
	}
	p.click(`document.querySelector('.ql-hand-in .main')`)
	p.handInPress("Hand in")
	p.handInSays("Go to your class page")
	p.handInPress("Close")
	w.handedIn = w.shown
}

func (w *workWalk) release(student *tab) {
	p, score := w.teacher, fmt.Sprintf("%d of 10", w.handedIn.points)
	p.do(chromedp.Reload())
	p.until("the gradebook opens", `document.querySelector('tbody th')`)
	p.run(resultsHelpers)
	p.until("both submissions are graded", `textOf('Ana Lima') === `+text(score)+` && textOf('Ben Okafor') === '0 of 10'`)
	p.click(`cellOf('Ana Lima', 1)`)
	p.click(`panel().querySelector('textarea')`)
	p.insert("About " + w.handedIn.firstLine)
	p.studentPresses("Release 2 grades")
	p.studentPresses("Release 2 grades")
	p.until("the grades are released", `document.querySelector('thead .good:not([hidden])')`)

	home := student.beside(w.home, phone)
	home.studentSees("About " + w.handedIn.firstLine)
	home.must("her score is the gradebook's", `document.querySelector('.ql-grade .points').textContent === `+text(score))
	home.must("she has nothing of her classmate's", `!/Ben|secret/.test(document.querySelector('main').textContent + JSON.stringify(localStorage))`)
}

// check requires that both tabs show the latest text, and that one of them lists all the others.
func (w *workWalk) check() {
	for _, p := range w.tabs {
		if w.shown != nil {
			p.codeStarts(w.shown.firstLine)
		} else {
			p.until("the starter code is back", `inEditor('.cm-content')?.textContent.startsWith('# version') === false`)
		}
	}
	p := w.tabs[w.rand.IntN(len(w.tabs))]
	p.studentPresses("Earlier versions")
	for _, program := range w.written {
		if w.shown == nil || program != *w.shown {
			p.until(program.firstLine+" can be reached", versionOf(program))
		}
	}
	p.until("the dialog is open", `document.querySelector('.ql-versions')`)
	p.studentPresses("Close")
}
