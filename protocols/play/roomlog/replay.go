package roomlog

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Do does the act in a recording that has come to its position. The error says why the run refuses it, which changes nothing:
// every run of the branch refuses it there.
func (a *Act) Do(rec *sim.Recording) error {
	if a.Action == nil {
		return say.Errorf("roomlog: only a Run can do an act of a version %d log", PlayingVersion)
	}
	if node, _ := concerned(a.Action, a.For.String()); a.For != 0 && node != a.For {
		return say.Errorf("the owner of %v can't do this", a.For)
	}
	if id, ok := message(a.Action); ok && a.For != 0 {
		if !slices.ContainsFunc(rec.Head().InFlight(), func(m sim.Message) bool { return m.ID == id && m.To == a.For }) {
			return say.Errorf("message %v is not in flight to %v or in its inbox", id, a.For)
		}
	}
	return rec.Act(a.Action)
}

// Record begins a recording of a branch's cluster, in which nobody has acted yet.
func (r *Room) Record(branch int) (*sim.Recording, error) {
	if _, err := r.Playing(branch); err != nil {
		return nil, err
	}
	s := r.Scenario(branch)
	run, err := s.Start(scenario.Main, nil)
	if err != nil {
		return nil, err
	}
	return run.Recording(), nil
}

// Script is the scenario that gives the same run as a branch, up to where it stands. It runs the branch to know which acts make
// sense, and takes as long.
func (r *Room) Script(branch int) (*scenario.Script, error) {
	t, err := r.take(branch, r.reached(branch), 0)
	if err != nil {
		return nil, err
	}
	t.Name = scenario.Main
	return r.Scenario(branch).Recorded([]scenario.Take{t}), nil
}

// Session is the scenario that gives the same runs as all branches that have the scenario of one.
func (r *Room) Session(branch int) (*scenario.Script, error) {
	root := r.Root(branch)
	var takes []scenario.Take
	for i := range r.branches {
		if r.Root(i) != root {
			continue
		}
		t, err := r.take(i, r.reached(i), 0)
		if err != nil {
			return nil, err
		}
		if b := &r.branches[i]; b.parent >= 0 {
			t.Of, t.At = r.Name(b.parent), b.fork
		}
		takes = append(takes, t)
	}
	return r.Scenario(root).Recorded(takes), nil
}

// reached is where a branch stands, or its last act if the clock has been turned back before that.
func (r *Room) reached(branch int) sim.Position {
	return later(r.Stands(branch), r.branches[branch].floor())
}

// Name is what scenarios call a branch: main for one that begins a scenario, b1, b2 … by their numbers for the others.
func (r *Room) Name(branch int) string {
	if r.branches[branch].parent < 0 {
		return scenario.Main
	}
	return BranchName(branch)
}

// BranchName is a name that no other branch of a room has: main for the first, then b1, b2 …
func BranchName(branch int) string {
	if branch == 0 {
		return scenario.Main
	}
	return "b" + strconv.Itoa(branch)
}

// take runs a branch up to a position, with its acts up to entry upto; 0 for all.
func (r *Room) take(branch int, at sim.Position, upto int) (t scenario.Take, err error) {
	run, err := r.Run(branch)
	if err != nil {
		return t, err
	}
	run.acts = before(run.acts, at, upto)
	for run.Step(at) {
	}
	if at.Place != All { // no line ends amid a moment
		at.At--
	}
	rec := run.Recording()
	// A chapter's line is passed before its time, and its title would tell what is to come.
	marks := scenario.MarksUpTo(run.live.Runner().Marks(), rec.Head().Now(), len(rec.Actions()))
	return scenario.Take{Name: r.Name(branch), Actions: rec.Actions(), Until: at.At, Ending: rec.Head().Ending(), Marks: marks}, nil
}
