package engine

import (
	"slices"
	"strings"
	"testing"
)

// playable is a sound declaration with a decision and a roleplay.
func playable() Protocol {
	p := sound()
	p.Decisions = []Decision{{Name: "vote", Help: "on a transaction", Options: []Option{{Name: "yes", Waives: []string{"safety"}}, {Name: "no"}}}}
	p.Roleplay = &Roleplay{
		Guarantee: "All agree.",
		Seats:     []Seat{{ID('n', 1), "n1", "server n1", "You vote."}},
		Rounds:    []Round{{Title: "One", Intro: "All is well.", Scenario: func(int) string { return "cluster sound\n" }}},
		Knows:     func(Node, *Sheet) {},
		Says:      func(_, _ NodeID, _ any) Wording { return Wording{} },
		Outcome:   func(*Snapshot) string { return "Done." },
	}
	return p
}

func TestAWrongDecisionOrRoleplayIsRefused(t *testing.T) {
	if p := playable(); p.Validate() != nil {
		t.Fatal(p.Validate())
	}
	for want, spoil := range map[string]func(p *Protocol){
		"two decisions are called vote":             func(p *Protocol) { p.Decisions = append(p.Decisions, p.Decisions[0]) },
		`decision "my vote": expected a name`:       func(p *Protocol) { p.Decisions[0].Name = "my vote" },
		"help and":                                  func(p *Protocol) { p.Decisions[0].Help = "" },
		"at least two options":                      func(p *Protocol) { p.Decisions[0].Options = p.Decisions[0].Options[:1] },
		`option "No": expected a name`:              func(p *Protocol) { p.Decisions[0].Options[1].Name = "No" },
		"decision vote: two options are called yes": func(p *Protocol) { p.Decisions[0].Options[1].Name = "yes" },
		"roleplay: Protocol.Decisions is missing":   func(p *Protocol) { p.Decisions = nil },
		"roleplay: Guarantee is missing":            func(p *Protocol) { p.Roleplay.Guarantee = "" },
		"roleplay: Seats is missing":                func(p *Protocol) { p.Roleplay.Seats = nil },
		"roleplay: Rounds is missing":               func(p *Protocol) { p.Roleplay.Rounds = nil },
		"roleplay: Knows is missing":                func(p *Protocol) { p.Roleplay.Knows = nil },
		"roleplay: Says is missing":                 func(p *Protocol) { p.Roleplay.Says = nil },
		"roleplay: Outcome is missing":              func(p *Protocol) { p.Roleplay.Outcome = nil },
		"seat 1: expected one of the protocol's":    func(p *Protocol) { p.Roleplay.Seats[0].Node = ID('x', 1) },
		"a role and a job":                          func(p *Protocol) { p.Roleplay.Seats[0].Job = "" },
		"n1 has two seats":                          func(p *Protocol) { p.Roleplay.Seats = append(p.Roleplay.Seats, p.Roleplay.Seats[0]) },
		"round 1: expected a title":                 func(p *Protocol) { p.Roleplay.Rounds[0].Scenario = nil },
	} {
		p := playable()
		spoil(&p)
		if err := p.Validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestOnlyADeclaredDecisionOfTheOuterEngineIsDelegated(t *testing.T) {
	p := playable()
	table, err := p.Table()
	if err != nil {
		t.Fatal(err)
	}
	vote, undeclared := p.Decisions[0], Decision{Name: "vote", Help: "for a candidate", Options: p.Decisions[0].Options}
	rulings, never := []Ruling{{"vote", "yes", ""}}, func(*Question) { t.Error("the question was worded") }
	o := NewOut(table, false)
	o.Begin(Rand{}, nil)
	o.Delegate(&p, rulings, func(*Question) string { return "yes" })
	if got := o.Decide(undeclared, "t1", "no", never); got != "no" {
		t.Errorf("an undeclared decision of the same name: got %s", got)
	}
	o.scope = "inner/"
	if got := o.Decide(vote, "t1", "no", never); got != "no" {
		t.Errorf("a decision of an embedded engine: got %s", got)
	}
	o.scope = ""
	if got := o.Decide(vote, "t1", "no", never); got != "yes" {
		t.Errorf("a declared decision: got %s", got)
	}
	left, overrides := o.Delegated()
	if len(left) > 0 || !slices.Equal(overrides, []Override{{&p.Decisions[0], Ruling{"vote", "yes", "t1"}}}) || rulings[0].Option != "yes" {
		t.Errorf("left %v, overrides %v, the caller's rulings %v", left, overrides, rulings)
	}
	if o.Begin(Rand{}, nil); o.Decides() || o.Decide(vote, "t1", "no", never) != "no" {
		t.Error("the delegation outlasts its step")
	}
}
