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
		p.run(`await lab.figure.reopen(` + strconv.Quote(program) + `)`)
		p.until("the error has its line", `/Error on line 2: RecursionError/.test($('.lab').innerText)`)
	})
}

func TestEveryBrowserEditsAndGradesALab(t *testing.T) {
	t.Parallel()
	wrong, err := lessons.FindSolution("at-most-once-rpc", "old-duplicate")
	if err != nil {
		t.Fatal(err)
	}
	const editor = `document.getElementById('lab-editor').shadowRoot`
	inEachBrowser(t, func(p page) {
		p.visit("/labs")
		p.run(`localStorage.setItem('ql-lab-draft:at-most-once-rpc', ` + strconv.Quote(wrong.Code) + `)`)
		p.figure("/labs/at-most-once-rpc")
		p.until("the editor is styled", editor+`?.querySelector('.cm-line') && getComputedStyle(`+editor+`.querySelector('.cm-scroller')).display === 'flex'`)
		p.click(`document.getElementById('lab-grade')`)
		p.until("the counterexample's line is highlighted", `/total 3 → 4/.test(`+editor+`.querySelector('.suspect')?.textContent)`)
		p.run(editor + `.querySelector('.cm-content').focus()`)
		p.press(")")
		p.until("a typed error is shown on its line", editor+`.querySelector('.wrong + .problem')`)
	})
}
