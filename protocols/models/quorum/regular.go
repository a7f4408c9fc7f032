package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/register"
)

// Facts that clients report to the monitor.
type (
	// Asked records the start of an operation and its quorum sizes.
	Asked struct{ N, R, W int }
	// Answered records the result of a get.
	Answered struct{ Copy Copy }
	// Acknowledged records that W of N replicas acknowledged a put.
	Acknowledged struct {
		N, W int
		Copy Copy
	}
)

// irregular names the setting with which a read can miss an acknowledged write, or returns "".
func irregular(p Params) string {
	switch {
	case p.R+p.W <= p.N:
		return say.Sprintf("r=%d w=%d", p.R, p.W)
	case p.Numbers == byClock:
		return "numbers=clock"
	case p.Standins:
		return "standins=true"
	}
	return ""
}

// regular checks that a get returns the last write that was acknowledged before it began, or a later one.
type regular struct {
	Written  map[writeQuorum]Copy          // the latest acknowledged write, by quorum size
	Expected map[engine.NodeID]expectation // by client: what had been acknowledged when its current operation began
	Shadowed shadowed                      // the most recent shadowed write
}

// A writeQuorum is the size of a write's quorum.
type writeQuorum struct{ N, W int }

// An expectation is the oldest version that a get may return, and a version that it must not return despite being high enough.
type expectation struct {
	Latest   Copy
	Shadowed shadowed
}

// A shadowed is an acknowledged write with a lower version than By, a write that completed before it began.
type shadowed struct {
	Copy Copy
	By   Number
}

func newRegular() engine.Observer {
	return &regular{Written: map[writeQuorum]Copy{}, Expected: map[engine.NodeID]expectation{}}
}

func (r *regular) Observe(at engine.NodeID, fact any) error {
	before := r.Expected[at]
	delete(r.Expected, at)
	switch f := fact.(type) {
	case Asked:
		r.Expected[at] = expectation{r.latest(f), r.Shadowed}
	case Acknowledged:
		if size := (writeQuorum{f.N, f.W}); f.Copy.Number.compare(r.Written[size].Number) > 0 {
			r.Written[size] = f.Copy
		}
		if f.Copy.Number.compare(before.Latest.Number) < 0 {
			r.Shadowed = shadowed{f.Copy, before.Latest.Number}
		}
	case Answered:
		missed := before.Latest
		if by := before.Shadowed.By; by != (Number{}) && by == f.Copy.Number {
			missed = before.Shadowed.Copy
		} else if f.Copy.Number.compare(missed.Number) >= 0 {
			return nil
		}
		return engine.Violated("%v read %s, but %s was acknowledged before the read began", at, register.Text(f.Copy.Value), register.Text(missed.Value))
	}
	return nil
}

// latest returns the acknowledged write with the highest version. Writes from before the quorums were resized count only if their quorum
// overlaps this read's, because a Guarantee can't name a pair of settings. The audit counts those stale reads too.
func (r *regular) latest(f Asked) (latest Copy) {
	for size, c := range r.Written { // order: the latest of all counts
		if (size == writeQuorum{f.N, f.W} || size.W+f.R > max(size.N, f.N)) && c.Number.compare(latest.Number) > 0 {
			latest = c
		}
	}
	return latest
}

// oneValuePerNumber holds because no client issues a version twice.
func oneValuePerNumber(g *engine.Global) error {
	for id, r := range engine.Changed[*replica](g) {
		for other, s := range engine.Each[*replica](g) {
			if r.copy.Number == s.copy.Number && r.copy.Value != s.copy.Value {
				return engine.Violated("%v stores %s and %v stores %s, both with version %v", id, register.Text(r.copy.Value), other, register.Text(s.copy.Value), r.copy.Number)
			}
		}
	}
	return nil
}
