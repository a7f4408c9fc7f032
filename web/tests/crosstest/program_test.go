package crosstest

import (
	"strconv"
	"testing"

	"quorumlab/lessons"
)

// Browsers differ in the size of a worker's stack, so the program uses all the nested calls that it may.
func TestEveryBrowserEndsARunawayProgramOnItsLine(t *testing.T) {
	t.Parallel()
	const program = "def f(n):\n    return [[[[[[[[sorted([n], key=f)]]]]]]]]\nclass Node:\n    count = 1\n    def start(self):\n        f(0)\n"
	inEachBrowser(t, func(p page) {
		p.figure("/play/mutex/contention")
		p.run(`await lab.figure.opener.reopen(` + strconv.Quote(program) + `)`)
		p.until("the error has its line", `/Error on line 2: RecursionError/.test($('.lab').innerText)`)
	})
}

func TestEveryBrowserEditsHandsInAndGradesALab(t *testing.T) {
	t.Parallel()
	wrong, err := lessons.FindSolution("at-most-once-rpc", "old-duplicate")
	if err != nil {
		t.Fatal(err)
	}
	const editor = `document.getElementById('lab-editor').shadowRoot`
	inEachBrowser(t, func(p page) {
		p.visit("/assignments?work=lab/at-most-once-rpc")
		p.click(`document.querySelector('#assign-create:enabled')`)
		p.until("the links are shown", `document.getElementById('assign-created')`)
		var links []string
		p.check(p.eval(`[...document.querySelectorAll('#assign-created :is(input, a)')].map(e => e.value ?? e.href)`, &links))
		p.run(`localStorage.setItem('ql-lab-draft:at-most-once-rpc', ` + strconv.Quote(wrong.Code) + `)`)
		p.figure(links[0])
		p.until("the editor is styled", editor+`?.querySelector('.cm-line') && getComputedStyle(`+editor+`.querySelector('.cm-scroller')).display === 'flex'`)
		p.click(`document.getElementById('lab-grade')`)
		p.until("the counterexample's line is highlighted", `/total 3 → 4/.test(`+editor+`.querySelector('.suspect')?.textContent)`)
		var score string
		p.until("the checks have finished", `/\d+ of 10 points/.test(document.getElementById('lab-score').textContent)`)
		p.check(p.eval(`/\d+ of 10/.exec(document.getElementById('lab-score').textContent)[0]`, &score))

		const handIn = `?.querySelectorAll('button') ?? []].find(b => b.textContent === 'Hand in')`
		p.click(`[...document.querySelector('.ql-hand-in')` + handIn)
		p.until("the dialog asks for a name", `document.activeElement.matches('.ql-hand-in-dialog input')`)
		p.press("A")
		p.click(`[...document.querySelector('.ql-hand-in-dialog')` + handIn)
		p.until("there is a receipt", `document.querySelector('.ql-hand-in [role=status]').textContent.startsWith('Handed in')`)
		p.run(`document.querySelector('.ql-hand-in-dialog').close()`)

		p.run(editor + `.querySelector('.cm-content').focus()`)
		p.press(")")
		p.until("a typed error is shown on its line", editor+`.querySelector('.wrong + .problem')`)
		p.click(`[...document.querySelectorAll('button')].find(b => b.textContent === 'Earlier versions')`)
		p.until("the graded version is listed", `document.querySelector('.ql-versions pre')?.textContent.includes('class Server')`)
		p.click(`document.querySelector('.ql-versions .main')`)
		p.until("it is restored", `!`+editor+`.querySelector('.wrong + .problem') && document.querySelector('.ql-hand-in [role=status]').textContent.startsWith('Handed in')`)

		p.visit(links[1])
		p.until("the teacher gets the student's score, "+score, `document.querySelector('tbody td')?.textContent.includes(`+strconv.Quote(score)+`)`)
	})
}
