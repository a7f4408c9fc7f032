package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// pressOnPage clicks the visible control outside the figure that has this name.
func (p *tab) pressOnPage(name string) {
	p.Helper()
	control := `[...document.querySelectorAll('button, summary')].find(b => b.checkVisibility() && named(b) === ` + text(name) + `)`
	p.until("the page has "+name, control)
	p.click(control)
}

const closeDrawer = `document.querySelector('.ql-drawer > header button')`

// showTab selects a tab of the Class drawer.
func (p *tab) showTab(name string) {
	p.Helper()
	p.click(`[...document.querySelectorAll('.ql-drawer [role=tab]')].find(t => t.textContent.startsWith(` + text(name) + `))`)
}

func TestTheClassDrawerReachesGuestsOnAnOrdinaryPage(t *testing.T) {
	t.Parallel()
	const (
		drawer = `document.querySelector('.ql-drawer')`
		extras = `[...document.querySelectorAll('.ql-page-hands > *, .ql-drawer, .ql-notices > *')].filter(e => e.checkVisibility()).map(e => e.ariaLabel).join()`
	)
	host := figure(t, "/play/raft?at=1s", desktop)
	host.invites()
	guest := open(t, get[string](host, `location.pathname + location.search`), phone)
	guest.inRoom()
	host.until("the host has only the Class button", extras+` === 'Class'`)
	guest.until("the guest has nothing extra", drawer+` && `+extras+` === ''`)

	host.pressOnPage("Class")
	host.must("the drawer covers neither the stage nor the incidents",
		`['.stage', '.incidents'].every(s => $(s).checkVisibility() && $(s).getBoundingClientRect().right <= `+drawer+`.getBoundingClientRect().left)`)
	host.showTab("People")
	host.pressOnPage("Only me")
	guest.pressOnPage("Raise hand")
	host.until("the host sees the hand", `document.querySelector('.ql-people').innerText.includes('hand raised')`)
	host.pressOnPage("Everyone")
	host.until("playback can be shared again", `document.querySelector('.ql-rights > .ql-tick').checkVisibility()`)
	host.click(`document.querySelector('.ql-rights > .ql-tick')`)
	guest.until("the guest is an equal again", `lab.room.may.act && lab.room.may.drive`)
	guest.pressOnPage("Raise hand")

	host.showTab("Plan")
	host.asks(`ask({text: 'Who leads?', options: ['n1', 'n2']})`)
	guest.until("the poll is in view", inViewport+`(document.querySelector('.ql-drawer .ql-opt'))`)
	guest.click(`document.querySelector('.ql-drawer .ql-opt')`)
	host.until("the answer arrives", `document.querySelector('.ql-class-bar').innerText.includes('1 of 1 answered')`)
	host.asks(`lift(1, {right: 'n2'})`)
	guest.until("the correct answer replaces the poll", inViewport+`(document.querySelector('.ql-lifted .ql-correct')) && !`+drawer+`.checkVisibility()`)

	host.asks(`own('n2', 2)`)
	guest.until("the guest has their node", `document.querySelector('.ql-me h2').checkVisibility() && document.querySelector('.ql-me h2').innerText === 'You control delivery to n2'`)
	host.asks(`challenge('leader n3', 'crash=2', 4)`)
	guest.until("the challenge is offered", `document.querySelector('.ql-tried').checkVisibility()`)
	guest.click(`document.querySelector('.ql-tried .main')`)
	guest.until("the attempt has the page", `document.querySelector('.ql-apart').checkVisibility() && !`+drawer+`.checkVisibility()`)

	host.run(drawer + `.focus()`)
	host.press(kb.Escape)
	host.until("Escape closes the drawer", `!`+drawer+`.checkVisibility() && document.activeElement.matches('.ql-drawer-button')`)
	host.asks(`end()`)
	guest.until("the guest can keep the ended room's run", `document.querySelector('.ql-over-room') && !`+drawer)
}

func TestAPauseDoesNotShowStudentsTheOutcome(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/twophase?at=2s", desktop)
	host.invites()
	host.asks(`grant('*', {})`)
	student := joinRoom(t, get[string](host, `lab.room.code`), "Ana", phone)
	host.asks(`act('crash n1')`)
	host.asks(`seek([1000000])`)
	student.until("the phone is paused before an outcome that it has computed", `lab.room.view.t === 1000000 && lab.room.view.story?.outcome && lab.room.mirror.stands < Infinity`)
	student.must("the run is not at its end", `!lab.figure.player.atEnd && !lab.room.view.card`)
}
