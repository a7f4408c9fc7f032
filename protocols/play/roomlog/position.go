package roomlog

import (
	"math"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// All is the Place of a position at which everything of its moment has happened.
const All = math.MaxInt32

// How long a branch may be, in virtual time.
const (
	BranchMax     = 10 * engine.Minute // in a log of version 1 or 2
	BranchLongMax = 24 * engine.Hour   // from version 3 on
)

// most is how long a branch of this room may be.
func (r *Room) most() engine.Duration {
	if r.version < 3 {
		return BranchMax
	}
	return BranchLongMax
}

// last is where every branch ends.
func (r *Room) last() sim.Position { return sim.Position{At: engine.Time(r.most()), Place: All} }

func earlier(p, q sim.Position) sim.Position {
	if q.Before(p) {
		return q
	}
	return p
}

func later(p, q sim.Position) sim.Position {
	if p.Before(q) {
		return q
	}
	return p
}

// onBranch tells whether a branch has such a position.
func (r *Room) onBranch(p *sim.Position) bool { return p != nil && p.At >= 0 && !r.last().Before(*p) }
