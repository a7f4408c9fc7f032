package raftsmall

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// repaired is what it takes until the followers of Figure 7, a to f as n2 to n7, have the leader's log: how often each
// refuses, and who votes for it.
func repaired(t *testing.T, probe string) (rejections, votes string) {
	c := newCluster(t, 7, func(p *Params) { manual(p); p.Probe = probe },
		"disk n1 term=7 log=1,1,1,4,4,5,5,6,6,6",
		"disk n2 log=1,1,1,4,4,5,5,6,6",
		"disk n3 log=1,1,1,4",
		"disk n4 log=1,1,1,4,4,5,5,6,6,6,6",
		"disk n5 log=1,1,1,4,4,5,5,6,6,6,7,7",
		"disk n6 log=1,1,1,4,4,4,4",
		"disk n7 log=1,1,1,2,2,2,3,3,3,3,3")
	c.do("command n1 campaign", "run 1s")
	c.holds("leader n1 term=8")
	for id, s := range engine.Each[*server](c.Global()) {
		if fmt.Sprint(s.log[:10]) != fmt.Sprint(c.server("n1").log) {
			t.Errorf("%s: %v is not repaired", probe, id)
		}
	}
	var no [8]int
	for i := 1; i <= c.Trace().Len(); i++ {
		e := c.Trace().Event(sim.EventID(i))
		v, _, _ := c.Table().Load(c.Trace().Bytes(e.Off, e.Len))
		switch m := v.(type) {
		case AppendEntriesReply:
			if e.Kind == sim.KindRecv && !m.Success {
				no[e.From.Index()]++
			}
		case RequestVoteReply:
			if e.Kind == sim.KindRecv && m.VoteGranted {
				votes += string(rune('a' + e.From.Index() - 2))
			}
		}
	}
	for i, n := range no[2:] {
		rejections += fmt.Sprintf("%c%d ", 'a'+i, n)
	}
	return rejections, votes
}

// The leader's log has ten entries, so it begins with prevLogIndex 10 and goes back by one. It meets a's log at 9, b's at 4,
// e's at 5 (the entries 6 and 7 of e are of term 4, the leader's of term 5), f's at 3. c and d have its entry 10.
func TestFigure7OneByOneTakesTheRejectionsThatAreCounted(t *testing.T) {
	rejections, votes := repaired(t, probeOneByOne)
	if rejections != "a1 b6 c0 d0 e5 f7 " {
		t.Errorf("rejections: %s", rejections)
	}
	if len(votes) != 4 {
		t.Errorf("votes of %s", votes)
	}
	for _, v := range votes {
		if v != 'a' && v != 'b' && v != 'e' && v != 'f' {
			t.Errorf("a vote of %c", v)
		}
	}
}

// By hand: a, b and e have no entry 10, so they answer with where their logs end, and the leader goes on from there, with
// prevLogIndex 9, 4 and 7. That meets a and b. e's entry 7 is of term 4, which begins at 4 in its log, so the leader goes on
// with prevLogIndex 3, and meets it. f's entry 10 is of term 3, which begins at 7; its entry 6 is of term 2, which begins at
// 4; with prevLogIndex 3 the leader meets it. (etcd's library needs 1 1 0 0 1 1: its followers skip all terms above the
// leader's at once.)
func TestFigure7ByTermsTakesOneRejectionForEachTermInConflict(t *testing.T) {
	if rejections, _ := repaired(t, probeTerms); rejections != "a1 b1 c0 d0 e2 f2 " {
		t.Errorf("rejections: %s", rejections)
	}
}

// figure8 plays the figure up to (c): n1 leads term 4, and red, of term 2, is on n1, n2 and n3. Before (b) n1 crashes, as in
// the figure, or it lives on and hears of term 3.
func figure8(t *testing.T, change func(p *Params), crash bool) *cluster {
	c := newCluster(t, 5, func(p *Params) { manual(p); change(p) },
		"disk n1 log=1", "disk n2 log=1", "disk n3 log=1", "disk n4 log=1", "disk n5 log=1")
	c.do("command n1 campaign", "run 100ms", "partition n1 n2 | n3 n4 n5", "command n1 propose value=red", "run 100ms")
	c.holds("leader n1 term=2", "stored red n2", "not stored red n3")
	if c.do("heal"); crash {
		c.do("crash n1")
	}
	c.do("command n5 campaign", "run 100ms")
	c.holds("leader n5 term=3")
	c.do("partition n5 | n1 n2 n3 n4", "command n5 propose value=blue", "crash n5", "heal", "partition n4 | n1 n2 n3")
	if crash {
		c.do("restart n1")
	}
	c.do("command n1 campaign", "run 100ms", "command n1 campaign", "run 200ms")
	c.holds("leader n1 term=4", "stored red n3")
	return c
}

// crashed goes on from (c) to (d): n1 crashes, and n5 leads term 5.
func (c *cluster) crashed() {
	c.do("crash n1", "heal", "restart n5", "command n5 campaign", "run 100ms", "command n5 campaign", "run 200ms")
}

func TestFigure8NeverCommitsAtC(t *testing.T) {
	c := figure8(t, func(*Params) {}, true)
	c.holds("not committed red", "not commit")
	c.crashed()
	c.holds("leader n5 term=5", "not stored red", "not committed blue")
}

func TestFigure8CommittedByCountingOldTermsIsLost(t *testing.T) {
	c := figure8(t, func(p *Params) { p.CountOldTerms = true }, true)
	c.holds("committed red")
	c.crashed()
	if e := c.Ending(); e == nil || e.Name != "durability" || e.Text != "n5 is leader of term 5 but lacks entry 2 (red, term 2), which was committed in term 4" {
		t.Errorf("expected red to be lost, got %+v", e)
	}
}

// When n1 lives on through (b), it still knows who proposed red, and says that it is done: that was no true promise.
func TestFigure8BreaksAPromiseThatWasGiven(t *testing.T) {
	if c := figure8(t, func(*Params) {}, false); c.answered()[1] != "open" {
		t.Errorf("red is not committed, and its operation is %s", c.answered()[1])
	}
	c := figure8(t, func(p *Params) { p.CountOldTerms = true }, false)
	if c.answered()[1] != "done" {
		t.Errorf("red is committed, and its operation is %s", c.answered()[1])
	}
	c.crashed()
	if e := c.Ending(); e == nil || e.Name != "durability" {
		t.Errorf("expected red to be lost, got %+v", e)
	}
}
