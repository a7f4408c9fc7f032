package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/server/servertest/cluster/clustertest"
	"quorumlab/web/tests/internal/testkit"
)

// A killableSite is a server of its own, which comes back at the same address with the same data.
type killableSite struct {
	t            *testing.T
	address, dir string
	kill         func()
}

func newKillableSite(t *testing.T) *killableSite {
	suite.Require(t)
	s := &killableSite{t: t, address: "http://" + clustertest.FreeAddress(t), dir: t.TempDir()}
	s.start()
	t.Cleanup(func() { s.kill() })
	return s
}

func (s *killableSite) start() {
	s.t.Helper()
	address, kill, err := testkit.ServeUntilKilled(program, "--data", s.dir, "--trusted-proxy", "127.0.0.1", "--addr", strings.TrimPrefix(s.address, "http://"))
	if err != nil {
		s.t.Fatal(err)
	}
	s.address, s.kill = address, kill
}

func TestWhatIsSentArrivesOrIsReportedAsNotSent(t *testing.T) {
	t.Parallel()
	s := newKillableSite(t)
	desk, there := desktop, phone
	const killed = "WebSocket|net::ERR_CONNECTION_|net::ERR_EMPTY_RESPONSE" // a kill can also interrupt a prefetch
	desk.allow, there.allow = killed, killed
	p := openRoomAt(t, s.address, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{100_000}, "can": 1})
	teacher := enterAt(t, s.address, p, desk)
	teacher.inRoom()
	ana := openAt(t, s.address+"/room/"+p.Code, there)
	ana.enters("Ana")
	both := []*tab{teacher, ana}
	// This is where earlier releases kept a plan.
	teacher.run(`sessionStorage.setItem('ql-ready-' + lab.room.code, JSON.stringify({part: 0, plan: [{name: 'Warm-up'}, {name: 'Homework'}]})); lab.room.changed()`)
	teacher.asks(`challenge('leader n3', 'crash=3', 4)`)

	const notice = `(document.querySelector('.ql-unsent')?.innerText ?? '')`
	// In each script, N stands for the round, from 1.
	sends := []struct {
		what       string
		by         *tab
		send       string
		meanwhile  string // what the sender sees without a connection
		seenBy     *tab
		afterwards string
	}{
		{"a poll answer", ana, `document.querySelectorAll('.ql-opt input')[1].click()`, `document.querySelector('.ql-answering').textContent.match(/isn’t sent yet|Sending your answer/)`,
			teacher, `lab.room.questions.at(-1).who.length === 1`},
		{"a written answer", ana, `const form = document.querySelector('.ql-answering form'); form.querySelector('input').value = 'mine'; form.requestSubmit()`, `lab.room.questions.at(-1).pending`,
			ana, `(q => q.mine === 'mine' && !q.pending)(lab.room.questions.at(-1))`},
		{"an attempt", ana, `await lab.figure.act('crash n' + N)`, `lab.room.trying.kept === false`,
			teacher, `lab.room.challenges[0].tries[0]?.acts === N`},
		// A slow restart makes a log entry stale, so either outcome is right.
		{"a log entry", teacher, `void lab.room.name(2, 'Ana ' + N)`, `lab.room.sent.some(s => s.what === 'name')`,
			teacher, `lab.room.people[1].name === 'Ana ' + N || ` + notice + `.includes('Name change')`},
	}
	refused := []struct {
		by   *tab
		send string
	}{{ana, `hand(true)`}, {teacher, `door(false)`}, {teacher, `move()`}, {teacher, `openTry(1, 2)`}}

	down := func() {
		s.kill()
		for _, p := range both {
			p.until("the page is offline", `lab.room.line.is === 'lost'`)
		}
	}
	up := func() {
		s.start()
		for _, p := range both {
			p.run(`lab.room.resume()`)
		}
	}
	faults := []struct {
		name          string
		before, after func()
	}{
		{"offline", down, up},
		{"killed in flight", func() {
			for _, p := range both {
				p.run(`const send = WebSocket.prototype.send; WebSocket.prototype.send = () => {}; window.mend = () => WebSocket.prototype.send = send`)
			}
		}, func() {
			down()
			for _, p := range both {
				p.run(`mend()`)
			}
			up()
		}},
		{"reloaded while offline", down, func() {
			for _, p := range both {
				p.do(chromedp.Navigate("about:blank"))
			}
			s.start()
			for _, tab := range both {
				tab.do(chromedp.Navigate(s.address + "/room/" + p.Code))
			}
		}},
	}
	ana.run(`lab.room.hand(true)`)
	for i, fault := range faults {
		round := strings.NewReplacer("+ N", fmt.Sprint("+ ", i+1), "=== N", fmt.Sprint("=== ", i+1)).Replace
		teacher.asks(`ask({text: 'Who leads?', options: ['n1', 'n2'], free: true})`)
		ana.until("the poll is open", round(`lab.room.questions.length === N && document.querySelector('.ql-opt')?.checkVisibility()`))
		ana.asks(`try(1)`)
		ana.until("the attempt has begun", `lab.room.trying`)
		fault.before()
		for _, x := range sends {
			x.by.run(round(x.send))
			x.by.until(fault.name+": "+x.what+" is shown as not sent", x.meanwhile)
		}
		fault.after()
		for _, p := range both {
			p.inRoom()
		}
		for _, x := range sends {
			x.seenBy.until(fault.name+": "+x.what+" has arrived", round(x.afterwards))
		}
		teacher.until(fault.name+": the hand is still up", `lab.room.people[1].hand`)
		teacher.asks(fmt.Sprintf(`close(%d)`, i+1))
		teacher.until(fault.name+": the last answer is counted", `(q => q.counts?.join() === '0,0,1' && q.options[2] === 'mine')(lab.room.questions.at(-1))`)
		teacher.run(`lab.room.dismissUnsent()`)
	}

	// These are never sent later. Meanwhile a poll closes before an answer arrives.
	teacher.asks(`ask({text: 'Too late?', options: ['yes', 'no']})`)
	ana.until("the poll is open", `lab.room.questions.length === 4`)
	down()
	for _, x := range refused {
		x.by.run(`lab.room.dismissUnsent()`)
		x.by.until("there is no notice", `!`+notice)
		x.by.run(`void lab.room.` + x.send)
		x.by.until(x.send+" is refused", notice+`.includes('Not sent')`)
	}
	ana.asks(`vote(4, 'yes')`)
	ana.do(chromedp.Navigate("about:blank"))
	s.start()
	teacher.run(`lab.room.resume()`)
	teacher.inRoom()
	teacher.asks(`close(4)`)
	ana.do(chromedp.Navigate(s.address + "/room/" + p.Code))
	ana.until("Ana is told that her answer came too late", notice+`.includes('wasn’t counted') && (q => q?.missed === 'yes' && !q.mine)(lab.room.questions[3])`)

	// The plan reaches a co-teacher, and so does the teacher's place in it. Both outlive the tab, the browser and the server.
	const part = `document.querySelector('.ql-part[aria-current]')?.innerText`
	teacher.asks(`grant(2, {teach: true})`)
	ana.until("the co-teacher has the plan", part+`.includes('Warm-up')`)
	teacher.click(`document.querySelector('.ql-class-bar .main')`)
	ana.until("the co-teacher follows", part+`.includes('Homework')`)
	down()
	up()
	teacher.inRoom()
	enterAt(t, s.address, p, desk).until("another device has the plan", part+`.includes('Homework')`)
}

func TestAnOfflinePhoneSaysSoAndLaterGivesTheReasonOnce(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/saga", desktop)
	host.invites()
	guest := open(t, get[string](host, `location.pathname + location.search`), phone)
	guest.inRoom()
	guest.run(`window.Online = WebSocket; window.WebSocket = class extends EventTarget { static OPEN = 1; close() {} }
		dispatchEvent(new Event('offline'))`)
	guest.until("the status is in words", `(s => s.innerText === 'Offline' && s.offsetWidth > 20)(document.querySelector('.ql-status > span'))`)

	const notice = `document.querySelector('.ql-unsent p')?.innerText`
	guest.run(`lab.figure.toggle()`)
	guest.until("the press gets a response", notice+`?.startsWith('Offline.')`)
	guest.run(`const now = Date.now; Date.now = () => now() + 13000; window.WebSocket = Online; lab.room.resume()`)
	guest.until("the reason is the outage", notice+`?.includes('Not sent: you were offline')`)
	guest.must("the figure doesn't repeat it", `$('.notice').hidden || !$('.notice').innerText.includes('Not sent')`)
}

func TestAReadmittedStudentIsBackWithoutReloading(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ana := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone)
	teacher.asks(`sendOut(2)`)
	ana.until("she is removed", `lab.room.line.is === 'out'`)
	teacher.asks(`grant(2, {})`)
	ana.until("she is back", `lab.room.line.is === 'well' && document.querySelector('.ql-outside').hidden`)
}
