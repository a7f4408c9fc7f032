package raftsmall

import "testing"

func early(p *Params) { manual(p); p.AskWhileWriting = true }

// Messages take 8 to 16 ms and an fsync takes 50 ms. A vote arrives after 66 to 82 ms, or after 116 to 132 ms if the candidate waits for
// its own fsync first.
func TestACandidateMayRequestVotesWhilePersistingItsOwn(t *testing.T) {
	for _, x := range []struct {
		change func(*Params)
		leads  string
	}{{early, "leader n1"}, {manual, "not leader n1"}} {
		c := newCluster(t, 3, x.change)
		c.do("set fsync=50ms", "command n1 campaign", "run 100ms")
		c.holds(x.leads)
		c.do("run 50ms")
		c.holds("leader n1")
	}
}

// n1 and n3 commit red. n2 has it only in memory, requests votes, and crashes before the fsync. It restarts without red and campaigns
// in the same term. If n3 had voted for the log with red, that vote would elect n2.
func TestAVoteRequestWaitsUntilTheLogItAdvertisesIsDurable(t *testing.T) {
	c := newCluster(t, 3, early)
	c.do("command n1 campaign", "run 100ms", "hold from=n1 to=n2", "command n1 propose value=red", "run 100ms")
	c.holds("committed red", "not stored red n2")
	c.do("set fsync=50ms", "hold from=n3 to=n2", "release from=n1 to=n2", "run 20ms")
	if c.server("n2").last() != 1 {
		t.Error("n2 has not received red")
	}
	c.do("command n2 campaign", "run 20ms", "crash n2", "run 200ms", "set fsync=0ms", "restart n2", "command n2 campaign")
	c.do("release from=n3 to=n2", "run 100ms")
	if e := c.Ending(); e != nil {
		t.Errorf("%s: %s", e.Name, e.Text)
	}
	if s := c.server("n2"); s.status != candidate || s.Term != 2 || s.last() != 0 {
		t.Errorf("n2 is %s in term %d, with %d entries", s.shown(), s.Term, s.last())
	}
}
