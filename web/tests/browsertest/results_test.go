package browsertest

import (
	"encoding/csv"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	client "quorumlab/server/rooms/guest"
	wireapi "quorumlab/server/rooms/wire"
)

// resultsHelpers find a cell by its row's name and its column, from 0 for the name, and read a row.
const resultsHelpers = `window.rowOf = name => [...document.querySelectorAll('tbody tr')].find(r => r.firstChild.textContent === name);
	window.cellOf = (name, i) => rowOf(name)?.children[i];
	window.textOf = name => [...rowOf(name)?.children ?? []].slice(1).map(c => c.textContent).join('|');
	window.panel = () => document.querySelector('.ql-results-panel')`

// A pagelessClass is a room whose teacher and students have no pages.
type pagelessClass struct {
	*testing.T
	pass
	teacher *client.Guest
}

func openClass(t *testing.T) pagelessClass {
	t.Helper()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{100_000}, "can": 1, "v": 5})
	g := client.Enter(t.Context(), client.Config{Servers: []string{site}, Pass: wireapi.Pass{Room: p.Room, Code: p.Code, Who: p.Who, Secret: p.Secret}, Protocol: all.Protocol})
	t.Cleanup(g.Leave)
	return pagelessClass{t, p, g}
}

func (c pagelessClass) log(by *client.Guest, e roomlog.Entry) {
	c.Helper()
	if out, err := by.Do(c.Context(), e); err != nil || out.Reason != "" {
		c.Fatalf("%s: %v %s", e.Is, err, out.Say)
	}
}

// waitFor waits until a guest has the log up to where holds is true.
func (c pagelessClass) waitFor(g *client.Guest, holds func(*roomlog.Room) bool) {
	c.Helper()
	if err := g.Wait(c.Context(), holds); err != nil {
		c.Fatal(err)
	}
}

// playRound finishes the round at the only table. The reckless player takes each unsafe option, and everyone else the first safe one.
func (c pagelessClass) playRound(players []*client.Guest, reckless *client.Guest) client.Place {
	c.Helper()
	for {
		var n int
		for _, g := range players {
			n = max(n, len(g.Log()))
		}
		for _, g := range players {
			c.waitFor(g, func(r *roomlog.Room) bool { return r.Len() >= n && r.Tables().N > 0 })
			place, err := g.Place(c.Context(), client.Place{})
			if err != nil {
				c.Fatal(err)
			}
			turn := place.Game.Turn()
			if turn == nil {
				return place
			}
			if turn.Seat == place.Seat {
				pick := slices.IndexFunc(turn.Offers, func(o *engine.Offer) bool { return (o.Did != "") == (g == reckless) })
				c.log(g, place.Choice(turn.Offers[max(pick, 0)].Option))
				break
			}
		}
	}
}

func (p *tab) openResults(teacher pass) {
	p.Helper()
	stored, _ := json.Marshal(map[string]string{"room": teacher.Room, "code": teacher.Code, "who": teacher.Who, "secret": teacher.Secret})
	p.run(`localStorage.setItem('ql-room-` + teacher.Code + `', ` + text(string(stored)) + `)`)
	p.do(chromedp.Navigate(site + "/room/" + teacher.Code + "/results"))
	p.run(resultsHelpers)
}

// resultsStates are for the accessibility test.
func resultsStates() []state {
	return []state{{name: "a room's results", path: "/room/KHD472M/results", sizes: both, over: true, reach: func(p *tab) {
		p.until("a visitor is refused", `document.querySelector('main').textContent.includes("Only this room's teacher")`)
		c := openClass(p.TB.(*testing.T))
		ana := joinAsGuest(c.T, c.Code, "Ana")
		c.log(c.teacher, roomlog.Entry{Is: "ask", Text: "Who leads?", Options: []string{"n1", "n2"}, Named: true})
		c.waitFor(ana, func(r *roomlog.Room) bool { return len(r.Questions()) == 1 })
		ana.Vote(1, "n2")
		p.openResults(c.pass)
		p.until("the answer is there", `textOf('Ana') === 'n2'`)
		c.log(c.teacher, roomlog.Entry{Is: "close", Q: 1, Right: "n1"})
		p.click(`cellOf('Ana', 1)`)
		p.until("it is marked", `panel().querySelector('[data-verdict=wrong]') && panel().querySelector('a')`)
	}}}
}

func TestResultsShowPollsCheckedChallengesAndRoundsLive(t *testing.T) {
	t.Parallel()
	c := openClass(t)
	ana, ben := joinAsGuest(t, c.Code, "Ana"), joinAsGuest(t, c.Code, "Ben")
	p := open(t, "/healthz", desktop)
	p.openResults(c.pass)

	c.log(c.teacher, roomlog.Entry{Is: "ask", Text: "Who leads?", Options: []string{"n1", "n2"}, Named: true})
	c.log(c.teacher, roomlog.Entry{Is: "ask", Text: "Lost?", Options: []string{"Totally", "No"}})
	c.log(c.teacher, roomlog.Entry{Is: "challenge", At: &sim.Position{At: 100_000, Place: roomlog.All}, Goal: "crashed n1", Allow: "crash=1"})
	for g, node := range map[*client.Guest]string{ana: "n1", ben: "n2"} {
		c.waitFor(g, func(r *roomlog.Room) bool { return len(r.Challenges()) == 1 })
		if g == ana {
			g.Vote(2, "Totally")
		}
		g.Vote(1, node)
		g.Try(1, []string{"at 110ms crash " + node}, true)
	}
	p.until("only the true claim counts", `textOf('Ana') === 'n1|poll is open|Correct: Solved try 1' && textOf('Ben') === 'n2|poll is open|Incorrect: Not solved 1 try'`)

	p.click(`cellOf('Ben', 1)`)
	c.log(c.teacher, roomlog.Entry{Is: "close", Q: 1, Right: "n1"})
	c.log(c.teacher, roomlog.Entry{Is: "close", Q: 2})
	p.until("the open panel follows, and keeps the focus", `panel().textContent.includes('The correct answer is “n1”') && panel().contains(document.activeElement)`)
	p.until("the headline has its link", `document.querySelector('.ql-results-bar a[href*="#"]')?.parentNode.textContent.includes('1 student chose “n2”')`)
	p.press(kb.Escape, kb.ArrowUp, kb.ArrowRight, kb.ArrowRight, kb.Enter)
	p.until("the keyboard opens Ana's attempt", `panel().querySelector('h2').textContent === 'Ana: Solved' && panel().querySelector('a')`)
	replay := get[string](p, `panel().querySelector('a').href`)

	// Ana breaks atomicity, and then rewinds and plays safely. New tables replace those, but not their results.
	players := []*client.Guest{ana, ben}
	c.log(c.teacher, roomlog.Entry{Is: "tables", Do: "twophase", Limit: 4})
	place, err := ana.Place(t.Context(), client.Place{})
	if err != nil {
		t.Fatal(err)
	}
	c.log(ana, place.Round(1, 0, 0))
	c.log(ana, c.playRound(players, ana).Round(1, 0, 0))
	c.playRound(players, nil)
	joinAsGuest(t, c.Code, "007")
	c.log(c.teacher, roomlog.Entry{Is: "tables", Do: "twophase", Limit: 4, Of: place.Of})
	joinAsGuest(t, c.Code, "Troll")
	c.waitFor(c.teacher, func(r *roomlog.Room) bool { return len(r.Participants()) == 5 })
	c.log(c.teacher, roomlog.Entry{Is: "grant", To: roomlog.Participants{5}})
	c.log(c.teacher, roomlog.Entry{Is: "end"}) // which also shows that the page has left the teacher's seat alone

	p.run(`localStorage.setItem('ql-hide-names', '1')`)
	p.openResults(c.pass)
	p.until("the ended room is replayed", `document.querySelectorAll('td[data-verdict=wrong]').length === 3 && !document.querySelector('[data-verdict=unknown]')`)
	p.click(`[...document.querySelectorAll('td')].find(c => c.textContent.endsWith('harm'))`)
	p.until("the round has a replay", `panel().querySelector('a') && /^Student \d: Caused harm$/.test(panel().querySelector('h2').textContent)`)
	p.must("no name shows", `!/\b(Ana|Ben|007)\b/.test(document.title + document.querySelector('main').innerHTML.replace(/href="[^"]*"/g, '').replace(/<\/?\w+/g, ' '))`)

	p.click(`document.querySelector('[role=switch]')`)
	p.must("a latecomer was absent", `textOf('007').startsWith('absent|absent|')`)
	p.run(`URL.createObjectURL = blob => (window.saved = blob, 'javascript:'); HTMLAnchorElement.prototype.click = () => {}`)
	p.click(`document.querySelector('.ql-results-bar button')`)
	rows, err := csv.NewReader(strings.NewReader(get[string](p, `saved.text()`))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range rows[1:] {
		got = append(got, strings.Join(slices.Delete(row, 7, 8), "|")) // without the choices, which the protocol words
	}
	if want := []string{"'007|||||||", "Ana|n1|1|Answered|1|1|n2|Caused harm", "Ben|n2|0||0|1|n3|Safe"}; !slices.Equal(got, want) {
		t.Errorf("the CSV file has the rows\n%q, want\n%q", got, want)
	}

	p.click(`cellOf('Ben', 0)`)
	p.click(`panel().querySelector('.ql-confirm button')`)
	p.click(`panel().querySelector('.danger')`)
	p.until("Ben is deleted, and the grid has the focus", `!rowOf('Ben') && panel().hidden && document.activeElement === cellOf('Ana', 0)`)

	p.must("a removed student has no row", `!rowOf('Troll') && document.querySelector('.ql-removed').innerText.startsWith('1 removed student')`)
	p.click(`document.querySelector('.ql-removed button')`)
	p.click(`document.querySelector('.ql-removed .danger')`)
	p.until("their data can be deleted too", `document.querySelector('.ql-removed').hidden`)

	p.do(chromedp.Navigate(replay))
	p.alive()
	p.must("the replay has the attempt, at its start", `lab.figure.player.session.text.includes('crash n1') && Math.round(lab.figure.player.t) === 100000`)
}
