package roomlog

import (
	"slices"

	"quorumlab/protocols/sim"
)

// A branch is one run. Its number is the count of those before it; the first is 0.
type branch struct {
	source    *source // nil before the room is open
	annotated int     // the last annotate entry of a branch that begins a scenario
	replaced  bool    // of one that begins a scenario: a revision has taken its place

	parent int // −1 for one that begins a scenario
	shared int // how many of its parent's acts it begins with
	fork   sim.Position
	acts   []Act        // its own. Invariant: neither their positions nor their entries ever go down
	hands  []hand       // one for each node that has been in somebody's hand
	stands sim.Position // the clock, while another branch is shown
}

// floor is where its last act is done. Before PlayingVersion the clock never stands before it.
func (b *branch) floor() sim.Position {
	if len(b.acts) == 0 {
		return b.fork
	}
	return b.acts[len(b.acts)-1].At
}

// last is the entry of its last act; 0 when it has none.
func (b *branch) last() int {
	if len(b.acts) == 0 {
		return 0
	}
	return b.acts[len(b.acts)-1].N
}

func (b *branch) add(a Act) {
	b.acts = append(b.acts, a)
	b.settle(a)
}

// shown is the branch that the room shows.
func (r *Room) shown() *branch { return &r.branches[r.clock().branch] }

// Branch is the branch that the room shows.
func (r *Room) Branch() int { return r.clock().branch }

// Branches is how many branches there are.
func (r *Room) Branches() int { return len(r.branches) }

// Fork is where a branch has left its parent; one that begins a scenario has −1.
func (r *Room) Fork(branch int) (parent int, at sim.Position) {
	return r.branches[branch].parent, r.branches[branch].fork
}

// Root is the branch that has begun the scenario of another, or its own number.
func (r *Room) Root(branch int) int {
	for r.branches[branch].parent >= 0 {
		branch = r.branches[branch].parent
	}
	return branch
}

// Stands is where the clock of a branch stands.
func (r *Room) Stands(branch int) sim.Position {
	if branch == r.clock().branch {
		return r.now()
	}
	return r.branches[branch].stands
}

// Acts are all acts of a branch, in the order in which they are done, with those that it shares with its parent.
func (r *Room) Acts(branch int) []Act {
	b := &r.branches[branch]
	if b.parent < 0 {
		return slices.Clip(b.acts)
	}
	return slices.Concat(r.Acts(b.parent)[:b.shared], b.acts)
}

// before are those of a branch's acts that are done at a position or before, up to entry upto; 0 for all.
func before(acts []Act, at sim.Position, upto int) []Act {
	for i, a := range acts {
		if at.Before(a.At) || upto > 0 && a.N > upto {
			return acts[:i]
		}
	}
	return acts
}

// fork begins a branch, with those of its parent's acts that are done at its position or before, up to entry upto; then
// come the acts that it brings along.
func (r *Room) fork(e *Entry) Void {
	switch {
	case e.From < 0 || e.From >= len(r.branches):
		return void(Malformed, "Branch %d does not exist.", e.From)
	case !r.onBranch(e.At):
		return void(Malformed, "Field \"at\" must be from 0 to %d.", int(r.most()))
	}
	if v := r.allows(e.From); v.Reason != "" {
		return v
	}
	if v := r.full(); v.Reason != "" {
		return v
	}
	b := branch{source: r.branches[e.From].source, parent: e.From, fork: *e.At}
	for _, a := range before(r.Acts(e.From), *e.At, e.Upto) {
		b.shared++
		b.settle(a)
	}
	if len(e.Acts) > 0 {
		if v := r.bring(e, &b); v.Reason != "" {
			return v
		}
	}
	b.stands = b.floor()
	r.grow(b)
	return Void{}
}

// full returns why the room can have no further branch.
func (r *Room) full() Void {
	most := BranchesMax
	if r.playing() {
		most = RunsMax
	}
	if len(r.branches) < most {
		return Void{}
	}
	return void(Limit, "This room has reached its limit of %d branches.", most)
}

// allows returns why a branch's scenario can have no further branch.
func (r *Room) allows(from int) Void {
	n := 0
	for i := range r.branches {
		if r.branches[i].source == r.branches[from].source {
			n++
		}
	}
	switch {
	case r.branches[r.Root(from)].replaced:
		return revised
	case n == BranchesMax && r.playing():
		return void(Limit, "This scenario has reached its limit of %d branches. Start over to go on.", BranchesMax)
	}
	return Void{}
}

// bring gives a branch the acts of a private attempt, in which the scenario played no further.
func (r *Room) bring(e *Entry, b *branch) Void {
	if !r.unrestricted(e.By) {
		return void(NoRight, "You need permission for all actions to show an attempt to the class.")
	}
	if len(e.Acts) > ActsMax {
		return void(Limit, "An attempt can have at most %d actions.", ActsMax)
	}
	var acts []Act
	var err error
	if r.playing() {
		acts, err = r.skimAll(e.Acts, b.fork)
		b.add(Act{Placed: sim.Placed{At: b.fork}, Script: StopScript, N: r.n})
	} else {
		var placed []sim.Placed
		placed, err = r.placed(r.Scenario(e.From), e.Acts, b.fork)
		for _, a := range placed {
			acts = append(acts, Act{Placed: a})
		}
	}
	if err != nil {
		return malformed(err)
	}
	for _, a := range acts {
		a.N, a.By = r.n, e.By
		b.add(a)
	}
	return Void{}
}

// grow adds a branch, and turns to it.
func (r *Room) grow(b branch) {
	r.branches = append(r.branches, b)
	r.turn(len(r.branches) - 1)
}

// show turns to another branch, where it stood.
func (r *Room) show(e *Entry) Void {
	if e.B < 0 || e.B >= len(r.branches) {
		return void(Malformed, "Branch %d does not exist.", e.B)
	}
	if r.branches[r.Root(e.B)].replaced {
		return revised
	}
	r.turn(e.B)
	return Void{}
}

// turn shows a branch, where it stood. In another scenario the nodes are others, and nobody has them yet.
func (r *Room) turn(branch int) {
	if r.Root(branch) != r.Root(r.Branch()) {
		r.owners = nil
	}
	r.shown().stands, r.pace = r.now(), nil
	r.halt(r.branches[branch].stands)
	r.clock().branch = branch
	r.mind()
}
