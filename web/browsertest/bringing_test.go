package browsertest

import "testing"

// inSight tells whether an element is on the screen, and no sliver of it.
const inSight = `(e => { const r = e?.getBoundingClientRect(); return r && r.height > 0 && r.top < innerHeight - 40 && r.bottom > 40 })`

// Whoever was elsewhere sees what is asked, and then the run that answers it.
func TestEverybodyIsBroughtToAQuestionAndToItsRun(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher, ana, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone), joinRoom(t, p.Code, "Ben", phone)
	teacher.asks(`until('leader')`)
	ana.until("there is a leader", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	ana.run(`lab.room.roam()`)
	ben.run(`lab.room.command()`)
	field := `$$('input:not([type=checkbox], [type=radio], [type=range])').find(i => i.checkVisibility())`
	ben.until("Ben has something to type into", field)
	ben.click(field)
	ben.press("7")

	teacher.asks(`ask({text: 'Who leads next?', options: ['n1', 'n2']})`)
	const asked = `[...document.querySelectorAll('.ql-answering h2')].some(h => h.innerText === 'Who leads next?' && ` + inSight + `(h))`
	ana.until("Ana sees the question, and the moment that it is about", asked+` && lab.room.following`)
	ben.until("Ben hears of it", `lab.room.questions.length === 1`)
	ben.must("Ben goes on to type", `!(`+asked+`) && (`+field+`)?.value.endsWith('7')`)
	ben.run(`(` + field + `).blur()`)
	ben.until("Ben sees it after that", asked)

	teacher.asks(`close(1, true)`)
	for _, p := range []*tab{ana, ben} {
		p.until("the run is in sight", `lab.checkVisibility() && `+inSight+`(fig()) && lab.room.clock.playing`)
		p.until("what the room has said stands over it", `document.querySelector('.ql-said')?.checkVisibility()`)
	}
}

func TestARunThatHasAnsweredBeforeAPageHearsOfItIsBroughtIntoSightToo(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher := teach(t, p, desktop)
	ana, w := joinByWire(t, p.Code, "Ana")
	ana.look(phone)
	teacher.asks(`ask({text: 'Who leads first?', options: ['n1', 'n2']})`)
	ana.until("Ana sees the question in the place of the run", `document.querySelector('.ql-answering h2')?.checkVisibility() && !lab.checkVisibility()`)
	w.cut(true)
	ana.until("her page hears nothing", `lab.room.line.is === 'lost'`)
	teacher.asks(`close(1, true)`)
	teacher.until("the run goes on", `lab.room.clock.playing`)
	teacher.asks(`pause()`)
	same(t, teacher)
	w.cut(false)
	ana.until("the run is in sight", `lab.checkVisibility() && `+inSight+`(fig())`)
}
