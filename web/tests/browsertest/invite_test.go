package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	inviteButton = `document.querySelector('[data-opens=room]')`
	inviteLink   = `document.querySelector('.ql-invite input[readonly]')`
	avatarNames  = `[...document.querySelectorAll('.ql-avatars [aria-label]:not([hidden])')].map(a => a.getAttribute('aria-label')).join('; ')`
)

// invites presses Invite, closes the dialog, and returns its link.
func (p *tab) invites() string {
	p.Helper()
	p.click(inviteButton)
	p.until("the dialog has the link", inviteLink)
	link := get[string](p, inviteLink+`.value`)
	p.press(kb.Escape)
	p.inRoom()
	return link
}

// opensClass opens a room on the page's run as the command line would, without a page and with guests who watch, and goes there.
func (p *tab) opensClass() {
	p.Helper()
	p.run(`const ask = fetch; window.fetch = (at, o) => ask(at, at === '/rooms' ? {...o, body: JSON.stringify({...JSON.parse(o.body), page: '', can: 1})} : o)`)
	p.click(inviteButton)
	p.until("the browser follows the room to its own page", `location.pathname.startsWith('/room/')`)
	p.inRoom()
}

func TestAGuestJoinsTheHostsPageAndFollowsToTheNext(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/raft?at=1s", desktop)
	host.run(`window.stayed = true`)
	host.invites()
	host.must("the page was not left, and its URL names the room", `window.stayed && location.search === '?room=' + lab.room.code`)

	guest := open(t, get[string](host, `location.pathname + location.search`), phone)
	guest.inRoom()
	host.until("the host sees both avatars", avatarNames+` === 'Host (you): rename or leave; Guest 2'`)
	guest.until("so does the guest", avatarNames+` === 'Guest 2 (you): rename or leave; Host'`)
	guest.must("the guest acts and drives, and doesn't teach", `(may => may.act && may.drive && !may.teach)(lab.room.may)`)
	guest.asks(`act('crash n1')`)
	host.until("the crash reaches the host", `lab.room.view.frame.nodes[0].flags?.includes('crashed')`)

	guest.click(`document.querySelector('.ql-avatars button')`)
	guest.run(`document.querySelector('.ql-row-dialog input').value = 'Ben'`)
	guest.click(`document.querySelector('.ql-row-dialog form button')`)
	host.until("the guest has a new name", avatarNames+`.endsWith('; Ben')`)

	host.do(chromedp.Navigate(site + "/play/raft/leader-crash"))
	const bring = `document.querySelector('.ql-room-banner .main')`
	host.until("the host can bring everyone along", bring)
	host.click(bring)
	guest.until("the guest follows without rejoining", `location.pathname === '/play/raft/leader-crash' && lab?.room?.me === 2`)

	guest.inRoom()
	guest.do(chromedp.Navigate(site + "/play/raft"))
	guest.until("a guest who wanders off is led back", `document.querySelector('.ql-room-banner a')?.pathname === '/play/raft/leader-crash'`)
}

func TestAWrongCodeLeavesTheOrdinaryPage(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention?room=wrong", sight{width: 1366, height: 768, theme: "light", allow: "404"})
	p.must("it says why", `document.querySelector('.ql-room-banner').innerText.includes('No room has this code') && !lab.room && !location.search`)
}

func TestASecondTabOfTheHostsBrowserBecomesAGuest(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/mutex/contention", desktop)
	host.invites()
	host.until("the host's tab holds its seat", `navigator.locks.query().then(({held}) => held.length === 1)`)
	second := host.beside(get[string](host, `location.pathname + location.search`), desktop)
	second.inRoom()
	for i, p := range []*tab{host, second} {
		p.do(chromedp.Reload())
		p.inRoom()
		if me := get[int](p, `lab.room.me`); me != i+1 {
			t.Errorf("after a reload, tab %d is participant %d", i+1, me)
		}
	}
}
