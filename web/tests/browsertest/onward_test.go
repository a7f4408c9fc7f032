package browsertest

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

func TestAClassGoesOnFromRaftToTwoPhaseCommitWithItsPhonesAndItsScreen(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster raft nodes=3 seed=5\n", "can": 1})
	teacher, ana, ben := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone), joinRoom(t, p.Code, "Ben", phone)
	screen := open(t, "/room/"+p.Code+"/screen", desktop)
	screen.inRoom()
	teacher.asks(`until('leader')`)
	teacher.until("there is a leader", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	all := []*tab{teacher, ana, ben, screen}
	was := same(t, all...)

	// The teacher opens a run of the next part, and presses Invite.
	teacher.do(chromedp.Navigate(site + "/play/twophase/first-vote"))
	teacher.until("the run is there", `fig()?.matches('.alive')`)
	teacher.until("the class's code is in sight", `document.querySelector('.ql-top > a[href="/room/`+p.Code+`"]')`)
	teacher.click(`document.querySelector('[data-opens=room]')`)
	teacher.until("he is asked for his class", `[...document.querySelectorAll('.ql-invite button')].some(b => b.textContent.includes('2 participants'))`)
	teacher.click(`document.querySelector('.ql-invite .main')`)
	teacher.until("the dialog has the link", inviteLink)
	teacher.click(`document.querySelector('dialog[open] [aria-label=Close]')`)
	teacher.inRoom()
	for _, p := range all {
		p.until("two-phase commit is there", `(location.search || lab?.room?.me === 0) && lab?.room?.view?.session.decl.name === 'twophase' && lab.room.line.is === 'well'`)
	}
	is := same(t, all...)
	if is.Hash == was.Hash || is.B != "main" {
		t.Errorf("they show %+v, and have shown %+v", is, was)
	}
	teacher.must("it is the same room", `location.search === '?room=`+p.Code+`' && lab.room.people.length === 3`)
	ana.must("she is who she was", `lab.room.people[lab.room.me - 1].name === 'Ana'`)

	teacher.asks(`act('crash n2')`)
	teacher.until("it is seen: a branch begins at what is shown", `option('n2').includes('crashed')`)
	teacher.asks(`branch()`)
	teacher.asks(`act('restart n2')`)
	if is := same(t, all...); is.B != "b2" {
		t.Errorf("expected another branch, got %+v", is)
	}

	// Who comes later comes there, and nobody has lost what was before.
	late := joinRoom(t, p.Code, "Late", phone)
	same(t, append(all, late)...)
	late.until("both parts are there to be saved", `(await lab.room.sessions()).map(t => /^cluster (\S+)/m.exec(t)[1]).join() === 'raft,twophase'`)
	teacher.pressOnPage("Runs in this room")
	teacher.click(`[...document.querySelectorAll('.ql-leaving .ql-seg button')].find(b => b.textContent.startsWith('1 '))`)
	for _, p := range append(all, late) {
		p.until("the first part is there again", `location.pathname.startsWith('/room/') && lab?.room?.view?.decl.name === 'raft'`)
	}
	if is := same(t, append(all, late)...); is != was {
		t.Errorf("turned back to the first part they show %+v, not %+v", is, was)
	}
}

// goOn lets a room go on as its teacher would at another device.
func goOn(t *testing.T, p pass, scenario string) {
	t.Helper()
	in := map[string]string{"room": p.Room, "code": p.Code, "who": p.Who, "secret": p.Secret}
	if same := openRoom(t, map[string]any{"scenario": scenario, "in": in}); same != p {
		t.Fatalf("expected the same pass, got %+v", same)
	}
}

func TestATeacherFindsHisRoomsAndNobodyElseDoes(t *testing.T) {
	t.Parallel()
	first, second := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1}), openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	goOn(t, first, "# Alice pays Bob. All goes well.\ncluster twophase nodes=3 seed=7\n")
	joinAsGuest(t, first.Code, "Ana")
	teacher := teach(t, first, desktop)
	teacher.run(`localStorage.setItem('ql-room-` + second.Code + `', JSON.stringify({...JSON.parse(localStorage.getItem('ql-room-` + first.Code + `')), code: ` + text(second.Code) + `, room: ` + text(second.Room) + `, who: ` + text(second.Who) + `, secret: ` + text(second.Secret) + `}))`)
	teacher.run(`localStorage.setItem('ql-room-GGGGGGG', JSON.stringify({code: 'GGGGGGG', room: ` + text(first.Room) + `, who: ` + text(first.Who) + `, secret: 'old'}))`)

	teacher.do(chromedp.Navigate(site + "/teach"))
	teacher.click(`document.querySelector('a[href="#rooms"]')`)
	rows := `[...document.querySelectorAll('.ql-rooms > li')]`
	teacher.until("his rooms are there", rows+`.length === 2`)
	teacher.must("it says what is run and who is there", rows+`.some(r => /Two-phase commit/.test(r.textContent) && /Alice pays Bob/.test(r.textContent) && /1 of 1 participant online/.test(r.textContent) && /kept until/.test(r.textContent))`)
	teacher.must("a pass that opens nothing is forgotten", `localStorage.getItem('ql-room-GGGGGGG') === null`)

	teacher.run(`const url = URL.createObjectURL; URL.createObjectURL = b => { b.arrayBuffer().then(all => window.saved = [...new Uint8Array(all)]); return url.call(URL, b) }`)
	teacher.click(rows + `.find(r => /Alice/.test(r.textContent)).querySelector('button')`)
	teacher.until("the lesson is saved", `window.saved`)
	if parts := unpacked(t, get[[]int](teacher, `saved`)); len(parts) != 2 || !strings.Contains(parts[0], "cluster raft ") || !strings.Contains(parts[1], "cluster twophase ") {
		t.Errorf("expected both parts of the lesson, got %q", parts)
	}

	one := rows + `.find(r => !/Alice/.test(r.textContent))`
	teacher.click(one + `.querySelector('.danger')`)
	teacher.click(one + `.querySelector('[popover] .danger')`)
	teacher.until("the room has ended", one+`.textContent.includes('ended')`)

	other := open(t, "/teach#rooms", phone)
	other.must("nobody else sees them", `document.querySelector('[data-rooms]').hidden`)
}

// unpacked are the texts that a ZIP file has.
func unpacked(t *testing.T, file []int) (texts []string) {
	t.Helper()
	var b []byte
	for _, v := range file {
		b = append(b, byte(v))
	}
	archive, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range archive.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(r) // which compares the checksum
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(text))
	}
	return texts
}

func TestWhereOpeningTakesAKeyItIsAskedForOnce(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", desktop)
	p.run(`const ask = fetch; window.fetch = (at, o) => at === '/rooms' && JSON.parse(o.body).key !== 'sesame'
		? Promise.resolve(Response.json({error: {code: 'key', say: 'You need the key.'}}, {status: 403})) : ask(at, o)`)
	p.click(`document.querySelector('[data-opens=room]')`)
	p.until("the key is asked for", `document.querySelector('.ql-invite input')`)
	p.run(`document.querySelector('.ql-invite input').value = 'sesame'`)
	p.click(`document.querySelector('.ql-invite .main')`)
	p.inRoom()
	p.must("it is remembered", `localStorage.getItem('ql-open-key') === 'sesame'`)
}

// taught are what a page shows to who has a room.
func taught() []state {
	has := func(path, shown string) func(p *tab) {
		return func(p *tab) {
			r := openRoom(p, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
			p.run(`localStorage.setItem('ql-room-` + r.Code + `', JSON.stringify({room: ` + text(r.Room) + `, code: ` + text(r.Code) + `, who: ` + text(r.Who) + `, secret: ` + text(r.Secret) + `}))`)
			if path != "" {
				p.do(chromedp.Navigate(site + path))
			} else {
				p.click(`document.querySelector('[data-opens=room]')`)
			}
			p.until("it is there", shown)
		}
	}
	return []state{
		{name: "a teacher with classes", path: "/teach", sizes: both, allow: deskDeleted, reach: reachDeskWithClasses},
		{name: "a new class", path: "/teach", sizes: both, over: true, reach: func(p *tab) { p.pressOnPage("New class") }},
		{name: "a teacher with a room", path: "/setup", sizes: both, reach: has("/teach#rooms", `document.querySelector('.ql-rooms li')`)},
		{name: "a class that can come along", path: "/play/mutex/contention", sizes: both, reach: has("", `document.querySelector('.ql-invite .main')`)},
	}
}
