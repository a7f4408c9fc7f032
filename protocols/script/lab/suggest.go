package lab

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

const suggestionsMax = 3

// A Suggestion is a guess at where a bug is.
type Suggestion struct {
	Line   int
	Reason string // what was observed there, with code in backticks
	Event  int    // the step of the failing run that the reason is about; 0 if there is none
}

// A candidate is a method, or a class's list of durable fields, with the clues that point at it.
type candidate struct {
	Suggestion // from the most telling clue that has a reason
	telling    int
	score      int
	start      int // its first line
	clues      [len(weights)]bool
}

// An inquiry collects the clues about one failure.
type inquiry struct {
	*outline
	*failure
	lab        *Lab
	failing    *coverage
	passing    []*coverage
	candidates []*candidate
}

// suggest ranks the methods by the weights of their clues. focus is the step that the kind of failure points at.
func (g *Grading) suggest(f *failure, focus sim.EventID) (best []Suggestion) {
	if g.outline == nil {
		g.outline = outlineOf(g.own)
	}
	events := sim.EventID(min(coveredEventsMax, int64(f.rec.Head().Count())*coveredWorkMax/max(f.rec.Head().Work(), 1)))
	q := &inquiry{outline: g.outline, failure: f, lab: g.lab, failing: g.outline.cover(f.rec, f.end-min(f.end, events), f.end), passing: g.passed()}
	q.focusClues(focus, g.focusLine(f, focus))
	q.methodClues()
	q.branchClues()
	if q.failing.complete {
		q.handlerClues()
	}
	q.fieldClues()
	q.restartClues()
	slices.SortStableFunc(q.candidates, func(a, b *candidate) int { return cmp.Or(b.score-a.score, a.start-b.start) })
	for _, c := range q.candidates {
		if c.Line > 0 {
			best = append(best, c.Suggestion)
		}
	}
	return best
}

// candidate returns the candidate that starts on a line.
func (q *inquiry) candidate(start int) *candidate {
	i := slices.IndexFunc(q.candidates, func(c *candidate) bool { return c.start == start })
	if i < 0 {
		i, q.candidates = len(q.candidates), append(q.candidates, &candidate{start: start})
	}
	return q.candidates[i]
}

// weigh counts a clue n times, unless the candidate has it already. It reports whether the clue is new.
func (c *candidate) weigh(what clue, n int) bool {
	if c.clues[what] {
		return false
	}
	c.clues[what] = true
	c.score += n * weights[what]
	return true
}

// point counts a clue that has a line and a reason.
func (c *candidate) point(what clue, line int, k sim.EventID, format string, args ...any) {
	if c.weigh(what, 1) && what.telling() > c.telling {
		c.telling, c.Suggestion = what.telling(), Suggestion{line, say.Sprintf(format, args...), int(k)}
	}
}

// point counts a clue against the method of a line.
func (q *inquiry) point(what clue, line int, k sim.EventID, format string, args ...any) {
	if m := q.methodAt[line]; m != nil {
		q.candidate(m.line).point(what, line, k, format, args...)
	}
}
