package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
)

// presses finds what stands on a room's page beside the figure, by the first of its words.
const presses = `window.press = name => [...document.querySelectorAll('button, summary, label, [role=tab]')].filter(b => b.checkVisibility()).find(b => named(b).startsWith(name))`

// whoCanAct is the label of the pressed "Who can act" button. It is empty while some people have rights of their own.
const whoCanAct = `(document.querySelector('.ql-who-acts [aria-pressed=true]')?.textContent ?? '')`

// class opens a room with a teacher at a desk, on the People tab, and others with phones, all with presses.
func class(t *testing.T, open map[string]any, names ...string) (teacher *tab, others []*tab) {
	t.Helper()
	p := openRoom(t, open)
	teacher = teach(t, p, desktop)
	teacher.run(presses)
	teacher.showTab("People")
	for _, name := range names {
		tab := joinRoom(t, p.Code, name, phone)
		tab.run(presses)
		others = append(others, tab)
	}
	return teacher, others
}

func TestARoomOpensInOneClickAtTheMomentAndOnTheBranchShown(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", desktop)
	for range 3 {
		p.moved("a step is taken", func() { p.click(`button('Step')`) })
	}
	p.click(`button('Branch here')`)
	p.until("there is another branch", `lab.figure.shown().session.branches.length === 2`)
	p.moved("something else happens there", func() { p.run(`await lab.figure.act('crash n2')`) })
	was := get[seen](p, `({k: shown(), hash: fig().dataset.hash})`)
	p.click(`document.querySelector('[data-opens=room]')`)
	p.inRoom()
	p.until("the room stands at that moment of that branch", fmt.Sprintf(`shown() === %d && fig().dataset.hash === %s`, was.K, text(was.Hash)))
	p.must("who opens it teaches", `lab.room.may.teach`)
	p.must("it plays as fast as the figure did", `lab.room.clock.num === 1 && lab.room.clock.den === 20`)
}

func TestTheTeacherHandsControlToOneSeveralOrAllAndTakesItBack(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1}, "Ana", "Ben", "Cleo")
	ana, ben, cleo := others[0], others[1], others[2]
	may := func(p *tab, what string, does bool) {
		t.Helper()
		p.until(fmt.Sprintf("%s is %v", what, does), fmt.Sprintf(`(lab.room.why('hold from=n1') === undefined) === %v`, does))
		if why := get[string](p, `lab.room.act('hold from=n1').then(why => why ?? '')`); (why == "") != does {
			t.Errorf("%s: the log says %q", what, why)
		}
	}
	for _, p := range others {
		may(p, "acting at first", false)
	}

	// One, and several.
	for _, name := range []string{"Ana", "Ben"} {
		teacher.click(`[...document.querySelectorAll('.ql-people summary')].find(s => s.innerText.includes('` + name + `'))`)
		teacher.click(`press('Can act on the cluster')`)
		teacher.until(name+" may act", `lab.room.people.find(p => p.name === '`+name+`').may.act`)
		teacher.click(`[...document.querySelectorAll('.ql-people summary')].find(s => s.innerText.includes('` + name + `'))`)
	}
	may(ana, "acting of the first", true)
	may(ben, "acting of the second", true)
	may(cleo, "acting of the third", false)
	teacher.must("neither choice is marked", whoCanAct+` === ''`)
	teacher.click(`press('Everyone')`)
	teacher.until("one press lets everyone do everything", `lab.room.usual.act && !lab.room.usual.lock.length &&
		lab.room.people.every(p => p.may.act && !p.may.lock.length) && `+whoCanAct+` === 'Everyone'`)
	may(cleo, "acting of all", true)

	// A kind of action, and all.
	teacher.click(`press('No restrictions')`)
	teacher.click(`press('Crashes')`)
	teacher.until("crashes are locked for all", `lab.room.people.slice(1).every(p => p.may.lock.join() === 'nodes') && press('Restricted')`)
	ana.until("crashes are locked", `/restricted node actions/.test(lab.room.why('crash n1'))`)
	ana.until("the log says so, too", `/restricted actions on the nodes/.test(await lab.room.act('crash n1'))`)
	teacher.click(`press('Only me')`)
	for _, p := range others {
		may(p, "acting at last", false)
	}

	// Names, the door, and the end.
	teacher.click(`document.querySelectorAll('.ql-people summary')[0]`)
	teacher.run(`document.querySelector('.ql-somebody .ql-beside input').value = 'Anna'`)
	teacher.click(`press('Rename')`)
	ana.until("she has another name", `lab.room.people[1].name === 'Anna' && `+avatarNames+`.startsWith('Anna (you)')`)
	teacher.click(`press('Remove from room')`)
	ana.until("she is out, and is told", `lab.room.line.is === 'out' && document.querySelector('.ql-outside').innerText.includes('removed you from the room')`)
	teacher.click(`press('End session')`)
	teacher.click(`press('End room')`)
	ben.until("the room has ended", `document.querySelector('.ql-outside').innerText.includes('The room has ended')`)
	ben.until("nobody acts any more", `/ended/.test(await lab.room.act('hold from=n1'))`)
}

func TestTheRoomWaitsForPeopleWhoHaveNodes(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3, "num": 1, "den": 10, "rules": []string{"adopt"}}, "Ana")
	ana := others[0]
	teacher.asks(`own('n2', 2)`)
	ana.until("it runs by itself until she takes control", `document.body.innerText.includes('Your node is running automatically, so')`)
	ana.click(`press('Take control')`)
	teacher.until("who has a node is listed", `document.querySelector('.ql-people').innerText.includes('owns n2')`)
	teacher.asks(`play()`)
	ana.until("several messages wait for her", `lab.room.mine[0].letters.filter(l => l.is === 'waits').length >= 2`)
	teacher.click(`press('Wait for owners')`)
	for done := range 4 {
		// Where a second one waits, the room stands again as soon as she has dealt with the first. The log has her delivery before the
		// inbox is redrawn, and until then the first button is still that of the delivered message.
		ana.until("time stands while a message waits for her", fmt.Sprintf(`!lab.room.clock.playing && lab.room.deeds.length === %d
			&& lab.room.mine[0].letters.some(l => l.is === 'waits')
			&& !lab.room.mine[0].letters.some(l => lab.room.deeds.some(d => d.line === 'deliver ' + l.m))
			&& document.querySelector('.ql-inbox').children.length === lab.room.mine[0].letters.length`, done+1))
		ana.click(`press('Deliver')`)
	}
}

func TestAssignedNodesWaitForTheirOwners(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1}, "Ana")
	ana := others[0]
	teacher.until("Ana is here", `press('Control delivery')`)
	teacher.click(`press('Control delivery')`)
	ana.until("her phone turns to her node", `document.querySelector('.ql-me')?.checkVisibility() && lab.room.mine[0].manual`)
	ana.click(closeDrawer)
	teacher.click(`press('Wait for owners')`)
	ana.until("the run waits for her, and her phone turns back", `!lab.room.clock.playing && lab.room.mine[0].letters.some(l => l.is === 'waits') && press('Deliver')`)
}

func TestWhoeverHasANodeIsToldHowLongAMessageWaits(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1, "num": 1, "den": 50, "at": []int{200_000}, "rules": []string{"adopt"}}, "Ana")
	ana := others[0]
	teacher.asks(`own('n2', 2)`)
	ana.click(`press('Take control')`)
	ana.until("it is in her hands", `lab.room.mine[0].manual`)
	teacher.asks(`play()`)
	ana.until("a message waits, for half a minute at most", `(s => s >= 20 && s <= 30)(Number(/(\d+) s left/.exec(document.querySelector('.ql-inbox').innerText)?.[1]))`)
	teacher.asks(`speed(1, 1)`)
	ana.until("nobody is so patient at full speed: it comes in by itself", `lab.room.view.run.events.some(e => e.k === 'recv' && e.n === 'n2')`)
	teacher.click(`press('Slow motion')`)
	teacher.until("the teacher gives her time again", `lab.room.clock.den === 20 && !press('Slow motion')`)

	// What came down comes up by who has the cluster.
	teacher.asks(`act('crash n2')`)
	ana.until("she sees that her node is down", `document.querySelector('.ql-me').innerText.includes('Your node has crashed')`)
	ana.must("she is offered nothing that she may not do", `!press('Restart node') && !press('Deliver')`)
	teacher.asks(`grant('*', {act: true})`)
	ana.click(`press('Restart node')`)
	ana.until("it is up", `!lab.room.mine[0].node.flags?.includes('crashed')`)

	ana.click(`press('Give up node')`)
	teacher.until("it is free again, and runs by itself", `!lab.room.people[1].nodes.length && !lab.room.view.frame.nodes.find(n => n.id === 'n2').flags?.includes('manual')`)
}

func TestOnlyMeTakesTheLeaderOutOfAPupilsHands(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{500_000}, "can": 1, "rules": []string{"adopt"}}, "Ana", "Ben")
	ana := others[0]
	pressed := func(name string) string { return whoCanAct + ` === ` + text(name) }
	teacher.must("only the teacher acts", pressed("Only me"))
	teacher.asks(`own('n1', 2)`)
	teacher.until("somebody else does, too", pressed(""))
	ana.click(`press('Take control')`)
	ana.until("it is in her hands", `lab.room.mine[0].manual`)
	teacher.click(`press('No restrictions')`)
	teacher.click(`press('Crashes')`)
	teacher.until("crashes are locked", `lab.room.usual.lock.join() === 'nodes'`)
	teacher.must("who plays a node goes on", `lab.room.people[1].may.own && lab.room.deeds.length === 1`)
	teacher.click(`press('Only me')`)
	ana.until("it runs by itself, and she is told why", `!lab.room.mine[0].manual && document.querySelector('.ql-own').innerText.includes('Your teacher has taken control')`)
	ana.must("nothing is offered", `!press('Take control') && !press('Deliver') && !press('Drop') && !press('Run automatically') && !press('Tick')`)
	ana.until("the log takes nothing, either", `/^The teacher has restricted /.test(await lab.room.act('manual n1 on patience=600ms'))`)
	teacher.must("only the teacher acts again", pressed("Only me"))
	teacher.click(`press('Control delivery')`)
	ana.until("she has it in her hands again", `lab.room.mine[0].manual`)
}

func TestWhoeverIsSentOutStaysOutOnceTheRoomHasAnotherCode(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, eve := teach(t, p, desktop), joinRoom(t, p.Code, "Eve", phone)
	teacher.run(presses)
	teacher.showTab("People")
	screen := teacher.beside("/room/"+p.Code+"/screen", desktop)
	screen.until("the teacher's screen shows the room", `lab?.room?.line.is === 'well' && lab.room.me === 0`)
	teacher.click(`document.querySelector('.ql-people summary')`)
	teacher.click(`press('Remove from room')`)
	eve.until("she is out", `lab.room.line.is === 'out'`)
	teacher.until("what she can still do is said, beside what helps", `(d => d.innerText.includes('under another name') && /Change code\s*Lock room/.test(d.innerText))(document.querySelector('.ql-somebody .ql-door-hands'))`)
	teacher.click(`[...document.querySelectorAll('.ql-somebody .ql-door-hands button')][0]`)
	teacher.click(`press('QR code')`)
	for _, tab := range []*tab{teacher, screen} {
		tab.until("there is another code, with its picture", `lab.room.code !== '`+p.Code+`' && document.querySelector('.ql-invites .ql-typed')?.textContent.replace(' ', '') === lab.room.code
			&& document.querySelector('.ql-invites img')?.src.includes(lab.room.code) !== false && location.pathname.startsWith('/room/' + lab.room.code)`)
	}
	open(t, "/room/"+p.Code, phone).until("the old link leads nowhere", `document.querySelector('[data-refused]').innerText.includes('No room has this code')`)
	screen.do(chromedp.Navigate(site + "/room/" + p.Code + "/screen"))
	screen.until("the teacher's screen comes back even by the old address", `lab?.room?.line.is === 'well' && lab.room.me === 0`)
	teacher.click(`[...document.querySelectorAll('dialog[open] button')].find(b => b.textContent === 'Lock room')`)
	teacher.until("the door is closed", `!lab.room.open && !document.querySelector('.ql-invites')?.checkVisibility()`)
	teacher.do(chromedp.Reload())
	teacher.inRoom()
	teacher.must("the teacher is still the teacher, and the door is closed", `lab.room.may.teach && !lab.room.open`)
}

func TestATeamHoldsTheNetworkWithinItsBudgetAgainstTheClients(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1}, "Ana", "Ben")
	teacher.click(`press('Network vs. clients')`)
	teacher.run(`document.querySelectorAll('.ql-fold[open] input')[1].value = '2'`)
	teacher.click(`press('Start game')`)
	teacher.until("one has the network, the other the clients", `lab.room.people.filter(p => p.may.net === 2).length === 1 && lab.room.people.filter(p => !p.may.teach && p.may.act).length === 1`)
	attacks, defends := others[0], others[1]
	if get[bool](teacher, `lab.room.people[2].may.net === 2`) {
		attacks, defends = defends, attacks
	}
	attacks.until("who attacks is told so", `document.querySelector('.ql-net-head').innerText.includes('You control the network')`)
	defends.until("who defends is told so", `document.querySelector('.ql-net-head').innerText.includes('You control the clients')`)

	teacher.asks(`grant([` + itoa(get[int](attacks, `lab.room.me`)) + `], {net: 2, lock: ['nodes']})`)
	attacks.until("he is told what he has", `/2 left.*restricted by Ms Okafor/s.test(document.querySelector('.ql-left').innerText)`)
	attacks.run(`lab.figure.choose({kind: 'link', from: 'n1', to: 'n2'})`)
	attacks.click(`press('Cut')`)
	attacks.until("the link is cut", `lab.room.deeds.some(d => d.line === 'cut n1 n2 both=true') && press('Heal')`)
	attacks.until("one of two actions is left", `document.querySelector('.ql-left').innerText.includes('1 of 2 left')`)
	attacks.asks(`act('cut n1 n3 both=true')`)
	attacks.until("there is no third", `/no network actions left/.test(await lab.room.act('cut n2 n3 both=true'))`)
	attacks.until("the clients are not his", `(await lab.room.act('command c1 put key=x value=1')) !== undefined`)
	defends.until("the network is not his", `(await lab.room.act('heal')) !== undefined`)

	defends.click(`press('Send a command')`)
	defends.click(`$$('.ql-menu form button').find(b => b.checkVisibility() && /put/.test(b.textContent))`)
	teacher.until("a client has asked for something", `lab.room.deeds.some(d => d.line.startsWith('command c1 put'))`)
	teacher.must("the invariants are the referee", `document.querySelector('.ql-game').innerText.includes('All invariants hold')`)
}

func TestWhoLooksAtAnotherMomentIsToldSoAndComesBackInOnePress(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{300_000}, "can": 1}, "Ana")
	ana := others[0]
	there := same(t, teacher, ana)
	ana.must("she is offered no time that is not hers", `button('Play').ariaDisabled === 'true' && button('Step').ariaDisabled === 'true'`)
	ana.click(`button('Step')`)
	ana.until("and is told whose it is", `$('.notice').innerText.includes('The teacher controls playback')`)
	ana.must("she is still with the others", `lab.room.following && !document.querySelector('.ql-apart').checkVisibility()`)
	ana.moved("she looks back", func() { ana.click(`button('Step back')`) })
	ana.until("it says so", `document.querySelector('.ql-apart').innerText.includes('a different point in the run from the class')`)
	ana.moved("she plays it by herself", func() { ana.click(`button('Step')`) })
	ana.moved("she looks back again", func() { ana.click(`button('Step back')`) })
	ana.click(`press('Back to the room')`)
	if now := same(t, teacher, ana); now != there {
		t.Errorf("she has come to %+v, the others are at %+v", now, there)
	}

	// While it runs, whoever stops it stops his own picture.
	teacher.asks(`speed(1, 50)`)
	teacher.asks(`play()`)
	ana.until("it runs", `button('Stop')`)
	ana.click(`button('Stop')`)
	ana.until("hers stands", `document.querySelector('.ql-apart').checkVisibility()`)
	teacher.must("the room goes on", `lab.room.clock.playing`)
}

func TestAProjectorFollowsTheTeacherAndCountsAsNobody(t *testing.T) {
	t.Parallel()
	teacher, others := class(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{100_000}, "can": 1, "num": 1, "den": 1}, "Ana")
	screen := open(t, "/room/"+get[string](teacher, `lab.room.code`)+"/screen", desktop)
	screen.inRoom()
	same(t, teacher, screen)
	teacher.must("two are here", `lab.room.people.length === 2`)
	teacher.moved("the teacher looks back", func() { teacher.click(`button('Step back')`) })
	teacher.must("the teacher has left the room's moment", `!lab.room.following`)
	screen.until("the screen follows", fmt.Sprintf(`shown() === %d`, teacher.shows().K))

	asked := `document.querySelector('.ql-asked')?.checkVisibility()`
	teacher.asks(`bring()`)
	teacher.asks(`ask({text: 'Who leads?', options: ['n1', 'n2', 'n3']})`)
	screen.until("the question is there", asked)
	others[0].asks(`vote(1, 'n2')`)
	teacher.asks(`close(1, true)`)
	screen.until("the answers stand beside the run", asked+` && lab.room.questions[0].is === 'shown' && lab.room.clock.playing`)
	teacher.asks(`pause()`)
	screen.until("and while what came of it is talked about", asked+` && !lab.room.clock.playing`)
	teacher.asks(`play()`)
	screen.until("the class has gone on", `!(`+asked+`)`)
}
