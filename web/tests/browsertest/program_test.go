package browsertest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/play/link"
	"quorumlab/protocols/scenario"
	programs "quorumlab/protocols/script"
)

// exampleProgram returns one of the test programs, below some lines that look like those of a scenario.
func exampleProgram(t *testing.T, name string) string {
	t.Helper()
	source, err := os.ReadFile("../../../protocols/script/testdata/programs/" + name + ".py")
	if os.IsNotExist(err) {
		source, err = os.ReadFile("../../../protocols/script/examples/" + name + ".py")
	}
	if err != nil {
		t.Fatal(err)
	}
	return strings.Replace(string(source), "\nclass ", "\ncluster = '''\n----\nuntil done\n'''\nclass ", 1)
}

// linkToEnd runs a text natively, and returns a link to its last event and the run's hash.
func linkToEnd(t *testing.T, source string) (path, hash string) {
	t.Helper()
	s, err := scenario.Parse(source, programs.Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(s)
	if err != nil {
		t.Fatal(err)
	}
	end := result.Main().Recording().Head()
	l := link.Link{Build: strings.Repeat("0", link.BuildDigits), Branch: scenario.Main, Event: end.Count(), Hash: end.Hash(), Text: source}
	fragment, err := l.Fragment()
	if err != nil {
		t.Fatal(err)
	}
	return "/play/mutex/contention" + fragment, fmt.Sprintf("%016x", end.Hash())
}

func TestAProgramFromALinkPlaysAndItsBugIsFound(t *testing.T) {
	t.Parallel()
	source := exampleProgram(t, "twophase")
	path, hash := linkToEnd(t, source)
	p := figure(t, path, desktop)
	p.until("the link opens the native run", `fig().dataset.hash === `+text(hash))
	p.must("the notes on the page's own protocol are hidden", `![...lab.querySelectorAll('[slot=note]')].some(e => e.checkVisibility())`)
	p.run(`lab.figure.seek(0)`)
	p.finding("bug-forgets")
	p.click(`press('Find a bad run')`)
	p.until("the search finds the bug", `/violates/.test(told()) && finds().querySelector('.lost')`)
	program, _ := scenario.CutProgram(source)
	p.must("the counterexample has the unchanged program", `lab.figure.player.session.text.startsWith(`+text(program+"====\n")+`)`)
}

func TestARunawayProgramInALinkEndsWithAnErrorOnItsLine(t *testing.T) {
	t.Parallel()
	path, _ := linkToEnd(t, "class Node:\n    count = 1\n    def start(self):\n        while True: pass\n")
	p := figure(t, path, desktop)
	p.until("the error has its line", `/Error on line 4: .*budget/.test(fig().innerText)`)
	p.must("the simulator is not blamed", `!/engine (is|panicked)/.test(fig().innerText)`)

	// Drop the next request, as if it never returned, and make the watchdog's seconds pass quickly.
	p.run(`const { postMessage } = Worker.prototype, every = setInterval;
		Worker.prototype.postMessage = () => undefined;
		window.setInterval = (f, ms) => every(f, ms === 1000 ? 1 : ms);
		await lab.figure.opener.rerun(lab.figure.player.session.text);
		Worker.prototype.postMessage = postMessage;
		window.setInterval = every`)
	p.until("the watchdog has ended the worker", `/the program took too long/.test($('.notice').innerText)`)
	p.click(`[...$('.notice').querySelectorAll('button')].find(b => b.textContent === 'Start over')`)
	p.until("a new worker runs the program", `/Error on line 4/.test(fig().innerText) && !/too long/.test($('.notice').innerText)`)
}

func TestAnEmbeddedProgramMayBeIndented(t *testing.T) {
	t.Parallel()
	source := exampleProgram(t, "saga")
	_, hash := linkToEnd(t, strings.Replace(source, "seed=1", "seed=7", 1))
	p := figure(t, "/play/mutex/contention", desktop)
	p.run(`const embedded = document.createElement('quorum-lab'), pre = document.createElement('pre');
		pre.slot = 'text';
		pre.textContent = ` + text(source) + `.replace(/^/gm, '    ');
		embedded.setAttribute('seed', '7');
		embedded.setAttribute('at', '1m');
		embedded.append(pre);
		lab.replaceWith(embedded)`)
	p.until("it is the native run with that seed", `fig()?.dataset.hash === `+text(hash))
}

func TestARoomRunsAProgram(t *testing.T) {
	t.Parallel()
	room := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": exampleProgram(t, "saga"), "can": 1})
	teacher, ana := teach(t, room, desktop), joinRoom(t, room.Code, "Ana", phone)
	before := same(t, teacher, ana)
	teacher.asks(`act('crash n2')`)
	ana.until("the crash has arrived", `lab.room.deeds.some(d => /crash n2/.test(JSON.stringify(d)))`)
	if after := same(t, teacher, ana); after.Hash == before.Hash {
		t.Errorf("the run is unchanged: %+v", after)
	}
}
