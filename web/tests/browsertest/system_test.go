package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/play/link"
	"quorumlab/protocols/scenario"
)

const checkout = "system/checkout-acks-1"

// checkoutText returns the scenario of the checkout.
func checkoutText(t *testing.T) string {
	t.Helper()
	var library protocols.Library
	if err := library.AddProtocol(scenario.System); err != nil {
		t.Fatal(err)
	}
	source, _ := library.Text(checkout)
	return source
}

func TestASystemPlaysFromALinkAndInAnElement(t *testing.T) {
	t.Parallel()
	source := checkoutText(t)
	script, err := scenario.Parse(source, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	end := result.Main().Recording().Head()
	l := link.Link{Build: strings.Repeat("0", link.BuildDigits), Branch: scenario.Main, Event: end.Count(), Time: end.Now(), Hash: end.Hash(), Text: source}
	fragment, err := l.Fragment()
	if err != nil {
		t.Fatal(err)
	}
	p := figure(t, "/play/mutex/contention"+fragment, desktop)
	p.until("the link opens the native run", `fig().dataset.hash === `+text(fmt.Sprintf("%016x", end.Hash())))
	p.must("machines have names", `/log\.n1/.test(fig().textContent) && !/\^\d/.test(fig().textContent)`)

	p.run(`const embedded = document.createElement('quorum-lab');
		history.replaceState(null, '', location.pathname);
		embedded.setAttribute('scenario', ` + text(checkout) + `);
		embedded.setAttribute('at', '9s');
		lab.replaceWith(embedded)`)
	p.until("the element shows the crashed broker", `/log\.n1[^.]*crashed/.test(fig()?.textContent)`)
}

func TestARoomRunsASystem(t *testing.T) {
	t.Parallel()
	declarations, _, _ := strings.Cut(checkoutText(t), "\nat ")
	room := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": declarations, "can": 1})
	teacher, ana := teach(t, room, desktop), joinRoom(t, room.Code, "Ana", phone)
	before := same(t, teacher, ana)
	teacher.asks(`act('crash log.n2')`)
	ana.until("the crash has arrived", `lab.room.deeds.some(d => /crash log\.n2/.test(JSON.stringify(d)))`)
	if after := same(t, teacher, ana); after.Hash == before.Hash {
		t.Errorf("the run is unchanged: %+v", after)
	}
}

func TestWithReducedMotionABusySystemKeepsItsSpeed(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/system/rate-limit", sight{width: 1440, height: 900, theme: "light", calm: true})
	p.until("the story has arrived", `lab.figure.player.teller.story?.end > 0`)
	p.must("no chapter's title is cut off", `[...fig().querySelectorAll('.chapters li span')].every(s => s.scrollWidth <= s.clientWidth && s.scrollHeight <= s.clientHeight)`)
	p.run(`lab.figure.seek(3e6); lab.figure.speed(2); lab.figure.toggle()`)
	p.until("playback passes thousands of events in a few jumps", `lab.figure.player.t >= 5e6 && !lab.figure.player.stepped`)
}

func TestALessonFigureDrawsAListedChartWithoutTheSpaceTimeDiagram(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", desktop)
	p.run(`const embedded = document.createElement('quorum-lab');
		for (const [name, value] of Object.entries({scenario: 'system/rate-limit', controls: 'lesson', view: 'cluster availability', at: '8s'})) embedded.setAttribute(name, value);
		lab.replaceWith(embedded)`)
	p.until("it draws availability, and not latency", `fig()?.querySelectorAll('.curves figure').length === 1 && $('.curves figure').checkVisibility() && /confirmed/.test($('.curves svg').textContent)`)
}
