package browsertest

import "testing"

func TestStudentsAreToldIfAPollIsNamedAndWrittenAnswersWaitForShow(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1, "v": 5})
	teacher, ana := teach(t, p, desktop), joinRoom(t, p.Code, "Guest 2", phone)
	const notice, toggle = `document.querySelector('.ql-privacy')?.innerText`, `document.querySelector('.ql-naming input')`
	teacher.must("Results opens in a new tab", `document.querySelector('.ql-drawer a[href="/room/`+p.Code+`/results"][target=_blank]')`)
	teacher.pressOnPage("Poll")
	teacher.until("polls are named by default", toggle+`.checked`)
	teacher.run(`const form = document.querySelector('.ql-new-poll');
		form.querySelector('textarea').value = '';
		form.querySelector('.ql-in').value = 'Why?';
		form.querySelector('.ql-check').checked = true;
		form.requestSubmit()`)
	ana.until("Ana is told before she answers", notice+`?.includes('Your teacher will see your name')`)
	ana.run(`const [name, answer] = document.querySelectorAll('.ql-answering form input');
		[name.value, answer.value] = ['Ana', '<b id=hit>timeouts</b>'];
		answer.form.requestSubmit()`)
	ana.until("answering also saves the name that she typed", `!document.querySelector('.ql-name-prompt') && lab.room.people[1].name === 'Ana'`)
	teacher.until("the answer has arrived", `lab.room.questions[0]?.who.length === 1`)
	teacher.asks(`close(1)`)
	for _, tab := range []*tab{teacher, ana} {
		tab.until("only the number of written answers is known", `(q => q.review.held === 1 && q.options.length === 0)(lab.room.questions[0])`)
	}
	teacher.must("the text is not on the teacher's screen either", `!document.body.textContent.includes('timeouts')`)
	teacher.click(`document.querySelector('.ql-written summary')`)
	teacher.until("the teacher reads it as text, with its author", `/timeouts<\/b>\s+Ana/.test(document.querySelector('.ql-written').innerText) && !document.querySelector('#hit')`)
	teacher.click(`document.querySelector('.ql-written li button')`)
	ana.until("it is shown to the class", `document.querySelector('.ql-votes')?.textContent.includes('timeouts') && lab.room.questions[0].review.held === 0`)

	teacher.pressOnPage("Poll")
	teacher.click(toggle)
	teacher.pressOnPage("Cancel")
	teacher.pressOnPage("Ask again")
	ana.until("the repeated poll is anonymous", notice+`?.includes('anonymous')`)
	ana.must("the first stays named, and its answer is no option now", `lab.room.questions[0].named && lab.room.questions[1].options.length === 0`)
	teacher.must("the choice is remembered", `localStorage.getItem('ql-named-polls') === 'false'`)
}
