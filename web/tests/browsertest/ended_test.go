package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/server/assets"
	"quorumlab/server/servertest/cluster/clustertest"
)

func TestEndingARoomClosesItsPopovers(t *testing.T) {
	t.Parallel()
	const open = `[...document.querySelectorAll('[popover]'), ...$$('[role=dialog]')].filter(e => e.checkVisibility())`
	p := face(t, `{as: 'class'}`, desktop)
	p.run(`window.$$ = s => [...document.querySelector('.lab-host').shadowRoot.querySelectorAll(s)]`)
	p.showTab("People")
	for what, opens := range map[string]func(){
		"the End dialog":          func() { p.click(`press('End session')`) },
		"the permissions popover": func() { p.click(`document.querySelector('.ql-rights [popovertarget]')`) },
		"a sheet":                 func() { p.run(`room.figure.sheet('command', undefined)`) },
		"the keyboard help":       func() { p.run(`room.figure.help()`) },
	} {
		opens()
		p.until(what+" is open", open+`.length > 0`)
		p.run(`room.line = {is: 'ended'}; room.tell()`)
		p.until("the room has ended and all popovers are closed", `document.querySelector('.ql-outside').innerText.includes('The room has ended') && `+open+`.length === 0`)
		p.must("the End button is gone", `all('.ql-ends').length === 0`)
		p.run(`room.line = {is: 'well'}; room.tell()`)
		p.until("the End button is back", `all('.ql-ends').length > 0`)
	}
}

// endedRoom sets up a room in which Ana has crashed n2 and which its teacher has ended.
func endedRoom(t *testing.T, address, lesson string) (p pass, teacher, ana *tab) {
	t.Helper()
	there, wide := phone, desktop
	there.allow, wide.allow = "WebSocket", "WebSocket"
	p = openRoomAt(t, address, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{0}, "can": 3, "num": 1, "den": 10, "lesson": lesson})
	teacher = enterAt(t, address, p, wide)
	teacher.inRoom()
	ana = openAt(t, address+"/room/"+p.Code, there)
	ana.enters("Ana")
	teacher.asks(`until('leader')`)
	teacher.until("a leader is elected", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	ana.asks(`act('crash n2')`)
	teacher.asks(`act('crash n3')`)
	same(t, teacher, ana)
	teacher.asks(`end()`)
	return p, teacher, ana
}

// checkRunIsKept waits until the page shows Ana's record of the ended room, and replays the run.
func (p *tab) checkRunIsKept() {
	p.Helper()
	p.until("the room has ended", `document.querySelector('main h2')?.innerText === 'The room has ended'`)
	p.until("only her own action is listed", `[...document.querySelectorAll('.ql-did li')].map(l => l.innerText.split('\n').at(-1)).join() === 'crash n2'`)
	p.until("her action is marked in the run", `$('.action-pins > :has(.mine)')?.title.replace(/[\u2068\u2069]/g, '').includes('You crashed n2')`)
	end := get[float64](p, `lab.room.view.t`)
	p.click(`document.querySelector('.ql-did button')`)
	p.until("clicking the action seeks to it", `lab.room.view.frame.nodes.find(n => n.id === 'n2').flags?.includes('crashed')`)
	p.run(`window.played = []; everyFrame(() => lab.room.view.playing && played.push(lab.room.view.t))`)
	p.click(`button('Play')`)
	p.until("the run plays from the start", fmt.Sprintf(`played.some(t => t < %f / 2)`, end))
	p.until("the run stops where the room ended", fmt.Sprintf(`!lab.room.view.playing && lab.room.view.t === %f`, end))
}

func TestStudentsKeepTheLessonAndTheRunOfAnEndedRoom(t *testing.T) {
	t.Parallel()
	p, _, ana := endedRoom(t, site, "elections")
	ana.checkRunIsKept()
	ana.until("the page links to the lesson", `document.querySelector('.ql-outside a[href="/lessons/elections"]')?.innerText.startsWith('Lesson: ')`)
	fragment := get[string](ana, `lab.runFragment()`)
	ana.click(`[...document.querySelectorAll('button')].find(b => b.textContent === 'Copy link')`)
	ana.until("a notice about the link appears", `!$('.notice').hidden`)
	alone := open(t, "/play/raft/leader-crash"+fragment, desktop)
	alone.until("the link opens the same run", `fig()?.matches('.alive') && lab.figure.shown().frame.nodes.filter(n => n.flags?.includes('crashed')).length === 2`)

	// A late visitor sees the run too.
	late := open(t, "/room/"+p.Code, phone)
	late.until("the page shows that the room has ended, without asking for a name", `document.querySelector('main h2')?.innerText === 'The room has ended' && !document.querySelector('[data-name]')`)
	late.until("the run is shown", `!lab.inert && lab.room.view.frame.nodes.some(n => n.flags?.includes('crashed'))`)
	late.until("the page links to the lesson", `document.querySelector('.ql-outside a[href="/lessons/elections"]')`)
	late.must("no action is marked as the visitor's", `!document.querySelector('.ql-did li') && !$('.action-pins .mine')`)
}

func TestABrowserKeepsTheRunsOfTheLastFiveRoomsThatHaveEnded(t *testing.T) {
	t.Parallel()
	p, _, ana := endedRoom(t, site, "")
	ana.checkRunIsKept()
	ana.run(`for (let i = 1; i <= 6; i++) localStorage.setItem('ql-log-OLD' + i, i + ' {}')`)
	ana.do(chromedp.Reload())
	ana.checkRunIsKept()
	const kept = `Object.keys(localStorage).filter(k => k.startsWith('ql-log-')).map(k => k.slice(7)).sort().join(' ')`
	if got, want := get[string](ana, kept), strings.Join(slices.Sorted(slices.Values([]string{"OLD3", "OLD4", "OLD5", "OLD6", strings.ReplaceAll(p.Code, "-", "")})), " "); got != want {
		t.Errorf("the browser keeps the runs of %s: expected %s", got, want)
	}
}

func TestAStudentKeepsTheRunAfterTheServerLosesTheRoom(t *testing.T) {
	t.Parallel()
	now, err := assets.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	address, stop := host(t, clustertest.FreeAddress(t), t.TempDir(), now)
	_, _, ana := endedRoom(t, "http://"+address, "")
	ana.checkRunIsKept()
	stop()
	ana.checkRunIsKept()
	host(t, address, t.TempDir(), now)
	ana.do(chromedp.Reload())
	ana.checkRunIsKept()
}
