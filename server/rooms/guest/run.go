package guest

import (
	"errors"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
)

// A Moment is what a run is at a position of a branch: equal for everybody who has the same log and the same engines.
type Moment struct {
	Branch int
	At     sim.Position
	Events int
	Hash   uint64
}

// Compute runs a branch up to a position. That takes a second for some hundred thousand events that were not computed before.
func (g *Guest) Compute(branch int, at sim.Position) (Moment, error) {
	g.computing.Lock()
	defer g.computing.Unlock()
	run, err := g.follow(branch, at)
	if err != nil {
		return Moment{}, err
	}
	k := run.Recording().CountTo(at)
	_, x, err := run.HashAt(k)
	return Moment{branch, at, int(k), x}, err
}

// Last runs the branch that the room shows, up to where its clock stands.
func (g *Guest) Last() (Moment, error) {
	g.mu.Lock()
	b := g.room.Branch()
	at := g.room.Stands(b)
	g.mu.Unlock()
	return g.Compute(b, at)
}

// Refusal is why the run refuses an act that the log has: there it changes nothing, for anybody. It is nil when the act was done.
func (g *Guest) Refusal(act roomlog.Outcome) error {
	g.computing.Lock()
	defer g.computing.Unlock()
	at, acts := g.placeOf(act)
	if !acts {
		return nil
	}
	run, err := g.follow(act.Branch, at)
	if err != nil {
		return err
	}
	for _, d := range run.Deeds() {
		if d.N == act.N {
			return d.Err
		}
	}
	return nil
}

// placeOf returns where an entry's act is done, if it has one. That is ahead of the clock if the clock stands before an earlier act.
func (g *Guest) placeOf(entry roomlog.Outcome) (at sim.Position, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if entry.Branch < 0 || entry.Branch >= g.room.Branches() {
		return at, false
	}
	for _, a := range g.room.Acts(entry.Branch) {
		if a.N == entry.N {
			return a.At, true
		}
	}
	return at, false
}

// follow is the run of a branch with all that the log has of it, computed up to a position at least. Whoever asks holds computing.
func (g *Guest) follow(branch int, to sim.Position) (*roomlog.Run, error) {
	run, err := g.sync(branch)
	if err != nil {
		return nil, err
	}
	for g.advance(run, to) {
	}
	return run, nil
}

// stepsAtOnce is how far a run is computed before new entries are let in.
const stepsAtOnce = 256

// advance computes a part of a run, and reports whether there is more. A run reads its room, so no entry may be folded meanwhile.
func (g *Guest) advance(run *roomlog.Run, to sim.Position) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	for range stepsAtOnce {
		if !run.Step(to) {
			return false
		}
	}
	return true
}

func (g *Guest) sync(branch int) (run *roomlog.Run, err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case branch < 0 || branch >= g.room.Branches():
		return nil, errors.New("guest: the room has no such branch")
	case g.run != nil && g.branch == branch:
		return g.run, g.run.Sync()
	}
	g.branch = branch
	g.run, err = g.room.Run(branch)
	return g.run, err
}
