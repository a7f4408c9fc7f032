package challenge

import (
	"cmp"
	"math"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// nearness is how near an attempt came, and when: the moment at which most goals held; of those the one at which the first
// that did not stands furthest down in the rules; and of those the one at which that was least far away.
type nearness struct {
	event sim.EventID // 0: no moment was nearer than the first
	at    engine.Time
	held  int
	miss  int // the first goal that did not hold
	away  int64
	stand Stand
	was   goalState

	last bool // the moment is the end, when all was judged
	seen bool
	ever []bool        // which goals have held at any moment
	lax  [][]*sim.Goal // of each goal of yes or no, the same asked for less
}

// see compares a moment with the best so far.
func (n *nearness) see(c *Challenge, w *sim.World) {
	held, missed := 0, -1
	if n.ever == nil {
		n.ever = make([]bool, len(c.Rules.Goals))
	}
	for i := range c.Rules.Goals {
		if c.counts(i, w) {
			n.ever[i] = true
			held++
		} else if missed < 0 {
			missed = i
		}
	}
	if missed < 0 {
		return
	}
	g := &c.Rules.Goals[missed]
	away := g.Expect.Away(w)
	var part *sim.Goal
	if away < 0 {
		away, part = n.without(c, w, missed)
	}
	if n.seen && cmp.Or(cmp.Compare(held, n.held), cmp.Compare(missed, n.miss), cmp.Compare(n.away, away)) <= 0 {
		return
	}
	n.stand = Stand{Line: g.Line, Text: g.Expect.Text()}
	n.was = standing(&g.Expect, w)
	n.stand.Got = n.was.got
	n.last = c.Rules.Judge || c.achieved
	if n.seen || n.last {
		n.event, n.at, n.was.part = w.Count(), w.Now(), part
	}
	n.held, n.miss, n.away, n.seen = held, missed, away, true
}

// says is the miss as a sentence: what was expected, and what was so instead, when. The reader's part began at from, and was
// over at to.
func (n *nearness) says(from, to engine.Time) string {
	want, got := n.stand.Text, n.stand.Got
	answer := got == "yes" || got == "no"
	switch {
	case n.last && answer:
		return say.Sprintf("expected %s: not true at the deadline (%v)", want, n.at)
	case n.last:
		return say.Sprintf("expected %s: at the deadline (%v), the result was %s", want, n.at, got)
	case n.event == 0 && answer:
		return say.Sprintf("expected %s: never true between %v and %v", want, from, to)
	case n.event == 0:
		return say.Sprintf("expected %s: at %v the result was %s, and it got no closer by %v", want, from, got, to)
	case n.was.part != nil:
		return say.Sprintf("expected %s: came closest at %v, when only %s was true", want, n.at, n.was.part.Text)
	case answer:
		return say.Sprintf("expected %s: came closest at %v, when it was false but more of the other goals were met", want, n.at)
	}
	return say.Sprintf("expected %s: came closest at %v, when the result was %s", want, n.at, got)
}

// told is the miss in a reader's words.
func (n *nearness) told(c *Challenge) string {
	n.was.once, n.was.last = n.ever[n.miss], n.last
	return near(c.Start.Cluster.Protocol, &c.Rules.Goals[n.miss].Expect, n.was, true)
}

// without is for a goal of yes or no, of which no number says how far away it is: what of it holds when one of its words is
// left out.
func (n *nearness) without(c *Challenge, w *sim.World, i int) (away int64, part *sim.Goal) {
	e := &c.Rules.Goals[i].Expect
	if e.Not || e.Goal == nil {
		return math.MaxInt64, nil
	}
	if n.lax == nil {
		n.lax = make([][]*sim.Goal, len(c.Rules.Goals))
		for j := range c.Rules.Goals {
			n.lax[j] = relaxed(c.Start.Cluster.Protocol, c.Rules.Goals[j].Expect.Goal)
		}
	}
	held, part := partly(n.lax[i], w)
	return int64(len(n.lax[i])-held) + 1, part
}

// partly is how many of some goals are reached, and the first of them.
func partly(gs []*sim.Goal, w *sim.World) (held int, first *sim.Goal) {
	for _, g := range gs {
		if g.Reached(w) {
			if held++; first == nil {
				first = g
			}
		}
	}
	return held, first
}

// relaxed are the goals that a goal is when one of its words is left out.
func relaxed(p *engine.Protocol, g *sim.Goal) (gs []*sim.Goal) {
	if g == nil {
		return nil
	}
	words, err := engine.Words(g.Text)
	for i := 1; err == nil && i < len(words); i++ {
		some := append(append([]engine.Word(nil), words[:i]...), words[i+1:]...)
		if h, err := sim.ParseGoal(p, some); err == nil && !h.Counts() {
			gs = append(gs, h)
		}
	}
	return gs
}
