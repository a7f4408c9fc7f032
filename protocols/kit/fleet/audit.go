package fleet

import (
	"math"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// KeepStop is the [engine.Audit.Keep] that goes with [StaleLookups]. It keeps the Stop whose deregistration was acknowledged.
func KeepStop(n engine.Node) any {
	if s, ok := n.(serviceNode); ok && s.service().deregistered {
		return s.service().stopping
	}
	return nil
}

// StaleLookups is the [engine.Audit] of stale reads. It finds lookups that returned an instance whose deregistration the registry
// had acknowledged before they began, and that had not been restarted when they ended.
//
// A registration is not a client operation, so it has no place in the order of operations. Lookups that miss one are not counted.
func StaleLookups(g *engine.Global, ops []engine.Op) (stale []engine.Harm) {
	restarted := map[engine.OpID]int64{} // by the Stop before it
	for _, p := range g.Past {
		if stop, ok := p.Kept.(engine.OpID); ok {
			restarted[stop] = p.Restarted
		}
	}
	for _, n := range g.Nodes {
		if stop, ok := KeepStop(n).(engine.OpID); ok {
			restarted[stop] = math.MaxInt64
		}
	}
	var stops []*engine.Op
	for i := range ops {
		switch o := &ops[i]; result := o.Out.(type) {
		case Stopped:
			if restarted[o.ID] > 0 {
				stops = append(stops, o)
			}
		case Found:
			at := slices.IndexFunc(stops, func(stop *engine.Op) bool {
				return stop.Return < o.Call && o.Return <= restarted[stop.ID] && slices.Contains(result.At, Address(stop.Client))
			})
			if at >= 0 {
				text := say.Sprintf("%v's lookup returned %v, which had already deregistered", o.Client, stops[at].Client)
				stale = append(stale, engine.Harm{Op: o.ID, Text: text})
			}
		}
	}
	return stale
}

// LostRegistration reports an instance whose acknowledged registration is gone, and that will not register again by itself.
func LostRegistration(instance engine.NodeID) engine.Harm {
	return engine.Harm{Text: say.Sprintf("%v's registration was acknowledged but has been lost", instance)}
}
