package twophase

import (
	"math/rand/v2"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const beginT1 = "command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40"

func TestTheEndCardIsTrueAfterADecision(t *testing.T) {
	for _, c := range []struct{ name, lines, want string }{
		{"a free no", "decide n2 vote no\n" + beginT1, "n2 votes no, so n1 aborts t1"},
		{"a free abort", "decide n1 all-yes abort\n" + beginT1, "n1 has every yes vote, but chooses to abort t1"},
		{"an uncovered yes", "decide n2 vote yes\ncommand n1 begin from=n2.alice to=n3.bob amount=150\n",
			"n2 voted yes, but has to abort: alice has too little money"},
		{"a yes for no account", "decide n3 vote yes\ncommand n1 begin from=n2.alice to=n3.zoe amount=1\n",
			"n3 voted yes, but has to abort: it has no account named zoe"},
		{"an overruled no", "decide n2 vote no\ndecide n1 one-no commit\n" + beginT1, "n1 commits, although n2 voted no"},
		{"a lost yes", "decide n1 missing-vote commit\nhold from=n3 kind=Vote\n" + beginT1, "n1 commits without a vote from n3"},
		{"a lost Prepare", "decide n1 missing-vote commit\nhold to=n3 kind=Prepare\n" + beginT1, "n1 commits without a vote from n3"},
		{"a reversed decision", "decide n1 recovery abort\nhold kind=Commit\n" + beginT1 + "\nrun 50ms\ncrash n1\nrestart n1\n",
			"n1 committed t1, but n1, n2 and n3 then aborted it"},
	} {
		s := stagetest.Text(t, &Protocol, "cluster twophase seed=7\n"+c.lines+"\nrun 1s\n")
		a := engine.AnswerOf(&Protocol, &s.Snapshot)
		card := a.Title + "\n" + a.Detail
		for _, why := range a.Why {
			card += "\n" + why.Text
		}
		if !strings.Contains(card, c.want) || strings.Contains(card, "Every participant had voted yes") {
			t.Errorf("after %s, want %q in:\n%s", c.name, c.want, card)
		}
	}
}

func TestWaitingLetsALateVoteCommit(t *testing.T) {
	c := newCluster(t, 2, nil)
	c.do("decide n1 missing-vote wait", "hold from=n3 kind=Vote", beginT1)
	c.run(150 * engine.Millisecond)
	c.do("release")
	c.until("settled")
	c.holds("committed n2", "committed n3")
}

func TestAWaitingParticipantAsksOnlyAtItsNextTimeout(t *testing.T) {
	c := newCluster(t, 2, nil)
	c.do("decide n2 doubt wait", "hold from=n1 to=n2 kind=Commit", beginT1)
	c.run(300 * engine.Millisecond)
	c.holds("prepared n2", "not blocked n2")
	c.until("committed n2")
}

// Random options, in runs with conflicting locks, overdrafts, a missing account, losses, crashes and each injected bug.
func TestAnyOptionCanBeCarriedOut(t *testing.T) {
	for seed := range uint64(240) {
		opener := "n1"
		c := newCluster(t, 3, func(o *sim.Options, p *Params) {
			o.Seed, o.Check = seed, false // a violation would end the run
			p.GivesUp, p.GuessesCommit, p.ForgetsDecision = seed%4 == 1, seed%4 == 2, seed%4 == 3
			if seed%3 == 0 {
				p.Opens, opener = byParticipant, "n2"
			}
		})
		random := rand.New(rand.NewPCG(seed, 0))
		c.Hook(&sim.Hooks{
			Before: func(int, engine.Input, engine.Node, engine.Rand, []byte) {},
			After:  func(_ int, _ engine.Input, n engine.Node, _ *engine.Out) { knows(n, &engine.Sheet{}) },
			Ask:    func(q *engine.Question) string { return q.Offers[random.IntN(len(q.Offers))].Option },
		})
		c.do("set loss=20%")
		for range 12 {
			to := []string{"n3.bob", "n3.bob,n4.carol", "n4.zoe"}[random.IntN(3)]
			c.do(engine.Sprint("command % begin from=n2.alice to=% amount=%", opener, to, 1+random.IntN(60)))
			c.run(engine.Duration(random.IntN(300)) * engine.Millisecond)
			id := engine.ID('n', 1+random.IntN(4)).String()
			c.do("crash "+id, "restart "+id)
		}
		for n := 2; n <= 4; n++ {
			for _, h := range c.participant(n).Accounts {
				if h.Amount < 0 {
					t.Fatalf("seed %d: %v", seed, h)
				}
			}
		}
	}
}

func TestTheCounterTotalsTheSameAccountsAsTheInvariant(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster twophase\n"+beginT1+"\nrun 1s\n")
	if c := engine.AnswerOf(&Protocol, &s.Snapshot).Counters[4]; c.Value != "$400" || c.Note != "with $200 in other accounts" {
		t.Errorf("the total is %s, %s", c.Value, c.Note)
	}
}

func TestARoundsOutcomeMatchesTheAccountsThatPlayersSee(t *testing.T) {
	for _, c := range []struct{ round, decide, want string }{
		{twoTransfers, "n2 vote no", "t1 aborted at every participant, and t2 aborted at every participant. The balances still total $300."},
		{twoTransfers, "n2 vote yes about=t2", "n3 committed t2, but n2 aborted it. If n4 commits too, the balances will total $420, not $300."},
		{lostDecision, "n2 doubt abort", "n3 and n4 committed t1, but n2 aborted it. The balances now total $320, not $300."},
		{surprises[1], "n1 recovery abort", "t1 committed at every participant, although n1 sent Abort. The balances still total $300."},
		{surprises[4], "n1 missing-vote commit", "n3 committed t1, but n4 aborted it. If n2 commits too, the balances will total $290, not $300."},
	} {
		script, err := scenario.Parse(strings.Replace(c.round, transfer, "decide "+c.decide+"\n"+transfer, 1), func(string) *engine.Protocol { return &Protocol })
		if err != nil {
			t.Fatal(err)
		}
		r, err := script.Start(scenario.Main, nil)
		if err != nil {
			t.Fatal(err)
		}
		for err == nil && !r.Done() && r.Recording().Head().Ending() == nil {
			_, err = r.Step(10_000)
		}
		if got := Protocol.Roleplay.Outcome(r.Recording().Head().Snapshot(nil)); got != c.want {
			t.Errorf("after decide %s: got %q (%v), want %q", c.decide, got, err, c.want)
		}
	}
}
