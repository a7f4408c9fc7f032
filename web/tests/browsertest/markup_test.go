package browsertest

import "testing"

func TestWhatPeopleCallThemselvesAndAnswerIsTextOnEveryScreen(t *testing.T) {
	t.Parallel()
	const name, answer = `<img src=x onerror=window.hit=1>`, `<b id=hit>n1</b><img src=x onerror=window.hit=1>`
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, eve := teach(t, p, desktop), joinRoom(t, p.Code, name, phone)
	teacher.asks(`ask({text: ` + text(answer) + `, free: true})`)
	eve.until("the question is there", `lab.room.questions[0]?.is === 'open'`)
	eve.asks(`vote(1, ` + text(answer) + `)`)
	teacher.asks(`close(1)`)
	for _, p := range []*tab{teacher, eve} {
		p.until("all see what was answered", `lab.room.questions[0].is === 'shown' && document.body.textContent.includes(`+text(answer)+`)`)
		p.must("nothing of it is markup", `!window.hit && !document.querySelector('#hit, img[src=x]')`)
	}
	teacher.must("the teacher reads the name as it is written", `document.body.textContent.includes(`+text(name)+`)`)
}
