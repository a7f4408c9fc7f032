package browsertest

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/protocols/enginetest/prereq"
)

// asClassTeacher sends requests with the key of the class that this tab has created, and returns the script's value.
func (p *tab) asClassTeacher(statements string) string {
	p.Helper()
	return get[string](p, `(async () => {
		const me = JSON.parse(sessionStorage.taught ?? '{}');
		const post = async (path, body) => {
			const r = await fetch(path, {method: 'POST', body: JSON.stringify(body)});
			if (!r.ok) throw new Error(path + ': ' + await r.text());
			return r.json();
		};
		const send = (verb, more) => post('/rooms/classes/' + verb, {...me, ...more});
		`+statements+`; return '' })()`)
}

func (p *tab) studentSees(words string) {
	p.Helper()
	p.until("the page says "+words, `document.body.innerText.includes(`+text(words)+`)`)
}

func (p *tab) studentPresses(label string) {
	p.Helper()
	control := `[...(document.querySelector('dialog[open]') ?? document).querySelectorAll('.ql-b')].find(b => b.textContent === ` + text(label) + `)`
	p.until("there is "+label, control)
	p.click(control)
}

func (p *tab) studentTypes(field, value string) {
	p.Helper()
	input := `document.querySelector(` + text(field) + `)`
	p.until("the form is ready", input+`?.form.querySelector('button:enabled')`)
	p.run(input + `.focus()`)
	p.insert(value)
	p.press(kb.Enter)
}

func TestAStudentJoinsOnceHandsInAndSeesTheGrade(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.NodeModules)
	small, large := phone, desktop
	small.allow, large.allow = "401|403|404|409", "400"

	teacher := open(t, "/about", large)
	code := teacher.asClassTeacher(`
		const {id, key, name, code} = await send('create', {name: '<i>Systems</i>', termEnds: Date.now() + 90 * 864e5});
		await send('change', {id, key, open: false});
		sessionStorage.taught = JSON.stringify({id, key});
		localStorage['ql-class-teacher-' + id] = JSON.stringify({role: 'teacher', id, key, name, code});
		return code`)
	gradebook := "/classes/" + teacher.asClassTeacher(`return me.id`)
	teacher.do(chromedp.Navigate(site + "/assignments?work=lab/at-most-once-rpc"))
	teacher.studentSees("There is no link to send")
	teacher.click(`document.getElementById('assign-create')`)
	teacher.until("the gradebook opens", `location.pathname === `+text(gradebook))
	teacher.do(chromedp.Navigate(site + "/about"))
	homework := teacher.asClassTeacher(`return (await send('overview')).homework[0].id`)

	// Ben starts the homework before he has joined, and is refused at first.
	const work = "# <b>Ben's</b>\n"
	p := open(t, "/assignments/"+homework, small)
	p.pasteCode(work)
	p.handInPress("Hand in")
	p.studentPresses("Enter the class code")
	p.studentTypes("[name=code]", code)
	p.studentSees("<i>Systems</i>")
	passesAxe(t, p)
	p.studentTypes("#class-name", "Batman")
	p.studentSees("Waiting for your teacher")
	const request = `const [{student, digits}] = (await send('roster')).requests; `
	p.studentSees(teacher.asClassTeacher(request + `return digits`))
	teacher.asClassTeacher(request + `await send('refuse', {student})`)
	p.studentPresses("Join again")
	p.studentTypes("#class-name", "Ben Okafor")
	p.studentSees("Waiting for your teacher")
	teacher.asClassTeacher(request + `await send('admit', {student})`)
	p.studentPresses("Start")
	p.handInPress("Hand in")
	p.handInSays("You are working as Ben Okafor")
	p.handInPress("Hand in")
	p.handInSays(receiptCode(work))
	p.studentPresses("Go to your class page")
	p.studentSees("Waiting for a grade")

	// The new code and the old one both lead to his grade. Its details wait for the deadline.
	release := func(replay string) {
		teacher.asClassTeacher(`const homework = ` + text(homework) + `;
			const [{student, onTime: {sha256}}] = (await post('/rooms/assignments/roster', {...me, id: homework})).students;
			await send('comment', {homework, student, comment: '<b>Close!</b>'});
			const parts = [{title: 'Old duplicates', passed: false, points: 0, of: 2, text: 'Applied twice.'},
				{title: 'Retries', passed: true, points: 8, of: 8, text: ''}];
			await send('release', {homework, scores: {[student]: {sha256, points: 8, of: 10, parts, replay: ` + text(replay) + `}}})`)
	}
	release("javascript:void 0")
	p.do(chromedp.Navigate(site + "/room"))
	p.studentSees("<i>Systems</i>")
	p.studentTypes("[name=code]", teacher.asClassTeacher(`return (await send('new-code')).code`))
	p.studentSees("<b>Close!</b>")
	p.studentSees("appear after the deadline")
	// The server refuses a deadline that has passed by the time that it arrives.
	teacher.asClassTeacher(`const dueIn = ms => post('/rooms/assignments/change', {...me, id: ` + text(homework) + `, due: Date.now() + ms});
		window.due = (await dueIn(1000).catch(() => dueIn(20000))).due`)
	teacher.until("the deadline has passed", `Date.now() > due`)
	p.do(chromedp.Navigate(site + "/room"))
	p.studentTypes("[name=code]", code)
	p.studentSees("Old duplicates")
	p.must("a link that isn't to this site is not offered",
		`[...document.querySelectorAll('.ql-grade a')].map(a => a.getAttribute('href')).join() === `+text("/assignments/"+homework))
	release("/labs/new")
	p.do(chromedp.Reload())
	p.studentSees("Watch the failing run")
	passesAxe(t, p)
	p.studentPresses("Your code")
	p.studentSees(work)

	// A private link replaces him only if it works, and if he agrees.
	const adasKey = "abcdefghijklmnopqrstuvwxyz012345"
	p.run(`location.hash = 'student=` + adasKey + `'`)
	p.studentSees("Your private link didn’t open")
	ada := teacher.asClassTeacher(`const {code} = await send('change', {open: true});
		return (await post('/rooms/classes/join', {code, name: 'Ada Lovelace', key: '` + adasKey + `'})).student`)
	p.run(`location.hash = 'student=` + adasKey + `'`)
	p.studentPresses("Cancel")
	p.studentSees("8 of 10")
	p.run(`location.hash = 'student=` + adasKey + `'`)
	p.studentPresses("Sign out and remove the work")
	p.studentSees("Ada Lovelace · device number")
	p.must("nothing of Ben's is left", rpcDraft+` === undefined && !JSON.stringify(localStorage).includes('Ben')`)
	p.must("the key has left the address", `!location.hash && !history.state.student`)

	// Her page joins a meeting by itself, unless she has come out of it.
	teacher.asClassTeacher(`await post('/rooms', {name: 'Teacher', scenario: ` + text(election) + `, num: 1, den: 1,
		meeting: {...me, title: 'Raft'}})`)
	p.until("she is in the meeting", `lab?.room?.line.is === 'well'`)
	p.do(chromedp.Navigate(site + gradebook + "/home?stay"))
	p.studentSees("Return to class")
	teacher.asClassTeacher(`await send('remove', {student: ` + text(ada) + `})`)
	p.studentSees("This browser is no longer in the class")
}

func TestAStudentsPrivateLinkOpensOnANewDevice(t *testing.T) {
	t.Parallel()
	c := &gradedClass{pagelessClass: pagelessClass{T: t}}
	c.post("create", "", map[string]any{"name": "Systems", "termEnds": time.Now().AddDate(0, 3, 0).UnixMilli()}, c)
	key := c.join("Ana Ribeiro")
	p := open(t, "/classes/"+c.ID+"/home#student="+key, phone)
	p.studentSees("Ana Ribeiro · device number")
	p.must("the history entry has no key", `!JSON.stringify([location.href, history.state]).includes(`+text(key)+`)`)
	p.do(chromedp.Reload())
	p.studentSees("Ana Ribeiro · device number")
}
