package twophase

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/kit/wal"
	"quorumlab/protocols/scenario/scenariotest"
)

// halfway is a cluster in which n3 has committed t1 and n2 is in doubt.
func halfway(t *testing.T) *cluster {
	t.Helper()
	c := newCluster(t, 3, nil)
	c.do("hold from=n1 to=n2 kind=Commit", "command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40")
	c.until("committed n3")
	c.holds("prepared n2")
	return c
}

// found are the invariants that don't hold, with the values that they tell.
func (c *cluster) found() (all []string) {
	for _, s := range c.Judge() {
		if s.Err != nil {
			all = append(all, s.Name+": "+s.Err.Error())
		}
	}
	return all
}

func TestWhatBreaksAnInvariantIsFoundAndSaid(t *testing.T) {
	const (
		lost  = "money: the total balance is 40 too low"
		made  = "money: the total balance is 40 too high"
		split = "atomicity: n3 committed t1, but n2 aborted it"
	)
	for name, c := range map[string]struct {
		spoil func(n2, n3 *participant)
		want  []string
	}{
		"nothing":                          {func(n2, n3 *participant) {}, nil},
		"n2 aborts":                        {func(n2, n3 *participant) { n2.Redo(bank.Record{Kind: bank.Aborting, ID: nth(1), Tx: "t1"}) }, []string{made, split}},
		"n2 pays twice":                    {func(n2, n3 *participant) { n2.Accounts[0].Amount -= 40 }, []string{lost}},
		"n3 forgets what it has been paid": {func(n2, n3 *participant) { n3.Accounts[0].Amount -= 40 }, []string{lost}},
		"n2 knows of no promise":           {func(n2, n3 *participant) { n2.Doubts = nil }, []string{made}},
		"n2 commits": {func(n2, n3 *participant) {
			n2.Redo(bank.Record{Kind: bank.Committing, ID: nth(1), Tx: "t1", After: []bank.Holding{{Name: "alice", Amount: 60}}})
		}, nil},
	} {
		x := halfway(t)
		c.spoil(x.participant(2), x.participant(3))
		x.Global().Stepped = -1
		if got := x.found(); !slices.Equal(got, c.want) {
			t.Errorf("%s: found %q, not %q", name, got, c.want)
		}
		// The same is found when only the one that was spoilt is known to have changed, whichever of the two it was.
		for _, stepped := range []int{1, 2} {
			if x.Global().Stepped = stepped; !slices.Equal(x.found(), c.want) {
				t.Errorf("%s: found %q when n%d has stepped", name, x.found(), stepped+1)
			}
		}
	}
}

func TestMoneyIsCountedWhenAllParticipantsAreUp(t *testing.T) {
	c := halfway(t)
	c.do("crash n4")
	c.participant(2).Accounts[0].Amount = 0
	if got := c.found(); got != nil {
		t.Errorf("while n4 is down: found %q", got)
	}
	c.do("restart n4")
	if e := c.Ending(); e == nil || e.Name != "money" || e.Text != "the total balance is 100 too low" {
		t.Errorf("when n4 is back: %+v", e)
	}
}

func TestTheInvariantsSayWhatMakesThemTrue(t *testing.T) {
	says := func(c *cluster) (all []string) {
		for _, s := range c.Judge()[:2] {
			all = append(all, s.Says)
		}
		return all
	}
	c := newCluster(t, 2, nil)
	expect := func(want ...string) {
		t.Helper()
		if got := says(c); !slices.Equal(got, want) {
			t.Errorf("they say %q, not %q", got, want)
		}
	}
	expect("the balances total 400", "no participant is in doubt")
	c.do("hold from=n1 to=n2 kind=Commit", "command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40")
	c.until("prepared")
	expect("the balances total 400", "t1: n3 is in doubt and no node has committed")
	c.until("committed n3")
	expect("the balances total 400", "t1: n3 has committed and n2 is in doubt")
	c.do("crash n2")
	expect("a participant is down", "no participant is in doubt")
}

// Each round puts an abort into n3's log, and one of them fills it. After the first transfer, n2's is not full at the same time.
func TestAnAbortThatACheckpointHasTakenFromTheLogStillLetsOthersAbort(t *testing.T) {
	const round = `hold from=n2 to=n1
hold from=n3 to=n2
command n2 begin from=n2.alice to=n3.bob amount=1
run 1s
hold from=n1
release from=n2
run 5ms
release from=n3
run 5ms
release
run 1s
`
	transfer := func(tx string) string {
		return "command n2 begin tx=" + tx + " from=n2.alice to=n3.bob amount=1\nrun 1s\n"
	}
	text := "cluster twophase nodes=3 opens=participant latency=1ms seed=1\n" + transfer("first") + strings.Repeat(round, wal.Least) + transfer("last")
	scenariotest.Says(t, &Protocol, text, "All participants voted yes on last.")
}
