package browsertest

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// types types a code at the door, once that listens.
func (p *tab) types(code string) {
	p.Helper()
	p.must("the door heeds what is typed", `(i => { i.value = `+text(code)+`; i.dispatchEvent(new Event('input')); return i.ariaInvalid === 'false' })(document.querySelector('[name=code]'))`)
}

func TestACodeThatLeadsNowhereIsSaidToBeSoBeforeANameIsAskedFor(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	const says = `(r => r.checkVisibility() && r.textContent.includes('No room has this code'))(document.querySelector('[data-refused]'))`
	typing := open(t, "/room", phone)
	typing.types("ABC DEF2")
	typing.until("the wrong code is told", says)
	typing.types("ABC DEF")
	typing.must("nothing is said of half a code", `!`+says)
	typing.types(strings.ToLower(p.Code))
	typing.until("the server has answered", `performance.getEntriesByType('resource').filter(r => r.name.endsWith('/rooms/code')).length === 2`)
	typing.must("nothing is said against the right one", `!`+says)

	open(t, "/room/ABCDEF2", phone).until("an address with a wrong code says so, too", says)
}

func TestARoomIsInStepBehindItsDoorBeforeANameIsSaid(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster raft nodes=5 seed=5\n", "at": []int{20_000_000}, "can": 3})
	teacher, ana := teach(t, p, desktop), open(t, "/room/"+p.Code, phone)
	ana.until("the room is in step, unseen", `lab?.room?.line.is === 'well' && lab.room.view?.t === 20_000_000 && !lab.checkVisibility({visibilityProperty: true})`)
	ana.must("the door stands, and only watches", `document.querySelector('[data-name]').checkVisibility() && lab.room.me === 0`)
	teacher.must("whoever is at the door is nobody yet", `lab.room.people.length === 1`)
	teacher.asks(`act('crash n1')`)
	ana.run(`window.mirror = lab.room.mirror`)
	ana.enters("Ana")
	ana.must("nothing was computed again", `lab.room.mirror === mirror`)
	ana.must("she is somebody, and may act", `lab.room.me === 2 && lab.room.may.act && !document.querySelector('.ql-door')`)
	ana.asks(`act('restart n1')`)
	same(t, teacher, ana)
}

// slowLookup holds back where a code leads until the test releases it, and keeps the page's connections.
const slowLookup = `
	const ask = fetch;
	window.lookup = Promise.withResolvers();
	window.fetch = async (path, ...more) => {
		const answer = await ask(path, ...more);
		if (path === '/rooms/code') await lookup.promise;
		return answer;
	};
	window.sockets = [];
	window.WebSocket = class extends WebSocket { constructor(...all) { super(...all); sockets.push(this) } };`

func TestTheDoorAsksForANameOnlyOnceItKnowsWhereTheCodeLeads(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	ana := open(t, "/room", phone)
	call(ana, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: slowLookup})
	ana.do(chromedp.Navigate(site + "/room/" + p.Code))
	ana.until("the page has arrived", `document.querySelector('form[data-join] button')`)
	ana.must("nobody can join yet, since the room may be on another page", `document.querySelector('form[data-join] button').disabled`)
	ana.run(`lookup.resolve()`)
	ana.enters("Ana")
	ana.must("she has one connection", `sockets.filter(s => s.readyState < 2).length === 1`)
}

func TestALinkThatGivesAnothersPlaceTakesNobodysWithoutAWord(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, eve := teach(t, p, desktop), joinRoom(t, p.Code, "Eve", phone)
	eve.run(`lab.room.move()`)
	eve.until("she has a code", `lab.room.moved`)
	code := get[string](eve, `lab.room.moved.code`)
	teacher.do(chromedp.Navigate(site + "/room/" + code))
	teacher.until("the teacher is asked", `(t => t?.includes('Continue as Eve on this device?') && t.includes('as Ms Okafor, a teacher'))(document.querySelector('.ql-taking')?.innerText)`)
	teacher.must("the code is in no address, and nowhere on the page", `location.pathname === '/room' && !document.documentElement.innerHTML.includes('`+code+`')`)
	teacher.click(`[...document.querySelectorAll('.ql-taking button')].find(b => b.textContent === 'Stay as Ms Okafor')`)
	teacher.inRoom()
	teacher.must("the teacher still teaches", `lab.room.me === 1 && lab.room.may.teach`)
	eve.must("nobody has taken her place", `lab.room.line.is === 'well'`)

	// Typed on a device that has no place there it goes in at once.
	tablet := open(t, "/room", phone)
	tablet.run(`document.querySelector('[name=code]').value = ` + text(code))
	tablet.click(`document.querySelector('form[data-join] button:enabled')`)
	tablet.inRoom()
	tablet.must("she goes on here", `lab.room.me === 2`)
	eve.until("and no more there", `lab.room.line.is === 'elsewhere'`)
	tablet.must("the code is in no address", `!location.href.includes('`+code+`')`)
}

func TestWhoComesBackWithoutTheirDeviceIsToldHowAndTheTeacherHelps(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ben", phone)
	teacher.run(presses)
	ben.do(chromedp.Navigate("about:blank"))
	teacher.until("he is gone", `!lab.room.people[1].here`)
	there := phone
	there.allow = "409" // a name that is taken
	again := open(t, "/room/"+p.Code, there)
	again.asked()
	again.run(`document.querySelector('[data-name]').value = 'ben'`)
	again.click(`document.querySelector('form[data-join] button')`)
	again.until("he is told what to do", `/Ben has already joined and is offline.*ask your teacher for a transfer code/.test(document.querySelector('[data-refused]').innerText)`)
	teacher.showTab("People")
	teacher.click(`document.querySelector('.ql-people summary')`)
	teacher.click(`press('Transfer code')`)
	teacher.until("the code stands at his name", `document.querySelector('.ql-somebody .ql-typed')?.checkVisibility()`)
	code := get[string](teacher, `document.querySelector('.ql-somebody .ql-typed').textContent`)
	again.do(chromedp.Navigate(site + "/room#" + code[:3] + code[4:]))
	again.inRoom()
	again.must("he is Ben again", `lab.room.me === 2 && lab.room.people.length === 2`)
}

// Ordinary Chromium keeps a page that was left in its back/forward cache. The headless shell doesn't, so the page's events are
// dispatched by hand first.
func TestAPageThatIsLeftDisconnectsAndCatchesUpWhenItsUserComesBack(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ben", phone)
	for _, way := range []struct{ leave, act, back string }{
		{`dispatchEvent(new PageTransitionEvent('pagehide', {persisted: true}))`, "crash n1", `dispatchEvent(new PageTransitionEvent('pageshow', {persisted: true}))`},
		{`setTimeout(() => location.assign('/about'))`, "restart n1", `setTimeout(() => history.back())`},
	} {
		teacher.until("he is present", `lab.room.people[1]?.here`)
		ben.run(way.leave)
		teacher.until("he is away", `!lab.room.people[1].here`)
		teacher.asks(`act('` + way.act + `')`)
		ben.until("his page shows no live room", `lab?.room ? lab.room.line.is === 'lost' : location.pathname === '/about'`)
		ben.run(way.back)
		ben.until("he has what he missed", `lab?.room?.line.is === 'well' && lab.room.deeds.at(-1)?.line === `+text(way.act))
		same(t, teacher, ben)
	}
}
