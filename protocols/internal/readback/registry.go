package readback

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/sim"
)

// A Registry is the workload and the read-back of a service registry. Callers look up the instances, of which the second to the ninth stop.
//
// A registration is not an operation, so a lost one has the ID 0. Instances must not restart, since that makes an old address valid again.
type Registry struct {
	lookups      []engine.OpID
	deregistered []engine.OpID // the stops that a server has acknowledged
	stopped      []engine.NodeID
}

// Work is a [Suite.Work].
func (g *Registry) Work(r *Run, round int) {
	if round == 1 {
		*g = Registry{}
	}
	if instances := r.Nodes("instance"); round%5 == 0 && round/5 < len(instances) {
		r.Command("%v stop", instances[round/5])
		g.stopped = append(g.stopped, instances[round/5])
		r.Wait(r.suite.Step / 2) // so that the lookups come soon after its acknowledgment
	}
	for _, caller := range r.Nodes("caller") {
		if op := r.Command("%v lookup", caller); op != 0 {
			g.lookups = append(g.lookups, op)
		}
	}
}

// Watch is a [Suite.Watch]. An instance also stops if its registry can't be reached.
func (g *Registry) Watch(_ *Run, _ engine.NodeID, in engine.Input, out *engine.Out) {
	_, closed := in.Event.(engine.Closed)
	for _, e := range out.Effects() {
		if _, stops := e.Body.(fleet.Stopped); stops && in.From.Letter() == fleet.Server && !closed {
			g.deregistered = append(g.deregistered, e.Op)
		}
	}
}

// ReadBack is a [Suite.ReadBack].
func (g *Registry) ReadBack(r *Run) Answer {
	lost, stale := &Finding{}, &Finding{}
	for _, op := range g.lookups {
		found, _ := r.Op(op).Out.(fleet.Found)
		stale.Add(op, slices.ContainsFunc(g.deregistered, func(stop engine.OpID) bool {
			o := r.Op(stop)
			return o.Succeeded() && o.Return <= r.Op(op).Call && slices.Contains(found.At, fleet.Address(o.Client))
		}))
	}
	r.OnCopy(func() {
		if found, ok := r.Ask("c1 lookup").(fleet.Found); !ok { // an unreachable registry doesn't say what it has
			lost.Unknown = append(lost.Unknown, 0)
		} else {
			lost.Add(0, slices.ContainsFunc(r.Nodes("instance"), func(id engine.NodeID) bool {
				return !slices.Contains(g.stopped, id) && !slices.Contains(found.At, fleet.Address(id))
			}))
		}
	})
	return Answer{sim.LostWrites: lost, sim.StaleReads: stale}
}
