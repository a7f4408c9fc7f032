package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// postToClass is a script function that sends a class's request, and returns its response.
const postToClass = `((verb, body) => fetch('/rooms/classes/' + verb,
	{method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)}).then(r => r.json()))`

// asksToJoin enters a name at a class's door.
func (p *tab) asksToJoin(name string) {
	p.Helper()
	p.until("the class asks for a name", `document.activeElement?.id === 'class-name'`)
	p.insert(name)
	p.pressOnPage("Join the class")
}

func TestTwoMeetingsShareACodeAndNothingElse(t *testing.T) {
	t.Parallel()
	const name = "Systems <b>101</b>"
	teacher := open(t, "/healthz", desktop)
	teacher.run(postToClass + `('create', {name: ` + text(name) + `, termEnds: Date.now() + 90 * 864e5}).then(({id, key, name, code}) => {
		window.course = {role: 'teacher', id, key, name, code};
		localStorage.setItem('ql-class-teacher-' + id, JSON.stringify(course));
		localStorage.setItem('ql-named-polls', 'false');
	})`)
	teacher.until("the class exists", `window.course?.code`)
	course := get[struct{ ID, Code string }](teacher, `course`)
	gradebook, home := "/classes/"+course.ID, "/classes/"+course.ID+"/home"

	teacher.do(chromedp.Navigate(site + "/teach/commit-is-a-promise#start=" + course.ID))
	teacher.inRoom()
	firstRoom, firstPage := get[string](teacher, `lab.room.pass.room`), get[string](teacher, `location.pathname + location.search`)
	teacher.until("the drawer leads to the class", `document.querySelector('.ql-drawer h2 > a[href="`+gradebook+`"]')?.textContent === `+text(name)+` &&
		document.querySelector('.ql-drawer a[href="`+gradebook+`#meeting=`+firstRoom+`"]') &&
		document.querySelector('.ql-drawer a[href^="/assignments?course=`+course.ID+`"]')`)
	teacher.must("no file gets the class's key", `!/recovery/i.test(document.querySelector('.ql-drawer').textContent)`)

	// The server refuses a phone that is waiting, and one that was lost.
	refusable := phone
	refusable.allow = "403"
	ben := open(t, firstPage, refusable)
	ben.asksToJoin("Ben Okafor")
	ben.inRoom()
	ben.until("the title leads home", `document.querySelector('.ql-class-title > a[href="`+home+`?stay"]')?.innerText === `+text(name))
	teacher.takeStep("Start poll")
	ben.until("the poll is named, whatever the teacher chose in other rooms",
		`document.querySelector('.ql-privacy')?.innerText.includes('Your teacher will see your name')`)
	ben.click(`document.querySelector('.ql-answering .ql-opt')`)
	teacher.until("Ben has answered", `lab.room.questions[0].who.length === 1`)

	// Ben leaves early, so his tab still has the first meeting's pass next week.
	ben.do(chromedp.Navigate(site + "/healthz"))
	teacher.pressOnPage("End meeting")
	teacher.must("no press can reach the poll behind the question", `document.querySelector('dialog:modal')`)
	teacher.pressOnPage("Cancel")
	teacher.must("the poll goes on", `lab.room.line.is === 'well' && lab.room.questions[0].is === 'open'`)
	teacher.pressOnPage("End meeting")
	teacher.pressOnPage("End for everyone")
	teacher.until("the teacher is in her gradebook", `location.pathname === `+text(gradebook))

	teacher.do(chromedp.Navigate(site + "/teach/saga-orchestrated"))
	teacher.startClass()
	teacher.takeStep("Start poll")
	ben.do(chromedp.Navigate(site + firstPage))
	ben.until("last week's address leads to this week's poll", `lab?.room?.line.is === 'well' && document.querySelector('.ql-answering .ql-opt') &&
		lab.room.code === `+text(course.Code)+` && lab.room.pass.room !== `+text(firstRoom))
	teacher.until("Ben is here, without last week's vote",
		`lab.room.people.length === 2 && lab.room.people[1].name === 'Ben O.' && lab.room.questions[0].who.length === 0`)

	newPhone := open(t, "/room/"+course.Code+"/screen", refusable)
	newPhone.until("the code alone projects nothing", `document.querySelector('main').innerText.includes('One-time code') && !lab`)
	newPhone.do(chromedp.Navigate(site + "/room/" + course.Code))
	newPhone.asksToJoin("Ben Okafor")
	const people = `[...document.querySelectorAll('.ql-drawer [role=tab]')].find(tab => tab.innerText.includes('1 waiting'))`
	teacher.until("the request shows beside the plan", people)
	teacher.click(people)
	passesAxe(t, teacher)
	teacher.pressOnPage("Same student as…")
	teacher.click(`document.querySelector('dialog [type=radio]')`)
	teacher.click(`document.querySelector('.ql-lost-phone')`)
	teacher.pressOnPage("Merge")
	ben.until("the lost phone is out of the meeting", `location.pathname === `+text(home)+` && !sessionStorage.getItem('ql-room-`+course.Code+`')`)
	newPhone.inRoom()

	// The main button leads to the end of the plan, and then out of the meeting.
	teacher.showTab("Plan")
	teacher.click(`[...document.querySelectorAll('button.ql-part')].at(-1)`)
	for label := ""; label != "End meeting"; {
		teacher.until("the last part has a next step", mainButton+` && !document.querySelector('.ql-step + div > .ql-part')`)
		label = get[string](teacher, mainButton+`.textContent`)
		teacher.takeStep(label)
	}
	teacher.pressOnPage("End for everyone")
	newPhone.until("the student is at home", `location.pathname + location.search === `+text(home))
}
