package roleplay

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
)

const (
	ask     = "command n1 toy-go\nrun 50ms\n"
	inspect = "command n1 toy-inspect\nrun 1ms\n"
)

func answers(options ...string) (all []Answer) {
	for q, option := range options {
		all = append(all, Answer{q, option})
	}
	return all
}

func played(t *testing.T, p *engine.Protocol, options ...string) *Game {
	t.Helper()
	d := fullTable(p, 0, 0)
	d.Answers = answers(options...)
	return mustPlay(t, p, d)
}

func TestOnlyPlayersAreAsked(t *testing.T) {
	p := toy(ask + ask + inspect)
	for _, c := range []struct {
		name    string
		deal    Deal
		q, seat int
	}{
		{"alone", Deal{Players: []Player{{Seat: 1}}}, 1, 1},
		{"after an answer", Deal{Players: []Player{{Seat: 1}}, Answers: []Answer{{1, "one"}}}, 4, 1},
		{"a newcomer waits for the next answer", Deal{Players: []Player{{Seat: 1}, {Seat: 0, After: 1}}}, 1, 1},
		{"and then has a turn", Deal{Players: []Player{{Seat: 1}, {Seat: 0, After: 1}}, Answers: []Answer{{1, ""}}}, 3, 0},
	} {
		if turn := mustPlay(t, p, c.deal).Turn(); turn == nil || turn.Q != c.q || turn.Seat != c.seat {
			t.Errorf("%s: got %+v, want question %d for seat %d", c.name, turn, c.q, c.seat)
		}
	}
	if g := mustPlay(t, p, Deal{}); g.Turn() != nil || g.Debrief(-1).Verdict != Safe {
		t.Error("a table without players does not finish safely")
	}
}

func TestARepeatedQuestionGoesBackToTheProtocol(t *testing.T) {
	p := toy(strings.Repeat(ask, repeatsMax+1) + inspect)
	if got := len(mustPlay(t, p, Deal{}).run.choices); got != 3*repeatsMax {
		t.Errorf("got %d questions, want %d", got, 3*repeatsMax)
	}
}

func TestAPlayerSeesWhatTheProtocolChoseForThemAndWhy(t *testing.T) {
	repeated, first := toy(strings.Repeat(ask, repeatsMax+1)), []Player{{Seat: 0}}
	for want, g := range map[string]*Game{
		"None: a player gets the same question at most 2 times": mustPlay(t, repeated, Deal{Players: first, Answers: []Answer{{0, "one"}, {3, "one"}}}),
		"None: the seat had no player yet":                      mustPlay(t, repeated, Deal{Players: []Player{{Seat: 1}, {Seat: 0, After: 1}}}),
		": The round's setup makes this node's next choice":     mustPlay(t, toy("decide n2 load none\n"+ask), Deal{Players: first}),
		"": mustPlay(t, repeated, Deal{}),
	} {
		got := ""
		for _, m := range g.Node(0).Messages {
			if m.Kind == Defaulted {
				got += m.Head + ": " + m.Text
			}
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestANodeShowsNothingOfOthersOrOfTheFuture(t *testing.T) {
	p := toy(ask + inspect)
	quiet, loaded := played(t, p, "none"), played(t, p, "two")
	for seat, want := range [][]Message{1: {{Kind: Received, Peers: "n1", Head: "Ask", Times: 1, Current: true}}, 2: nil} {
		for _, g := range []*Game{quiet, loaded} {
			if n := g.Node(seat); seat > 0 && (!slices.Equal(n.Messages, want) || n.Sheet.Status != "carries 0") {
				t.Errorf("seat %d sees %+v", seat, n)
			}
		}
	}
	if n := loaded.Node(0); n.Sheet.Status != "carries 2" || n.Messages[1] != (Message{Kind: Chosen, Head: "Two", Times: 1}) {
		t.Errorf("the player who chose sees %+v", n)
	}
	if m := played(t, p, "").Node(0).Messages[1]; m.Kind != Defaulted || m.Head != "None" {
		t.Errorf("the player who timed out sees %+v", m)
	}
	if loaded.Debrief(0) != nil {
		t.Error("there is a debrief before the end")
	}
}

// A choice is at fault if some set of other unsafe choices stays under 3 without it, and reaches 3 with it but not without any one
// of them. The test works that out from the numbers alone.
func TestBlameAgreesWithArithmetic(t *testing.T) {
	p, options := toy(ask+inspect), []string{"none", "one", "two", "rest"}
	for n := range 64 {
		picks := []int{n % 4, n / 4 % 4, n / 16}
		want, total := []StepKind{SafeStep, SafeStep, SafeStep}, 0
		for seat, pick := range picks {
			if total += pick % 3; pick%3 > 0 {
				want[seat] = LuckyStep
			}
		}
		for set := range 8 {
			sum, least := 0, 3
			for seat, pick := range picks {
				if set>>seat&1 == 1 {
					sum, least = sum+pick%3, min(least, pick%3)
				}
			}
			for seat := range picks {
				if set>>seat&1 == 1 && sum >= 3 && sum-least < 3 {
					want[seat] = BlamedStep
				}
			}
		}
		g := played(t, p, options[picks[0]], options[picks[1]], options[picks[2]])
		d := g.Debrief(0)
		got := []StepKind{SafeStep, SafeStep, SafeStep}
		for _, s := range d.Steps {
			if s.Seat >= 0 {
				got[s.Seat] = s.Kind
			}
		}
		if verdict := []Verdict{Safe, Lucky, Lucky, Violated}[min(total, 3)]; !slices.Equal(got, want) || d.Verdict != verdict {
			t.Errorf("%s: got %s %v, want %s %v", spell(g.deal), d.Verdict, got, verdict, want)
		}
		checkReplay(t, g, d)
	}
}

func TestTheDebriefAddressesItsViewer(t *testing.T) {
	g := played(t, toy(ask+inspect), "rest", "two", "two")
	for viewer, want := range map[int]string{-1: "n3 and n4 added two.", 0: "n3 and n4 added two.", 2: "You and n3 added two."} {
		if d := g.Debrief(viewer); d.Title != want || d.Label != "Capacity violated" || d.Text != "The total is 4." || d.Rewind != max(viewer, 1) {
			t.Errorf("viewer %d: got %q, %q, %q and rewind %d", viewer, d.Label, d.Title, d.Text, d.Rewind)
		}
	}
}

func TestTheAccountHasNotesAndFaults(t *testing.T) {
	g := played(t, toy("hold to=n3\nhold to=n4\ncut n3 n4\n"+ask+"drop held to=n4\ncrash n4\nrelease\nrun 10ms\n"+inspect), "one", "")
	var got []string
	for _, s := range g.Debrief(0).Steps {
		got = append(got, strings.TrimSpace(s.Lead+" "+s.Text))
	}
	want := []string{"The link from n3 to n4 fails.", "“Ask” from n1 to n3 is delayed in the network.", "“Ask” from n1 to n4 is lost.",
		"You choose “One”. n2 carries 1.", "n4 crashes.", "n3 carries 0."}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheAccountHasAMessageThatIsDuplicatedByChance(t *testing.T) {
	g := played(t, toy("set dup=100%\n"+ask+inspect), "none")
	const want = "“Ask” from n1 to n2, n3 and n4 is " + duplicated + "."
	if steps := g.account(0, nil); !slices.ContainsFunc(steps, func(s Step) bool { return s.Text == want }) {
		t.Errorf("got %v, want a step %q", steps, want)
	}
}

func TestASafeRoundNamesOnlyATemptationThatDoesHarm(t *testing.T) {
	p := toy(ask + inspect)
	if d := played(t, p, "none", "none", "none").Debrief(1); len(d.Lessons) > 0 {
		t.Errorf("no single choice breaks this bridge, but got %+v", d.Lessons)
	}
	p.Invariants[0].Check = func(g *engine.Global) error {
		if total, _ := toyTotal(g); total >= 2 {
			return engine.Violated("the weak bridge carries %d", total)
		}
		return nil
	}
	d := played(t, p, "none", "none", "none").Debrief(1)
	if len(d.Steps) != 1 || d.Steps[0].Lead != "You, n2 and n4 choose “None”." {
		t.Errorf("got the steps %+v", d.Steps)
	}
	if len(d.Lessons) != 1 || !strings.HasPrefix(d.Lessons[0].Lead, "Choosing “Two” at step 1 ") || d.Rewind != 1 {
		t.Errorf("got %+v and rewind %d", d.Lessons, d.Rewind)
	}
}

func TestOnlyANeededMistakeIsSaidToBeNeeded(t *testing.T) {
	var got []string
	for _, l := range played(t, toy(ask+inspect), "two", "one", "one").Debrief(-1).Lessons {
		got = append(got, l.Lead)
	}
	want := []string{"n2 added two. It took several mistakes: in a replay without this one, the violation doesn't happen.", "n3 and n4 added one."}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheDebriefCountsUnansweredQuestions(t *testing.T) {
	if d := played(t, toy(ask), "", "none", "").Debrief(0); d.Text != "The total is 0. The protocol made 2 choices for players who didn't answer." {
		t.Errorf("got %q", d.Text)
	}
}

// In round 2 the protocol commits, so an abort at the first timeout is harmless only if another player has aborted the transaction.
func TestLuckThatAnotherChoiceMadeIsCredited(t *testing.T) {
	p := registry.Named(core.Protocols(), "twophase")
	credited := map[bool]int{}
	explore(t, p, fullTable(p, 1, 0), 300, func(*engine.Offer) bool { return true }, func(g *Game) {
		if unsafe := g.unsafeBut(); len(unsafe) == 1 && len(g.run.violations()) == 0 && unsafe[0].Decision.Name == "doubt" && unsafe[0].key.repeat == 0 {
			aborted := slices.ContainsFunc(g.run.choices, func(c *choice) bool { return c.picked.Option == "no" || c.picked.Option == "abort" && !c.unsafe() })
			says := strings.Contains(g.Debrief(-1).Lessons[0].Lead, "only because of other choices")
			if credited[says]++; says != aborted {
				t.Errorf("%s: other choices credited: %v, want %v", spell(g.deal), says, aborted)
			}
		}
	})
	if credited[true] == 0 || credited[false] == 0 {
		t.Errorf("want both kinds of luck, got %v", credited)
	}
}

func TestAChoiceInsideAnActionIsReplayed(t *testing.T) {
	g := played(t, toy("hold from=n1\n"+ask+"deliver n1.2\ndeliver n1.1\n"+inspect), "two", "one")
	d := g.Debrief(-1)
	if !strings.Contains(d.Scenario, "decide n3 load two about=bridge\nat 50ms deliver n1.2\n") || d.Verdict != Violated {
		t.Errorf("got %s:\n%s", d.Verdict, d.Scenario)
	}
	checkReplay(t, g, d)
}

func TestBadDealsAndAnswersAreRefused(t *testing.T) {
	p := toy(ask)
	for want, d := range map[string]Deal{
		"toy has rounds 0 to 0, not 1":             {Round: 1},
		"toy has seats 0 to 2, not 3":              {Players: []Player{{Seat: 3}}},
		"the answer to question 1 is out of order": {Answers: []Answer{{1, ""}, {1, ""}}},
	} {
		if _, err := Play(p, d); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	g := played(t, p, "none")
	for want, err := range map[string]error{
		"question 0 for seat 0 is not the open one":                    g.Check(0, Answer{0, "one"}),
		"question 1 for seat 0 is not the open one":                    g.Check(0, Answer{1, "one"}),
		`unknown option "three"; expected one of none, rest, one, two`: g.Check(1, Answer{1, "three"}),
		"the round is over": played(t, p, "", "", "").Check(0, Answer{3, ""}),
	} {
		if err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	if err := g.Check(1, Answer{1, ""}); err != nil {
		t.Error(err)
	}
}
