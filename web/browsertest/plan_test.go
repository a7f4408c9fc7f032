package browsertest

import "testing"

// Part after part a teacher does what the page for teachers says, and finds in the room what it says that he asks.
func TestAClassIsTaughtByThePlanOfThePageForTeachers(t *testing.T) {
	t.Parallel()
	teacher := open(t, "/teach", desktop)
	opens := func(part string) {
		t.Helper()
		teacher.run(`document.querySelector('.ql-plan') ?? location.assign('/teach')`)
		teacher.until("the plan is there", `document.querySelector('.ql-plan')`)
		teacher.click(`[...document.querySelectorAll('.ql-plan > li')].find(li => li.innerText.includes(` + text(part) + `)).querySelector('a[href^="/play/"]')`)
		teacher.until("its run is there", `location.pathname.startsWith('/play/') && fig()?.matches('.alive')`)
		teacher.click(`document.querySelector('[data-opens=room]')`)
		if part != "Join and crash a node" {
			teacher.until("he is asked for his class", `fig().querySelector('.notice button.main')`)
			teacher.click(`fig().querySelector('.notice button.main')`)
		}
		teacher.inRoom()
	}
	press := func(p *tab, label string) {
		t.Helper()
		b := `[...document.querySelectorAll('button, summary')].find(b => b.checkVisibility() && b.textContent.trim() === ` + text(label) + `)`
		p.until("there is "+label, b)
		p.click(b)
	}
	asks := func(question, right string) {
		t.Helper()
		press(teacher, "New poll")
		teacher.until("the question is ready", `[...document.querySelectorAll('.ql-asks input')].some(i => i.value === `+text(question)+`)`)
		press(teacher, "Start poll")
		teacher.until("it is asked", `lab.room.questions.at(-1)?.text === `+text(question)+` && lab.room.questions.at(-1).options.includes(`+text(right)+`)`)
	}

	opens("Join and crash a node")
	teacher.must("c1 writes through a leader", `lab.room.view.frame.nodes.some(n => n.status === 'leader') && lab.room.view.t > 400_000`)
	ana := joinRoom(t, get[string](teacher, `lab.room.code`), "Ana", phone)
	press(teacher, "Everyone")
	ana.until("she may act", `lab.room.may.act`)
	ana.asks(`act('crash n1')`)
	asks("What happened to n1?", "It is partitioned from c1")
	press(teacher, "Show results")

	press(teacher, "All parts")
	press(teacher, "Play a node")
	ana.until("the phone is in the lobby", `location.pathname === '/roles/raft-small' && document.querySelector('.rp-roster li')`)
	press(teacher, "Back to the class plan")
	teacher.inRoom()
	press(teacher, "Next: Writes during a network partition")
	teacher.until("the room has the next run", `!document.querySelector('.ql-class[inert]') && lab.room.parts.length === 3 && lab.room.parts.at(-1).shown`)
	asks("The partition has healed. What will the five logs contain for x?", "Only blue: red was never committed")
	press(teacher, "Show results")
	press(teacher, "Ask again")
	press(teacher, "Close and play")
	ana.until("the run answers", `lab.room.questions.at(-1)?.is === 'shown' && lab.room.view?.frame.nodes.find(n => n.id === 'n1').status === 'follower'`)

	opens("The coordinator crashes")
	asks("n1 stays down. What will n2 have done after 10 seconds?", "Asked n3, then kept waiting")
	press(teacher, "Close and play")
	ana.until("the run plays on from the question", `lab.room.questions.at(-1)?.is === 'shown' && lab.room.parts.length === 4 && lab.room.view?.t > 26_000`)

	opens("Challenge")
	teacher.until("the challenge's run waits at its start", `!lab.room.clock.playing && lab.room.view?.t === 0`)
	press(teacher, "Start challenge")
	ana.until("there is something to try", `lab.room.challenges.length === 1`)
	ana.asks(`try(1)`)
	ana.until("the attempt begins", `lab.room.trying?.c === 1`)
	ana.run(`lab.figure.until('prepared n2').then(() => lab.figure.act('crash n1'))`)
	teacher.until("one crash was enough, and was checked", `lab.room.challenges[0].tries.some(t => t.p === 2 && t.acts === 1 && t.checked && t.goal)`)
	press(teacher, "View")
	press(teacher, "Show to class")
	ana.run(`lab.room.follow()`)
	ana.until("all see it", `lab.room.view?.session.branch !== 'main' && lab.room.view?.frame.nodes.find(n => n.id === 'n1').flags?.includes('crashed')`)
	teacher.run(saves)
	press(teacher, "Save session")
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
	teacher.click(`[...document.querySelectorAll('button, summary')].find(b => b.checkVisibility() && b.textContent.trim() === 'New poll')`)
	teacher.until("the question is ready", `[...document.querySelectorAll('.ql-asks input')].some(i => i.value === `+text(asks)+`)`)
}
