package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/testkit"
)

func (p *tab) person() testkit.Person {
	return testkit.Person{Page: p.kit(), Click: p.click, Visit: func(path string) { p.do(chromedp.Navigate(site + path)) }, Follow: func(link, path string) {
		p.click(link)
		p.until("the link leads to "+path, `location.pathname === `+text(path))
	}}
}

func TestTwoPeopleCauseAnIncidentChangeASettingAndSeeTheSameAnswer(t *testing.T) {
	t.Parallel()
	for _, s := range testkit.Sessions {
		if !*every && s.Protocol != "kafka" {
			continue
		}
		t.Run(s.Protocol, func(t *testing.T) {
			s.Play(open(t, "/about", desktop).person(), open(t, "/about", phone).person())
		})
	}
}

func TestAScenarioPlaysInItsRoomAndGoesOnToAnotherModule(t *testing.T) {
	t.Parallel()
	const end = `lab.figure.player.teller.story?.end`
	host := figure(t, "/play/twophase/blocked", desktop)
	host.until("the story is known", end)
	host.run(`lab.figure.seek(` + end + `)`)
	host.until("the answer shows", `$('.end-card .answer h2')`)
	answer := `$('.end-card .answer h2')?.textContent + fig().dataset.hash`
	alone := get[string](host, answer)
	host.run(`lab.figure.show(0)`)
	host.invites()

	guest := open(t, get[string](host, `location.pathname + location.search`), phone)
	guest.inRoom()
	guest.until("the room has the story's pace", `lab.room.state.pace?.stops && lab.room.state.pace.to === `+end)
	guest.run(`lab.figure.seek(` + end + ` - 1); lab.figure.toggle()`)
	for _, p := range []*tab{host, guest} {
		p.until("playback stops at the answer that the page had alone", answer+` === `+text(alone))
	}

	guest.run(`lab.figure.show(0); await lab.figure.act('crash n1')`)
	host.until("the scenario waits for a decision that never comes", `$('.notice').innerText.includes('is waiting for “decided”')`)
	host.click(`button('Skip')`)
	guest.until("its own crash is skipped", `$('.notice').innerText.includes('The scenario skipped “crash n1”')`)

	host.do(chromedp.Navigate(site + "/play/kafka"))
	const bring = `document.querySelector('.ql-room-banner .main')`
	host.until("the host can bring everyone along", bring)
	host.click(bring)
	guest.until("the guest follows to Kafka without rejoining", `location.pathname === '/play/kafka' && lab?.room?.me === 2 && lab.room.view?.decl.name === 'kafka'`)
	guest.must("both runs can be saved", `lab.room.sessions().then(([a, b]) => a.includes('crash n1') && b.includes('cluster kafka'))`)
}
