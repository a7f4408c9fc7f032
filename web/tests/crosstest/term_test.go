package crosstest

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/web/tests/internal/testkit"
)

// A member is a class's teacher or one of its students. Their pages navigate by themselves, and a script that is waiting at
// that moment never returns, so every wait here polls from outside the page.
type member struct{ page }

func newMember(t *testing.T, browser driver, width, height int) member {
	m := member{page{t, browser}}
	m.check(m.size(width, height))
	return m
}

func query(selector string) string { return `document.querySelector(` + testkit.Quote(selector) + `)` }

func (m member) read(script string) (value string) {
	m.Helper()
	m.untilNavigated("a value", script)
	m.check(m.eval(script, &value))
	return value
}

func (m member) sees(words string) {
	m.Helper()
	m.untilNavigated(words, `document.body.innerText.replace(/\s+/g, ' ').includes(`+testkit.Quote(words)+`)`)
}

// seesRows waits until the gradebook has exactly these rows. Its columns load independently, in any order.
func (m member) seesRows(rows ...string) {
	m.Helper()
	const shown = `[...document.querySelectorAll('tbody tr')].map(row => [...row.cells].map(c => c.textContent).join('|')).join('\n')`
	m.untilNavigated("the gradebook's rows", shown+` === `+testkit.Quote(strings.Join(rows, "\n")))
}

// clicks tries again if the element moves away, since these pages change whenever the server has news.
func (m member) clicks(element string) {
	m.Helper()
	m.untilNavigated("a control", element+`?.getClientRects().length`)
	m.run(`if (!window.seen) {` + helpers + `}`)
	for began := time.Now(); time.Since(began) < patience; {
		x, y := m.middleOf(element)
		var present bool
		m.check(m.eval(testkit.GuardClick(element, float64(x), float64(y)), &present))
		if !present {
			continue
		}
		m.unsettled().clickAt(x, y)
		var missed bool
		navigating := m.eval(testkit.ClickMissed, &missed) != nil
		if navigating || !missed {
			return
		}
	}
	m.Fatalf("%s never stopped moving", element)
}

// presses clicks the link or button with that label, in the dialog if one is open.
func (m member) presses(label string) {
	m.Helper()
	m.clicks(`[...([...document.querySelectorAll('dialog:modal')].at(-1) ?? document).querySelectorAll('a, button:enabled')].find(b =>
		b.getClientRects().length && b.textContent.trim() === ` + testkit.Quote(label) + `)`)
}

func (m member) types(field, text string) {
	m.Helper()
	m.clicks(query(field))
	m.run(`document.execCommand('insertText', false, ` + testkit.Quote(text) + `)`)
}

func (m member) entersCode(server, code string) {
	m.Helper()
	m.visit(server + "/room")
	m.types("[name=code]", code)
	m.presses("Next")
}

func (m member) joins(server, code, name string) {
	m.Helper()
	m.entersCode(server, code)
	m.types("#class-name", name)
	m.presses("Join the class")
}

const meetingRoom = `document.querySelector('quorum-lab')?.room`

func (m member) isInMeeting() {
	m.Helper()
	m.untilNavigated("the meeting", meetingRoom+`?.line.is === 'well'`)
}

// teaches holds the plan's first poll, and ends the meeting.
func (m member) teaches(students ...member) {
	m.Helper()
	m.presses("Start poll")
	for _, student := range students {
		student.isInMeeting()
		student.clicks(query(".ql-answering .ql-opt"))
	}
	m.untilNavigated("every answer", meetingRoom+`.questions[0].who.length === `+strconv.Itoa(len(students)))
	m.presses("End meeting")
	m.presses("End for everyone")
	for _, student := range students {
		student.sees("When class starts")
	}
	m.untilNavigated("the gradebook", query(".ql-gradebook tbody"))
}

func (m member) handsIn(code string) {
	m.Helper()
	const editor = `document.getElementById('lab-editor')?.shadowRoot?.querySelector('.cm-content')`
	m.presses("Start")
	m.untilNavigated("the lab", query(".ql-hand-in .name")+`?.textContent`)
	m.clicks(query("#lab-code-tab"))
	m.until("the editor has loaded", editor)
	// Firefox empties the data of a ClipboardEvent that a script has made.
	m.run(`const editor = ` + editor + `, init = {bubbles: true, cancelable: true}, mac = /Mac/.test(navigator.platform);
		editor.focus();
		editor.dispatchEvent(new KeyboardEvent('keydown', {...init, key: 'a', ctrlKey: !mac, metaKey: mac}));
		editor.dispatchEvent(Object.assign(new Event('paste', init), {clipboardData: {getData: () => ` + testkit.Quote(code) + `}}))`)
	m.presses("Hand in")
	m.sees("You are working as")
	m.presses("Hand in")
	m.presses("Go to your class page")
	m.sees("Waiting for a grade")
}

// changesDevice leaves the browser with nothing that the site has stored.
func (m member) changesDevice(server string) {
	m.Helper()
	m.visit(server + "/about")
	m.run(`localStorage.clear(); sessionStorage.clear()`)
}

// skipsToDeadline stands for the passing of two weeks, and is the only step that uses no page. The server refuses a deadline
// that has passed by the time that it arrives, so a busy machine needs a later one.
func (m member) skipsToDeadline() {
	m.Helper()
	m.run(`const {id, key} = JSON.parse(localStorage[Object.keys(localStorage).find(k => k.startsWith('ql-class-teacher-'))]);
		const post = (path, body) => fetch('/rooms/' + path, {method: 'POST', body: JSON.stringify({key, ...body})}).then(r => r.json());
		const [homework] = (await post('classes/overview', {id})).homework;
		for (const ms of [1000, 20000]) window.due ??= (await post('assignments/change', {id: homework.id, due: Date.now() + ms})).due`)
	m.until("the deadline has passed", `Date.now() > window.due`)
}

func TestAClassKeepsOneCodeAndOneRowPerStudentAcrossMeetingsAndDevices(t *testing.T) {
	t.Parallel()
	teacher := newMember(t, startChromium(t), 1366, 768)
	ana, ben := newMember(t, startFirefox(t), 390, 844), newMember(t, startWebKit(t), 390, 844)
	// Its own server keeps the other tests' rooms out of this address's rate limits.
	server, stop, err := testkit.Serve(program, "--data", t.TempDir())
	teacher.check(err)
	t.Cleanup(stop)
	solution, err := os.ReadFile("../../../lessons/labs/echo-with-retries/solutions/reference.py")
	teacher.check(err)
	sendsTwice := strings.Replace(string(solution), "self.text = text\n", "self.text = text\n        send(\"n1\", \"request\", text)\n", 1)

	t.Log("The teacher creates a class and teaches two-phase commit.")
	teacher.visit(server + "/teach")
	teacher.types("#desk-search", "two-phase commit")
	teacher.clicks(query("[data-plan=two-phase-commit] button"))
	teacher.types("dialog [name=name]", "Distributed systems")
	teacher.presses("Create class")
	teacher.run(`navigator.clipboard.writeText = async text => { window.copied = text }`)
	teacher.presses("Copy link")
	link := teacher.read(`window.copied`)
	teacher.presses("Continue")
	teacher.isInMeeting()
	code := teacher.read(meetingRoom + `.code`)
	teacher.sees(code[:3] + " " + code[3:])
	ana.joins(server, code, "Ana Ribeiro")
	ben.joins(server, code, "Ben Okafor")
	teacher.teaches(ana, ben)

	t.Log("She assigns a lab, which the students find under the same code.")
	teacher.presses("Assign")
	teacher.sees("There is no link to send")
	teacher.run(query("#assign-work") + `.value = 'lab/echo-with-retries'`)
	teacher.clicks(query("#assign-create"))
	teacher.sees("not yet")
	teacher.visit(server + "/about")
	ana.entersCode(server, code)
	ana.handsIn(string(solution))
	ben.entersCode(server, code)
	ben.handsIn(sendsTwice)
	teacher.skipsToDeadline()

	t.Log("She teaches sagas from another laptop. Ana's page joins by itself, and Ben has a new phone.")
	ben.changesDevice(server)
	ben.joins(server, code, "Ben Okafor")
	ben.sees("Waiting for your teacher")
	teacher = newMember(t, startChromium(t), 1366, 768)
	teacher.visit(link)
	teacher.sees(ben.read(query(".digits") + `.textContent`))
	teacher.presses("Same student as…")
	teacher.clicks(query("dialog [type=radio]"))
	teacher.clicks(query(".ql-lost-phone"))
	teacher.presses("Merge")
	ben.sees("Waiting for a grade")
	teacher.presses("Start class")
	teacher.untilNavigated("the desk", query(".desk-card[data-selected]"))
	teacher.types("#desk-search", "saga")
	teacher.clicks(query("[data-plan=saga-orchestrated] button"))
	teacher.isInMeeting()
	teacher.sees(code[:3] + " " + code[3:])
	teacher.teaches(ana, ben)

	t.Log("She comments and releases the grades.")
	teacher.seesRows("Ana Ribeiro|came|came|10 of 10", "Ben Okafor|came|came|8 of 10")
	teacher.clicks(`[...document.querySelectorAll('tbody td')].find(cell => cell.textContent === '8 of 10')`)
	teacher.types("aside textarea", "Send each request once.")
	teacher.presses("Release 2 grades")
	teacher.sees("This is what each student will see.")
	teacher.clicks(query("dialog .ql-b.main"))
	teacher.sees("Released")
	teacher.seesRows("Ana Ribeiro|came|came|10 of 10", "Ben Okafor|came|came|8 of 10, with a comment")
	ana.entersCode(server, code)
	ana.sees("10 of 10")
	ana.must("Ben's comment isn't hers", `!document.querySelector('blockquote')`)
	ben.entersCode(server, code)
	ben.sees("8 of 10")
	ben.sees("Send each request once.")
	ben.presses("Watch the failing run")
	ben.untilNavigated("the run", `location.pathname === '/labs/new' &&
		document.querySelector('quorum-lab')?.shadowRoot?.querySelector('.lab.alive:not(.waiting)')?.dataset.k > 0`)
	ben.untilNavigated("the run to be on the screen", query("quorum-lab")+`.getBoundingClientRect().top < innerHeight * 0.75`)
}
