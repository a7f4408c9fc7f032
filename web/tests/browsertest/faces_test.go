package browsertest

import (
	"strings"
	"sync"
	"testing"

	"quorumlab/web/tests/internal/classroom"
)

// classroomScript is the script of the made-up room, bundled once.
var classroomScript = sync.OnceValues(func() (string, error) { return classroom.Script("../../..") })

// face opens a room with a made-up class in it: the faces as they are, and a real run.
func face(t testing.TB, wish string, s sight) *tab {
	t.Helper()
	p := open(t, "/room/KHD472M", s)
	p.gather(wish)
	return p
}

// gather lets the made-up class come into a room's page.
func (p *tab) gather(wish string) {
	p.Helper()
	script, err := classroomScript()
	if err != nil {
		p.Fatal(err)
	}
	p.run(script + `; window.room = await classroom.open(` + wish + `); await room.ready;
		window.$ = s => document.querySelector('.lab-host').shadowRoot.querySelector(s);
		window.all = s => [...document.querySelectorAll(s)].filter(e => e.checkVisibility());
		window.press = name => { const b = all('button, summary, [role=tab]'); return b.find(b => named(b) === name) ?? b.find(b => named(b).startsWith(name)) };
		window.done = what => room.asked.includes(what)`)
}

// faces are what a room comes to look like.
func faces() []state {
	in := func(name, wish string, sizes []sight, over bool, press ...string) state {
		return state{name: name, path: "/room/KHD472M", sizes: sizes, over: over, reach: func(p *tab) {
			p.gather(wish)
			for _, b := range press {
				p.click("press(" + text(b) + ")")
			}
		}}
	}
	return []state{
		in("a class", `{as: 'class'}`, both, false),
		in("a question being made", `{as: 'class', asked: 'shown'}`, both, false, "Poll"),
		in("the people of a class", `{as: 'class'}`, both, false, "People"),
		in("somebody in a class", `{as: 'class'}`, both, false, "People", "DA"),
		in("the results of a class", `{as: 'class'}`, both, false, "Results"),
		in("the QR code of a class", `{as: 'class'}`, both, true, "QR code"),
		in("a class that tries", `{as: 'class', tries: true}`, both, false),
		in("what is locked", `{as: 'class'}`, both, true, "People", "No restrictions"),
		in("the end of a room", `{as: 'class'}`, both, true, "End session"),
		in("a node of one's own", `{as: 'seat', asked: 'shown'}`, both, false),
		in("a question at a seat", `{as: 'seat', name: 'Femi', tries: true}`, both, false),
		in("the network in one's hands", `{as: 'seat', name: 'Bence', asked: 'nothing'}`, both, false),
		in("an attempt", `{as: 'seat', trying: true}`, both, false),
		in("a room that has ended", `{as: 'seat', line: {is: 'ended'}}`, both, false),
		in("the screen for all", `{as: 'screen'}`, onDesk, false),
		{name: "a class at tables", path: "/roles/twophase", sizes: both, reach: func(p *tab) {
			p.click(`document.querySelector('[data-play=class]:enabled')`)
			p.until("the drawer is open", `document.querySelector('.rp-hall .ql-typed') && document.querySelector('.ql-class-bar .main')?.checkVisibility()`)
		}},
	}
}

func TestATeacherSeesHowManyHaveAnsweredAndNotWhat(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'class'}`, desktop)
	p.must("the question is there", `document.querySelector('.ql-class').innerText.includes('Who leads term 2?')`)
	p.must("it says how many have answered", `document.querySelector('.ql-class').innerText.includes('21 of 27 answered')`)
	p.must("no answer can be seen", `all('.ql-poll li').map(l => l.innerText).join() === 'n1,n2,n4,Nobody' && !all('.ql-votes').length`)
	p.click(`press('Show votes')`)
	p.until("the question is closed", `done('close 2 false')`)
	p.until("the answers are there", `all('.ql-poll .bar:not(.hid)').length > 0 && press('Ask again')`)
}

func TestATeacherAsksWithTheNodesAsOptions(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'class', asked: 'shown'}`, desktop)
	p.click(`press('Poll')`)
	p.until("the nodes are offered", `all('textarea')[0]?.value === 'n1\nn2\nn3\nn4\nn5\nNobody'`)
	p.run(`all('.ql-asks input')[0].value = 'Who leads term 3?'`)
	p.click(`all('.ql-asks .main')[0]`)
	p.until("it is asked", `done('ask Who leads term 3?') && room.questions.at(-1).options.length === 6`)
	p.must("the keyboard stays in the drawer", `document.activeElement.closest('.ql-drawer') && document.activeElement.checkVisibility()`)
}

func TestATeacherGivesANodeRenamesAndSendsOut(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'class'}`, desktop)
	p.click(`press('People')`)
	p.must("a hand that is up comes first", `all('.ql-people > li')[0].innerText.includes('Dana') && all('.ql-people > li')[0].innerText.includes('hand raised')`)
	p.click(`all('.ql-people summary')[0]`)
	p.until("what can be done with her opens", `all('.ql-somebody select')[0]`)
	p.run(`const s = all('.ql-somebody select')[0]; s.value = 'n3'; s.dispatchEvent(new Event('change'))`)
	p.until("n3 is hers", `done('own n3 5') && all('.ql-people > li').some(l => l.innerText.includes('Dana'))`)
	p.run(`all('.ql-somebody .ql-beside input')[0].value = 'Chidi'`)
	p.click(`press('Rename')`)
	p.until("a name that is taken is refused, and why", `all('.ql-somebody .fault')[0]?.innerText.includes('somebody else')`)
	p.click(`press('Remove from room')`)
	p.until("she is out, and can be let in again", `done('out 5') && press('Readmit')`)
}

func TestANicknameIsTextAndStaysInItsPlace(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'class', hostile: true}`, desktop)
	p.click(`press('People')`)
	p.click(`press('and ')`)
	p.must("markup is shown as it was typed", `document.body.innerText.includes('<img src=x') && !document.querySelector('main img:not(.ql-invites img)')`)
	p.must("what turns its letters round ends with it", `all('.ql-named').every(e => e.localName === 'bdi' && getComputedStyle(e).unicodeBidi === 'isolate')`)
	p.must("a long one is cut short", `all('.ql-people summary').every(s => s.scrollWidth <= s.clientWidth + 1)`)
	p.must("nothing is wider than the page", `document.documentElement.scrollWidth <= innerWidth`)
}

func TestEveryoneTriesAndTheTeacherShowsAnAttempt(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'class', asked: 'nothing', tries: true}`, desktop)
	p.must("who has reached it with the fewest actions comes first", `all('.ql-tries > li').map(l => l.innerText.split('\n')[1]).join() === 'Gao,Dana,Bence,Jonas'`)
	p.click(`all('.ql-tries button')[1]`)
	p.until("her attempt is opened", `done('open 1 5') && press('Show to class')`)
	p.click(`press('Show to class')`)
	p.until("it is shown to all", `done('present')`)
	p.click(`press('Challenge')`)
	p.run(`all('.ql-asks input')[0].value = 'leader n1'`)
	p.click(`press('Start challenge')`)
	p.until("another has begun", `done('challenge leader n1 crash=1 0')`)
}

func TestAnOwnerDeliversWhatWaitsForHisNode(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'seat', asked: 'nothing'}`, phone)
	p.must("the node comes first", `all('.ql-tasks h2')[0].innerText === 'You control delivery to n4' && all('.ql-inbox > li').length === 5`)
	p.must("each button says what it is for", `all('.ql-act button')[0].getAttribute('aria-label') === 'Deliver MsgHeartbeat from n5'`)
	p.click(`all('.ql-act button')[0]`)
	p.until("it is delivered, and the others stay", `room.asked.some(a => a.startsWith('deliver ')) && all('.ql-inbox > li').length === 4`)
	p.click(`all('.ql-timers button')[0]`)
	p.until("the timer has ticked", `room.asked.includes('fire n4 tick')`)
}

func TestTheTabsOfTheClassDrawerAreOneStopOfTheKeyboard(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'class'}`, phone)
	p.run(`all('[role=tab]')[0].focus(); for (const key of ['ArrowRight', 'ArrowRight']) document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}))`)
	p.must("the third is chosen and has the keyboard", `document.activeElement.innerText.startsWith('Results') && document.activeElement.getAttribute('aria-selected') === 'true' && document.activeElement.tabIndex === 0`)
	p.must("the others are passed over", `all('[role=tab]').filter(t => t.tabIndex === 0).length === 1`)
}

func TestAnEndedRoomLeadsToTheNextOne(t *testing.T) {
	t.Parallel()
	p := face(t, `{as: 'seat', line: {is: 'ended'}}`, phone)
	p.must("it says so", `all('main h2')[0].innerText === 'The room has ended' && press('Save session')`)
	p.run(`document.querySelector('main [name=code]').value = 'abc def2'`)
	p.click(`press('Go to room')`)
	p.until("the next room is one code away, which stands in no address", `location.pathname === '/room' && location.hash === '' && document.querySelector('[name=code]').value === 'abc def2'`)
	p.until("where it leads nowhere, that is said", `document.querySelector('[data-refused]').innerText.includes('No room has this code')`)
}

func TestWhatAFingerPressesInARoomIsLargeEnough(t *testing.T) {
	t.Parallel()
	for _, wish := range []string{`{as: 'seat'}`, `{as: 'seat', name: 'Bence'}`, `{as: 'class'}`} {
		p := face(t, wish, phone)
		for _, tab := range []string{"Plan", "People", "Results"} {
			p.run(`press('` + tab + `')?.click()`)
			small := get[[]string](p, `all('button, summary, select, input:not([type=checkbox], [type=radio]), label:has(input)').filter(b => { const r = b.getBoundingClientRect(); return r.height < 43.5 || r.width < 43.5 }).map(b => named(b) + ' ' + JSON.stringify(b.getBoundingClientRect()))`)
			if len(small) > 0 {
				t.Errorf("%s, %s: %s", wish, tab, strings.Join(small, "\n"))
			}
			p.must("nothing is wider than the page", `document.documentElement.scrollWidth <= innerWidth`)
		}
	}
}

func TestARoomFitsTheNarrowestPhone(t *testing.T) {
	t.Parallel()
	for _, wish := range []string{`{as: 'seat', name: 'Bence', trying: true}`, `{as: 'class', tries: true}`, `{as: 'screen'}`} {
		p := face(t, wish, sight{width: 320, height: 640, theme: "dark"})
		for _, tab := range []string{"Plan", "People", "Results"} {
			p.run(`press('` + tab + `')?.click()`)
			if wide := get[int](p, `document.documentElement.scrollWidth`); wide > 320 {
				t.Errorf("%s, %s: %d px wide", wish, tab, wide)
			}
		}
	}
}

func TestAClassVotesWithItsButtonsAndTheRunGoesOn(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ana, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone), joinRoom(t, p.Code, "Ben", phone)
	const press = `window.press = name => [...document.querySelectorAll('button, summary, [role=tab], .ql-opt')].filter(b => b.checkVisibility()).find(b => named(b).startsWith(name))`
	for _, tab := range []*tab{teacher, ana, ben} {
		tab.run(press)
	}
	teacher.click(`press('Poll')`)
	teacher.run(`document.querySelector('.ql-new-poll input').value = 'Who leads?'`)
	teacher.click(`document.querySelector('.ql-new-poll .main')`)
	for _, student := range []*tab{ana, ben} {
		student.until("the question is there", `press('Poll')?.ariaExpanded === 'true'`)
		student.click(closeDrawer)
		student.must("the closed drawer's button says that an answer is due", `press('Poll').querySelector('em:not([hidden])').innerText === '1'`)
		student.click(`press('Poll')`)
	}
	const chosen = `[...document.querySelectorAll('.ql-opt input:checked')].map(i => i.value).join()`
	ana.click(`press('Nobody')`)
	teacher.until("one press is an answer", `lab.room.questions[0].who.length === 1`)
	ana.must("nobody is her answer", chosen+` === 'Nobody'`)
	for _, student := range []*tab{ana, ben} {
		student.click(`press('n2')`)
		student.must("n2 is the only answer", chosen+` === 'n2'`)
	}
	teacher.until("the teacher sees who has voted", `lab.room.questions[0].who.length === 2`)
	ben.must("nobody sees how the others vote", `lab.room.questions[0].counts === undefined && lab.room.questions[0].who.length === 0`)
	teacher.until("both have answered, and nobody sees what", `document.querySelector('.ql-class').innerText.includes('2 of 2 answered') && !document.querySelector('.ql-votes .num')`)
	teacher.click(`press('Close and play')`)
	for _, p := range []*tab{teacher, ana, ben} {
		p.until("all have the counts", `lab.room.questions[0].is === 'shown' && lab.room.questions[0].counts.join() === '0,2,0,0'`)
	}
	ana.until("all see how the room has answered", `/You answered n2\s+2 of 2 chose this/.test(document.querySelector('.ql-said').innerText)`)
	teacher.until("the run goes on", `lab.room.clock.playing`)
}
