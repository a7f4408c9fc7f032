// Package discoverytest checks a registry's answer against what happens to real calls.
package discoverytest

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/sim"
)

// Check checks the counters that all registries share, and the card. It lets a settled run go on.
func Check(r *stagetest.Run) {
	r.Expect("Failed calls", stagetest.Count(stagetest.Ops[fleet.Call](r), stagetest.Failed))
	checkFailover(r)
	if r.Settled && !slices.ContainsFunc(r.Members, func(m engine.Member) bool { return m.Paused }) {
		checkStaleEntries(r)
	}
	r.CheckOwnCard()
}

// checkFailover requires that a finished failover began at a fault, and no later than the crash of the server whose status had shown it
// leading.
func checkFailover(r *stagetest.Run) {
	i := slices.IndexFunc(r.Counters, func(c *engine.Counter) bool { return c.Name == "Failover time" })
	if i < 0 || r.Counters[i].Value == "–" || r.Counters[i].Note != "" {
		return
	}
	elections := r.Past.Remembered(discovery.Elected)
	elected := elections.Last(nil)
	previous := elections.Before(elected).Last(nil)
	old := r.Past.Statuses().Before(previous).Last(engine.Is("leader", "leading", "leads"))
	for _, m := range r.Past.Actions().From(previous).Before(elected) {
		if engine.IsFault(m) && engine.Sprint("%", engine.Duration(elected.At-m.At).Rounded()) == r.Counters[i].Value {
			return
		}
		if m.Name == "crash" && m.Node == old.Node {
			break
		}
	}
	r.Errorf("the failover did not begin when %v lost its majority", old.Node)
}

// checkStaleEntries has each caller call every instance in its list, in a copy of the run. The calls to stale entries must fail, and on a
// green card none may.
func checkStaleEntries(r *stagetest.Run) {
	w := r.Recording.Head()
	fork, err := r.Recording.Fork(w.Count())
	if err != nil || w.Ending() != nil {
		return
	}
	from := len(fork.Head().Ops())
	for slot, node := range r.Running.Nodes {
		if c, ok := node.(interface{ List() []engine.NodeID }); ok {
			for range c.List() {
				if err := fork.Act(sim.Command{To: r.Running.IDs[slot], Event: fleet.Call{}}); err != nil {
					r.Errorf("%v", err)
				}
			}
		}
	}
	until := len(fork.Head().Ops())
	fork.Run(fork.Head().Now() + engine.Time(2*fleet.Patience))
	failed := stagetest.Count(fork.Head().Ops()[from:until], stagetest.Failed)
	if !r.Impaired {
		r.Expect("Stale entries", failed)
	}
	if failed > 0 && r.Verdict == engine.Good {
		r.Errorf("the card is green, but %d calls fail", failed)
	}
}
