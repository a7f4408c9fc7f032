package answer_test

import (
	"fmt"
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

func TestWithManyFaultsTheCardNamesThoseThatLast(t *testing.T) {
	text := all.Protocol("raft").Sandbox.Scenario + "\n"
	for i := range 6 {
		text += fmt.Sprintf("at %dms crash n5\nat %dms restart n5\n", 2000+200*i, 2100+200*i)
	}
	card, _ := headless(t, text+"at 4s crash n1\nat 4100ms crash n4\nat 4200ms restart n4\nrun 3s\n")
	if got := printed(card); !strings.Contains(got, "n1 crashes") || strings.Contains(got, "n5 crashes") || strings.Contains(got, "n4 crashes") {
		t.Error(got)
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
	if why := answer.Of(script, result.Main()).Why; len(why) != 2 || why[0].Text != "n1 crashes." || !strings.Contains(why[1].Text, "loss=1%") {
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
