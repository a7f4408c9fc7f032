package browsertest

import "testing"

// Part after part a teacher does what the page for teachers says, and finds in the room what it says that he asks.
func TestAClassIsTaughtByThePlanOfThePageForTeachers(t *testing.T) {
	t.Parallel()
	teacher := open(t, "/teach/class", desktop)
	asks := func(part, question, right string) {
		t.Helper()
		teacher.takeStep("Next: " + part)
		teacher.takeStep("Start poll")
		teacher.until("it is asked", `lab.room.questions.at(-1)?.text === `+text(question)+` && lab.room.questions.at(-1).options.includes(`+text(right)+`)`)
	}

	teacher.startClass(teachOnce)
	teacher.must("c1 writes through a leader", `lab.room.view.frame.nodes.some(n => n.status === 'leader') && lab.room.view.t > 400_000`)
	ana := joinRoom(t, get[string](teacher, `lab.room.code`), "Ana", phone)
	teacher.takeStep("Everyone")
	ana.until("she may act", `lab.room.may.act`)
	ana.asks(`act('crash n1')`)

	teacher.click(`[...document.querySelectorAll('button.ql-part')].find(b => b.innerText.includes('Play a node'))`)
	ana.until("the phone is in the lobby", `location.pathname === '/roles/raft-small' && document.querySelector('.rp-roster li')`)
	teacher.takeStep("Start")
	asks("Writes during a network partition", "The partition has healed. What will the five logs contain for x?", "Only blue: red was never committed")
	teacher.pressOnPage("Show votes")
	teacher.pressOnPage("Ask again")
	teacher.takeStep("Close poll and play the answer")
	ana.until("the run answers", `lab?.room?.questions.at(-1)?.is === 'shown' && lab.room.view?.frame.nodes.find(n => n.id === 'n1').status === 'follower'`)

	asks("The coordinator crashes", "The coordinator stays down. What does Alice’s bank do?", "Asks Bob’s bank, then waits")
	ana.until("the whole stage is above the poll", `location.pathname === '/play/twophase' && lab?.room?.view && document.querySelector('.ql-opt')?.checkVisibility() &&
		$('.cluster').getBoundingClientRect().bottom <= document.querySelector('.ql-drawer').getBoundingClientRect().top + 1`)
	teacher.takeStep("Close poll and play the answer")
	ana.until("the run plays on from the question", `lab.room.questions.at(-1)?.is === 'shown' && lab.room.parts.length === 4 && lab.room.view?.t > 26_000`)

	teacher.takeStep("Next: Challenge")
	teacher.until("the challenge's run waits at its start", `!lab.room.clock.playing && lab.room.view?.t === 0`)
	teacher.takeStep("Start challenge")
	ana.until("there is something to try", `lab.room.challenges.length === 1`)
	ana.asks(`try(1)`)
	ana.until("the attempt begins", `lab.room.trying?.c === 1`)
	ana.run(`lab.figure.until('prepared n2').then(() => lab.figure.act('crash n1'))`)
	teacher.until("one crash was enough, and was checked", `lab.room.challenges[0].tries.some(t => t.p === 2 && t.acts === 1 && t.checked && t.goal)`)
	teacher.pressOnPage("View Ana’s attempt")
	teacher.pressOnPage("Show to class")
	ana.run(`lab.room.follow()`)
	ana.until("all see it", `lab.room.view?.session.branch !== 'main' && lab.room.view?.frame.nodes.find(n => n.id === 'n1').flags?.includes('crashed')`)
	teacher.run(saves)
	teacher.pressOnPage("Results")
	teacher.pressOnPage("Save session")
	teacher.until("the whole lesson is saved", `saved.length > 0`)
}

func TestTheRoomOfALessonsPlanHasTheLessonsQuestionReady(t *testing.T) {
	t.Parallel()
	teacher := open(t, "/teach/quorums", desktop)
	link := `document.querySelector('.ql-plan a[href^="/play/lesson/quorums/"]')`
	asks := get[string](teacher, link+`.closest('li').querySelector('.asks b').textContent`)
	teacher.click(link)
	teacher.until("its run is there", `location.pathname.startsWith('/play/') && fig()?.matches('.alive')`)
	teacher.click(`document.querySelector('[data-opens=room]')`)
	teacher.inRoom()
	teacher.takeStep("Start poll")
	teacher.until("the lesson's question is asked", `lab.room.questions[0]?.text === `+text(asks))

	teacher.pressOnPage("Poll")
	teacher.run(`document.querySelector('.ql-new-poll input').value = 'Too fast?'`)
	teacher.click(`document.querySelector('.ql-new-poll .main')`)
	teacher.until("a second poll interrupts it", `lab.room.questions[1]?.is === 'open'`)
	teacher.takeStep("Show votes")
	teacher.until("its votes are beside the plan's poll, which goes on", `lab.room.questions[0].is === 'open' &&
		document.querySelector('.ql-poll .ql-votes')?.checkVisibility() &&
		['Too fast?', `+text(asks)+`].every(words => document.querySelector('.ql-poll').textContent.includes(words))`)
}

func TestAPlansPageHidesItsAnswersWhileAClassStarts(t *testing.T) {
	t.Parallel()
	const answerShown = `document.querySelector('.ql-plan .good').checkVisibility({visibilityProperty: true})`
	teacher := open(t, "/teach/quorums", desktop)
	teacher.until("a teacher who prepares sees the answer", answerShown)
	teacher.click(`document.querySelector('[data-start-class]')`)
	teacher.until("it is hidden behind the dialog", `document.querySelector('.ql-invite') && !`+answerShown)
	teacher.click(`document.querySelector('dialog header button')`)
	teacher.until("it returns if no class starts", answerShown)
	teacher.run(`delete document.querySelector('[data-start-class]').dataset.idle`)
	teacher.must("it is hidden until the script has read the desk's link", `!`+answerShown)
}
