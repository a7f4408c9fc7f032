package answer_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/answer"
)

func stepTexts(o *outcome) (texts []string) {
	for _, s := range o.Steps {
		texts = append(texts, s.Text)
	}
	return texts
}

func TestTheCardShowsBeforeItsCausesAndOnlyGainsSteps(t *testing.T) {
	raft := all.Protocol("raft")
	p := open(t, raft, "")
	p.play(raft.Sandbox.Scenario + "\nat 2400ms crash n1\nat 2500ms pause n4 for=100ms\nrun 3s\n")
	var first, last *outcome
	requests := 0
	for last == nil || last.Pending {
		if s := ask[told](p, "story 1 sandbox events=50"); !s.More {
			if last, requests = s.Outcome, requests+1; first == nil {
				first = last
			}
			if last.Pending && last.String() != first.String() {
				t.Fatalf("the pending card has changed from\n%v\nto\n%v", first, last)
			}
		}
	}
	if requests < 3 || slices.ContainsFunc(stepTexts(first), func(s string) bool { return strings.Contains(s, "crash") || strings.Contains(s, "pause") }) {
		t.Errorf("the first of %d cards is\n%v", requests, first)
	}
	if want := append([]string{"n1 crashes."}, stepTexts(first)...); !slices.Equal(stepTexts(last), want) || last.Title != first.Title {
		t.Errorf("got\n%v\nwant the steps %q", last, want)
	}
	p.play(p.text)
	if again := p.story().Outcome; again.String() != last.String() {
		t.Errorf("with a larger budget, the card is\n%v", again)
	}
}

func TestWithManyFaultsTheCardNamesThoseThatItNeeds(t *testing.T) {
	for _, rounds := range []int{6, 50} {
		text := all.Protocol("raft").Sandbox.Scenario + "\n"
		for i := range rounds {
			text += fmt.Sprintf("at %dms crash n5\nat %dms restart n5\n", 2000+2400*i, 2100+2400*i)
		}
		card, _ := headless(t, text+"run 2s\ncrash n1\nrun 100ms\ncrash n4\nrun 100ms\nrestart n4\nrun 3s\n")
		if got := printed(card); !strings.Contains(got, "n1 crashes") || strings.Contains(got, "n5 crashes") || strings.Contains(got, "n4 crashes") {
			t.Error(got)
		}
	}
}

func TestOutOfBudgetTheCardNamesNoFaultAndSaysSo(t *testing.T) {
	text := all.Protocol("raft").Sandbox.Scenario + "\nat 2s crash n3\n"
	for i := range 40 {
		text += fmt.Sprintf("at %dms skew n2 offset=1ms\n", 2100+i)
	}
	card, _ := headless(t, text+"at 4m crash n4\ncrash n5\nrun 3s\n")
	if got := printed(card); card.Verdict != "degraded" || !strings.Contains(got, "could not single out a cause") || regexp.MustCompile(`crashes|clock`).MatchString(got) {
		t.Error(got)
	}
}

// The floor needs no help from an engine.
func TestAnEngineThatIsAlwaysGreenGetsTheFloor(t *testing.T) {
	const raft, paxos = "cluster raft server=3 client=2\ncommand n1 campaign\nload c1 put key=x value=% every=300ms\nrun 2s\n", "cluster multi-paxos\ncommand n1 campaign\nrun 1s\n"
	for lines, want := range map[string]string{
		raft + "crash n3":                            "good: Fine.",
		raft + "hold to=c1":                          "degraded: One of c1.s requests has been waiting .* Messages to c1 are held back",
		raft + "hold to=c1\nrun 2s\nrelease":         "good: Fine.",
		raft + "manual n2 on\nrun 1ms\nmanual n3 on": "degraded: One of .* n2 is driven by hand.* n3 is driven by hand",
		raft + "pause c1":                            "good: Fine.",
		raft + "isolate c2":                          "good: Fine.",
		raft + "isolate c1\nrun 1s\nmanual c1 on":    "good: Fine.",
		paxos + "crash n3":                           "good: Fine.",
		paxos + "hold to=n1":                         "degraded: No node can serve a new request.* Messages to n1 are held back",
	} {
		script, err := scenario.Parse(lines+"\nrun 3s\n", func(name string) *engine.Protocol {
			own := *all.Protocol(name)
			own.Answer = func(a *engine.Answer) { a.Conclude(engine.Good, "Fine", "Fine") }
			return &own
		})
		if err != nil {
			t.Fatal(err)
		}
		result, err := scenario.Run(script)
		if err != nil {
			t.Fatal(err)
		}
		card := answer.Of(script, result.Main())
		got := card.Verdict + ": " + card.Title
		for _, s := range card.Why {
			got += " " + s.Text
		}
		if !regexp.MustCompile("^" + want).MatchString(got) {
			t.Errorf("%s\ngot %s", lines, got)
		}
	}
}

// An engine in a user's module may name its culprit itself.
func TestBecauseOfNamesAFaultUnlessItIsNeedless(t *testing.T) {
	own := *all.Protocol("raft-small")
	own.Answer = func(a *engine.Answer) {
		a.Conclude(engine.Good, "Up", "n1 is running")
		if a.Member(engine.ID('n', 1)).Down {
			a.Conclude(engine.Degraded, "Down", "n1 is down")
		}
		for _, m := range a.Past.Actions() {
			a.BecauseOf(m)
		}
	}
	script, err := scenario.Parse("cluster raft-small\nat 1s crash n1\nat 2s crash n2\nat 3s set loss=1%\nrun 1s\n", func(string) *engine.Protocol { return &own })
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	if why := answer.Of(script, result.Main()).Why; len(why) != 1 || why[0].Text != "n1 crashes." {
		t.Errorf("got %+v", why)
	}
}

// Under another fault, the incident doesn't wait for its phase.
func TestKillAfterDecidingClaimsNoDecisionThatWasNotMade(t *testing.T) {
	twophase := all.Protocol("twophase")
	kill := slices.IndexFunc(twophase.Sandbox.Incidents, func(in engine.Incident) bool { return in.Title == "Kill after deciding" })
	p := open(t, twophase, "")
	if !p.act(int64(2100*engine.Millisecond), "isolate n3") || !p.press(kill, int64(2253*engine.Millisecond)) {
		t.Fatalf("a fault was refused:\n%s", p.text)
	}
	if card := p.story().Outcome.String(); strings.Contains(card, "n1 decides") || !strings.Contains(card, "n1 crashes") {
		t.Errorf("want a crash without a decision, got\n%s", card)
	}
}

func TestAFaultAtTheStartNamesTheFirstChapter(t *testing.T) {
	for line, want := range map[string]string{"crash n2": "n2 crashes", "command n2 propose value=bar": "Healthy cluster"} {
		p := open(t, all.Protocol("paxos"), "")
		if !p.act(0, line) {
			t.Fatalf("%s is refused", line)
		}
		p.story()
		if got := ask[struct{ Chapters []struct{ Title string } }](p, "story 1 sandbox events=20000").Chapters[0].Title; got != want {
			t.Errorf("after %s, the first chapter is %q", line, got)
		}
	}
}
