package browsertest

import "testing"

// A teacher on a phone holds a vote with discussion from the bar alone, and reveals the answer after the poll has closed.
func TestAnAnswerIsHiddenUntilTheTeacherRevealsIt(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ana := teach(t, p, phone), joinRoom(t, p.Code, "Ana", phone)
	teacher.run(`const poll = {text: 'Who leads?', options: ['n1', 'n2'], right: 'n2', why: 'Its timer fires first.', whys: ['Its timer is later.', '']};
		const part = {name: 'Elections', ...poll, presses: ['Room', 'Start poll', 'Show results', 'Ask again', 'Close and play']};
		sessionStorage.setItem('ql-ready-' + lab.room.code, JSON.stringify({...poll, part: 0, plan: [part, {name: 'Homework', page: '/lessons/elections#kept'}]}));
		lab.room.changed()`)
	press := func(which, label string) {
		t.Helper()
		button := `[...document.querySelectorAll('.ql-class-bar ` + which + `')].find(b => b.checkVisibility() && b.textContent === ` + text(label) + `)`
		teacher.run(`scrollTo(0, document.body.scrollHeight)`)
		teacher.until(label+" is in view at the end of the page", `scrollY > 0 && `+inViewport+`(`+button+`)`)
		teacher.click(button)
	}
	const answer = `document.querySelector('.ql-lifted')`
	vote := func(poll string) {
		t.Helper()
		ana.until("the poll is open", `lab.room.questions.length === `+poll+` && document.querySelector('.ql-opt')?.checkVisibility()`)
		ana.click(`document.querySelector('.ql-opt')`)
		teacher.until("the vote has arrived", `document.querySelector('.ql-class-bar').innerText.includes('1 of 1 answered')`)
	}
	press(".main", "Start poll")
	vote("1")
	press(".main", "Show votes")
	press(".main", "Ask again")
	vote("2")
	press(":not(.main)", "Show votes")
	ana.until("the results are shown", `lab.room.questions[1].is === 'shown'`)
	ana.must("the answer has not reached the phone", `!JSON.stringify(lab.room.questions).includes('timer') && !`+answer+`.checkVisibility()`)

	// The second half of this step is late, as on a slow connection.
	teacher.run(`const play = lab.room.play.bind(lab.room), late = new Promise(go => window.go = go); lab.room.play = () => late.then(play)`)
	press(".main", "Play the answer")
	for _, tab := range []*tab{teacher, ana} {
		tab.until("the answer is in view", inViewport+`(`+answer+`) && /Correct answer:\s+n2\s+Its timer fires first/.test(`+answer+`.innerText)`)
	}
	ana.must("Ana learns why her choice was wrong", answer+`.innerText.includes('Its timer is later.')`)
	teacher.must("the bar offers no next step while it would ignore a press",
		`document.querySelector('.ql-class-bar[aria-busy=true] .main')?.textContent === 'Play the answer'`)
	teacher.run(`go()`)
	ana.until("the run plays", `lab.room.clock.playing`)

	press(".main", "Next: Homework")
	ana.until("the phone links to the lesson", inViewport+`(document.querySelector('.ql-referral a[href="/lessons/elections#kept"]'))`)
}
