package browsertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/chromium"
)

const election = "cluster raft nodes=3 seed=5\nrun until=leader\n"

// A pass opens a room.
type pass struct{ Room, Code, Who, Secret string }

// openRoom opens a room as somebody would who has no browser.
func openRoom(t testing.TB, body map[string]any) pass {
	t.Helper()
	return openRoomAt(t, site, body)
}

func openRoomAt(t testing.TB, site string, body map[string]any) pass {
	t.Helper()
	b, err := json.Marshal(body)
	if err != nil {
		t.Fatal(err)
	}
	ask, err := http.NewRequest("POST", site+"/rooms", bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	ask.Header.Set("X-Forwarded-For", newClientAddress())
	r, err := http.DefaultClient.Do(ask)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	var p pass
	if err := json.NewDecoder(r.Body).Decode(&p); err != nil || p.Code == "" {
		t.Fatalf("opening a room was answered with %s (%v)", r.Status, err)
	}
	return p
}

// teach opens a room's page as its teacher.
func teach(t testing.TB, p pass, s sight) *tab {
	t.Helper()
	tab := enterAt(t, site, p, s)
	tab.inRoom()
	return tab
}

// enterAt opens the room's page with a pass.
func enterAt(t testing.TB, site string, p pass, s sight) *tab {
	t.Helper()
	tab := openAt(t, site+"/healthz", s) // the site's smallest page
	b, _ := json.Marshal(map[string]string{"room": p.Room, "code": p.Code, "who": p.Who, "secret": p.Secret})
	tab.run(fmt.Sprintf(`localStorage.setItem('ql-room-%s', %s)`, p.Code, text(string(b))))
	tab.do(chromedp.Navigate(site + "/room/" + p.Code))
	return tab
}

// joinRoom comes through the door.
func joinRoom(t testing.TB, code, name string, s sight) *tab {
	t.Helper()
	tab := open(t, "/room/"+code, s)
	tab.enters(name)
	return tab
}

// joinByWire comes through the door with a phone whose connection can be cut, or go silent.
func joinByWire(t testing.TB, code, name string) (*tab, *wire) {
	t.Helper()
	w, there := newWire(t), phone
	there.allow = "WebSocket"
	tab := openAt(t, w.address+"/room/"+code, there)
	tab.enters(name)
	return tab, w
}

// asked waits until the door asks for a name.
func (p *tab) asked() {
	p.Helper()
	p.until("the door asks for a name", `document.querySelector('form[data-join]:has([data-name]) button:enabled')`)
}

// enters says a name at the door.
func (p *tab) enters(name string) {
	p.Helper()
	p.givesName(name)
	p.inRoom()
}

// givesName fills in and submits the join form.
func (p *tab) givesName(name string) {
	p.Helper()
	p.asked()
	p.run(`document.querySelector('[data-name]').value = ` + text(name))
	p.click(`document.querySelector('form[data-join] button')`)
}

// inRoom waits until a page shows its room.
func (p *tab) inRoom() {
	p.Helper()
	p.until("the page is in the room", `lab?.room?.line.is === 'well' && !lab.inert && fig()?.matches('.alive')`)
}

// asks has the room's own interface do something, and waits until the log has it.
func (p *tab) asks(what string) {
	p.Helper()
	if why := get[string](p, `lab.room.`+what+`.then(why => why ?? '')`); why != "" {
		p.Fatalf("%s was refused: %s", what, why)
	}
}

// A seen is what a screen shows.
type seen struct {
	B    string
	K    int
	T    float64
	Hash string
}

func (p *tab) shows() seen {
	p.Helper()
	return get[seen](p, `(v => v ? {b: v.session.branch, k: v.k, t: v.t, hash: drawn() ? v.frame.hash : ''} : {})(lab.room.view)`)
}

// same waits until all show the same moment at rest, and gives it.
func same(t testing.TB, all ...*tab) seen {
	t.Helper()
	for began := time.Now(); ; time.Sleep(20 * time.Millisecond) {
		var now []seen
		for _, p := range all {
			p.until("the screen stands", `!lab.room.clock.playing && lab.room.sent.length === 0 && lab.room.line.is !== 'catching'`)
			now = append(now, p.shows())
		}
		if now[0].Hash != "" && len(slices.Compact(slices.Clone(now))) == 1 {
			return now[0]
		}
		if time.Since(began) > patience {
			t.Fatalf("waited in vain until all screens show the same: %+v", now)
		}
	}
}

func TestThreeScreensOfARoomShowTheSameRun(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ana, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", desktop), joinRoom(t, p.Code, "Ben", phone)
	same(t, teacher, ana, ben)

	teacher.asks(`speed(1, 10)`)
	teacher.asks(`play()`)
	ana.until("the run goes on", `lab.room.clock.playing && lab.room.view.t > 0`)
	teacher.asks(`act('crash n1')`)
	teacher.until("time has passed", `lab.room.deeds.length === 1`)
	teacher.asks(`pause()`)
	at := same(t, teacher, ana, ben)
	if at.K == 0 || at.Hash == "" {
		t.Errorf("nothing has happened: %+v", at)
	}

	// Who comes later sees the same.
	late := joinRoom(t, p.Code, "Late", phone)
	if now := same(t, teacher, ana, ben, late); now != at {
		t.Errorf("a late joiner changed %+v to %+v", at, now)
	}
	if no := get[string](ana, `lab.room.act('crash n2').then(why => why ?? '')`); !strings.Contains(no, "teacher") {
		t.Errorf("who may only watch has crashed a node: %q", no)
	}
}

func TestWhoWasCutOffIsInStepAgainAndWhatHeDidMeanwhileCounts(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher := teach(t, p, desktop)
	ana, w := joinByWire(t, p.Code, "Ana")
	same(t, teacher, ana)

	w.cut(true)
	ana.until("the page says that it is cut off", `lab.room.line.is === 'lost'`)
	ana.run(`window.done = null; lab.room.act('crash n2').then(why => window.done = why ?? 'done')`)
	ana.until("the act waits", `lab.room.sent[0]?.is === 'waits'`)
	teacher.asks(`act('crash n1')`)
	w.cut(false)
	ana.until("the act is done after all", `window.done === 'done'`)
	same(t, teacher, ana)
	teacher.must("both have crashed once", `lab.room.deeds.map(d => d.line).join() === 'crash n1,crash n2'`)

	// What the room has moved away from is not done.
	w.cut(true)
	ana.until("the page says that it is cut off", `lab.room.line.is === 'lost'`)
	ana.run(`window.done = null; lab.room.act('restart n2').then(why => window.done = why ?? 'done')`)
	teacher.asks(`branch()`)
	w.cut(false)
	ana.until("the act is not sent", `/the room changed/.test(window.done ?? '')`)
	same(t, teacher, ana)
}

func TestEverybodyFollowsWhereTheTeacherTurns(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ana := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone)
	teacher.asks(`until('leader')`)
	teacher.until("there is a leader", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	led := same(t, teacher, ana)
	teacher.asks(`act('crash ' + lab.room.view.frame.nodes.find(n => n.status === 'leader').id)`)
	same(t, teacher, ana)

	// The teacher looks back, with the player's own controls; all see what he sees.
	twoBack := get[int](teacher, `(({run, k}) => run.previous(run.previous(k, 0), 0))(lab.room.view)`)
	teacher.click(`button('Step back')`)
	teacher.click(`button('Step back')`)
	teacher.until("the teacher looks back", fmt.Sprintf(`!lab.room.following && shown() === %d`, twoBack))
	back := teacher.shows()
	ana.until("the others look there, too", fmt.Sprintf(`lab.room.view.k === %d`, back.K))
	if back.K >= led.K {
		t.Errorf("looking back has led from event %d to %d", led.K, back.K)
	}

	// Another future begins there, and the room is in it.
	teacher.click(`button('Branch here')`)
	ana.until("the room is in another branch", `lab.room.clock.branch === 1 && lab.room.view.session.branch === 'b1'`)
	if now := same(t, teacher, ana); now.K != back.K {
		t.Errorf("the branch begins at event %d, and the teacher looked at %d", now.K, back.K)
	}
	now, link := teacher.shows(), get[string](teacher, `lab.runFragment()`)
	alone := open(t, "/play/raft/leader-crash#"+strings.TrimPrefix(link, "#"), desktop)
	alone.until("a link leads to the same moment of that future", fmt.Sprintf(`fig()?.dataset.hash === %s`, text(now.Hash)))
	alone.must("the page finds nothing wrong with the link", `!fig().textContent.includes('This link was modified')`)
	teacher.asks(`show(0)`)
	if now := same(t, teacher, ana); now.B != "main" || now.K <= led.K {
		t.Errorf("the first branch stands at %+v", now)
	}
}

// What needs a secure context is missing under http and a name: random UUIDs, digests, the clipboard.
func TestARoomWorksWhereBrowsersSeeNoSecureContext(t *testing.T) {
	t.Parallel()
	browser, end, err := chromium.Start(t.TempDir(), chromedp.Flag("host-resolver-rules", "MAP classroom.test 127.0.0.1"))
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	at := strings.Replace(site, "127.0.0.1", "classroom.test", 1)
	desk, there := desktop, phone
	desk.allow = "Cross-Origin-Opener-Policy" // which counts on secure origins only
	there.allow = desk.allow
	teacher := openIn(t, browser, at+"/play/raft/leader-crash", desk)
	teacher.alive()
	teacher.must("this is no secure context", `!isSecureContext && !crypto.randomUUID && !crypto.subtle && !navigator.clipboard`)
	teacher.click(`document.querySelector('[data-opens=room]')`)
	teacher.inRoom()
	teacher.until("the dialog has the link", inviteLink)
	link := get[string](teacher, inviteLink+`.value`)
	teacher.click(`document.querySelector('.ql-invite .main')`)
	teacher.until("its link is copied", `document.querySelector('.ql-invite .main').textContent === 'Copied'`)
	if !strings.HasPrefix(link, at+"/play/raft/leader-crash?room=") {
		t.Fatalf("the room's link is %q, and the page's address begins with %s", link, at)
	}
	ana := openIn(t, browser, link, there)
	ana.inRoom()
	ana.asks(`act('crash n1')`)
	ana.until("what was done is seen", `lab.room.view.frame.nodes.some(n => n.flags?.includes('crashed'))`)
}

func TestAScreenThatStillDiffersHasAReportThatIsJudgedNatively(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher, ana, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone), joinRoom(t, p.Code, "Ben", phone)
	same(t, teacher, ana, ben)
	ben.run(`const send = WebSocket.prototype.send, parse = JSON.parse;
		WebSocket.prototype.send = function (text) {
			return send.call(this, text.includes('"m":"hash"') ? text.replace(/"x":"\w+"/, '"x":"0123456789abcdef"') : text);
		};
		JSON.parse = text => parse(String(text).includes('"m":"differ"') ? text.replace(/"others":"\w+"/, '"others":"00000000deadbeef"') : text)`)
	teacher.asks(`until('leader')`)
	teacher.until("there is a leader", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	ben.until("his screen still differs", `lab.room.agreement.is === 'apart'`)
	teacher.showTab("People")
	teacher.until("the teacher's list says so", `[...document.querySelectorAll('.ql-people li')].find(l => l.innerText.includes('Ben'))?.querySelector('small.fault')`)
	ben.until("a report is offered", `[...document.querySelectorAll('.ql-outside button')].some(b => b.textContent === 'Save report')`)
	at := same(t, teacher, ana, ben)
	report := get[string](ben, `lab.room.report()`)
	if !strings.Contains(report, "deadbeef on other devices") || !strings.Contains(report, at.Hash) {
		t.Errorf("the report lacks what was compared, %s:\n%s", at.Hash, report)
	}
	_, link, _ := strings.Cut(report, "quorumlab run '")
	link, _, _ = strings.Cut(link, "'")
	if out, err := exec.Command(program, "run", link, "--hash").CombinedOutput(); err != nil || strings.TrimSpace(string(out)) != at.Hash {
		t.Errorf("natively it is %s (%v): expected %s\n%s", out, err, at.Hash, report)
	}
	run := exec.Command(program, "run", "-")
	run.Stdin = strings.NewReader(report)
	if out, err := run.CombinedOutput(); err != nil {
		t.Errorf("the report is no scenario: %v\n%s", err, out)
	}
}

func TestASecondTabTakesTheFirstOnesPlaceUntilThatWantsItBack(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	ana := joinRoom(t, p.Code, "Ana", desktop)
	second := ana.beside("/room/"+p.Code, desktop)
	second.inRoom()
	ana.until("the first says where the room is", `lab.room.line.is === 'elsewhere'`)
	ana.run(`lab.room.resume()`)
	ana.inRoom()
	second.until("the second says so, too", `lab.room.line.is === 'elsewhere'`)
	ana.must("it is one person", `lab.room.people.length === 2 && lab.room.me === 2`)
}
