package browsertest

import (
	"os/exec"
	"strconv"
	"strings"
	"testing"
)

// saves has a page keep the texts of all files that it gives the browser.
const saves = `window.saved = []; const url = URL.createObjectURL; URL.createObjectURL = b => { b.text().then(t => saved.push(t)); return url.call(URL, b) }`

func TestAnyMomentOfARoomsBranchIsSavedAsAScenarioAndHasALinkThatPlaysIt(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{100_000}, "can": 1})
	teacher := teach(t, p, desktop)
	teacher.asks(`act('crash n1')`)
	teacher.until("he sees it", `lab.room.view.frame.nodes.find(n => n.id === 'n1').flags?.includes('crashed')`)
	teacher.asks(`branch()`)
	teacher.asks(`until('leader')`)
	teacher.until("there is a leader", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	teacher.asks(`act('crash n2')`)
	same(t, teacher)
	teacher.click(`button('Step back')`)
	teacher.until("he sees the moment before", `!lab.room.following && !lab.room.view.frame.nodes.find(n => n.id === 'n2').flags?.includes('crashed')`)
	seen := teacher.shows()

	teacher.showTab("Results")
	teacher.run(saves)
	teacher.click(`[...document.querySelectorAll('.ql-leaving button')].find(b => b.textContent === 'Save run to here')`)
	teacher.until("it is saved", `saved.length === 1`)
	text := get[string](teacher, `saved[0]`)
	if !strings.Contains(text, "crash n1") || strings.Contains(text, "crash n2") {
		t.Errorf("expected what was done up to there, got\n%s", text)
	}
	run := exec.Command(program, "run", "-", "--hash")
	run.Stdin = strings.NewReader(text)
	if out, err := run.CombinedOutput(); err != nil || strings.TrimSpace(string(out)) != seen.Hash {
		t.Errorf("it gives %s (%v), and he saw %s:\n%s", out, err, seen.Hash, text)
	}

	teacher.run(`Object.defineProperty(navigator, 'clipboard', {value: {write: async ([item]) => { window.copied = await (await item.getType('text/plain')).text() }}}); lab.linkToMoment()`)
	teacher.until("there is a link", `window.copied`)
	_, path, _ := strings.Cut(get[string](teacher, `copied`), site)
	alone := open(t, path, desktop)
	alone.until("it plays that very moment, in no room", `!lab.room && fig()?.dataset.hash === `+strconv.Quote(seen.Hash)+``)
}

func TestTheTextOfARoomsRunCanBeReadInIt(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher := teach(t, p, desktop)
	teacher.asks(`act('crash n1')`)
	same(t, teacher)
	teacher.run(`lab.openScenario()`)
	teacher.until("it is there", `/crash n1/.test($('.ql-drawer textarea')?.value)`)
	teacher.asks(`act('restart n1')`)
	same(t, teacher)
	teacher.must("it stays", `/crash n1/.test($('.ql-drawer textarea').value)`)
}

func TestWhatWasDoneAfterTheMomentSeenIsNotInTheBranchThatBeginsThere(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{100_000}, "can": 1})
	teacher, ana := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone)
	teacher.asks(`act('crash n2')`)
	teacher.asks(`act('crash n1')`) // at the same moment: the room stands
	same(t, teacher, ana)
	teacher.click(`button('Step back')`)
	teacher.until("he sees n1 up again", `!lab.room.following && !lab.room.view.frame.nodes.find(n => n.id === 'n1').flags?.includes('crashed')`)

	teacher.asks(`challenge('leader n1', 'restart=1', 0)`)
	ana.until("there is something to try", `lab.room.challenges.length === 1`)
	ana.asks(`try(1)`)
	crashed := `lab.room.view?.frame.nodes.filter(n => n.flags?.includes('crashed')).map(n => n.id).join() === 'n2'`
	ana.until("an attempt begins with what he saw", `lab.room.trying?.c === 1 && `+crashed)
	ana.run(`lab.room.follow()`)

	teacher.click(`button('Branch here')`)
	for _, p := range []*tab{teacher, ana} {
		p.until("the other future begins with it, too", `lab.room.view?.session.branch === 'b1' && `+crashed)
	}
}
