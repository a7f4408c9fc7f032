package browsertest

import "testing"

// inViewport is a script function that reports whether more than a sliver of an element is in the viewport.
const inViewport = `(e => { const r = e?.getBoundingClientRect(); return r && r.height > 0 && r.top < innerHeight - 40 && r.bottom > 40 })`

// Participants who were looking at something else see the question, and then the run that answers it.
func TestEveryParticipantIsShownAQuestionAndThenItsRun(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher, ana, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone), joinRoom(t, p.Code, "Ben", phone)
	teacher.asks(`until('leader')`)
	ana.until("a leader is elected", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	ana.run(`lab.room.roam()`)
	ben.run(`lab.room.command()`)
	field := `$$('input:not([type=checkbox], [type=radio], [type=range])').find(i => i.checkVisibility())`
	ben.until("Ben has an input field", field)
	ben.click(field)
	ben.press("7")

	teacher.asks(`ask({text: 'Who leads next?', options: ['n1', 'n2']})`)
	const asked = `[...document.querySelectorAll('.ql-answering h2')].some(h => h.innerText === 'Who leads next?' && ` + inViewport + `(h))`
	ana.until("Ana sees the question and follows the room again", asked+` && lab.room.following`)
	ben.until("Ben receives the question", `lab.room.questions.length === 1`)
	ben.must("Ben's typing is not interrupted", `!(`+asked+`) && (`+field+`)?.value.endsWith('7')`)
	ben.run(`(` + field + `).blur()`)
	ben.until("Ben sees the question once he leaves the field", asked)

	teacher.asks(`close(1, true)`)
	for _, p := range []*tab{ana, ben} {
		p.until("the run is visible and playing", `!document.querySelector('.ql-drawer').checkVisibility() && `+inViewport+`(fig()) && lab.room.clock.playing`)
		p.until("the poll's results are shown", `document.querySelector('.ql-said')?.checkVisibility()`)
	}
}

func TestAPollThatStartsWhileAPhoneIsStillJoiningIsShown(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher, ana := teach(t, p, desktop), open(t, "/room/"+p.Code, phone)
	ana.until("the run has loaded behind the name form", `lab?.room?.line.is === 'well' && fig()?.matches('.alive')`)
	ana.run(`const {engine} = lab.figure, ask = engine.ask.bind(engine), late = new Promise(go => window.go = go);
		engine.ask = (...request) => late.then(() => ask(...request))`)
	slow := ana.unsettled()
	slow.givesName("Ana")
	slow.until("the server has welcomed her", `lab.room.me === 2`)
	teacher.asks(`ask({text: 'Which node becomes the leader?', options: ['n1', 'n2']})`)
	slow.until("the poll arrives before her drawer exists", `lab.room.log.some(e => e.is === 'ask') && !document.querySelector('.ql-tasks')`)
	slow.run(withoutFrames(`go(); while (!lab.room.questions.length) await rest(15)`))
	ana.until("her drawer exists", `document.querySelector('.ql-tasks')`)
	ana.must("she sees the question", inViewport+`(document.querySelector('.ql-answering h2'))`)
}

func TestAPageThatWasOfflineWhenAPollClosedIsShownTheRun(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher := teach(t, p, desktop)
	ana, w := joinByWire(t, p.Code, "Ana")
	ana.look(phone)
	teacher.asks(`ask({text: 'Who leads first?', options: ['n1', 'n2']})`)
	ana.until("Ana sees the question", `document.querySelector('.ql-answering h2')?.checkVisibility()`)
	w.cut(true)
	ana.until("her connection is lost", `lab.room.line.is === 'lost'`)
	teacher.asks(`close(1, true)`)
	teacher.until("the run resumes", `lab.room.clock.playing`)
	teacher.asks(`pause()`)
	same(t, teacher)
	w.cut(false)
	ana.until("the run is visible", `!document.querySelector('.ql-drawer').checkVisibility() && `+inViewport+`(fig())`)
}
