package chubby

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/locks"
)

// Facts observed by the master and the file server.
type (
	// Granted records that the master granted a lock to a client.
	Granted struct {
		Lock       string
		Generation int
		To         engine.NodeID
	}
	// Taken records that the file server accepted a write.
	Taken struct {
		Lock       string
		Generation int
	}
)

// leasesKept checks that the master never ends a session whose client still trusts its lease, unless it has waited out a full lease. That
// exception covers paused clients.
func leasesKept(g *engine.Global) error {
	for n, r := range engine.Changed[*replica](g) {
		for _, s := range r.cell.Sessions {
			if s.Live || s.Waited {
				continue
			}
			if c, up := engine.Find[*client](g, s.Client); up && c.no == s.No && c.lease.Holds() {
				return engine.Violated("%v ended %v's session before its lease expired", n, s.Client)
			}
		}
	}
	return nil
}

// oneHolder checks that each lock generation has only one holder.
type oneHolder struct {
	Holders map[locks.Sequencer]engine.NodeID
}

func newOneHolder() engine.Observer { return &oneHolder{map[locks.Sequencer]engine.NodeID{}} }

func (o *oneHolder) Observe(at engine.NodeID, fact any) error {
	f, ok := fact.(Granted)
	if !ok {
		return nil
	}
	s := locks.Sequencer{Lock: f.Lock, Generation: f.Generation}
	if holder, given := o.Holders[s]; given && holder != f.To {
		return engine.Violated("%v granted generation %d of lock %s to %v, but it was already granted to %v", at, f.Generation, f.Lock, f.To, holder)
	}
	o.Holders[s] = f.To
	return nil
}

// exclusion checks mutual exclusion at the file server: no write is accepted after a write from a later holder.
type exclusion struct{ Newest []Taken }

func (x *exclusion) Observe(at engine.NodeID, fact any) error {
	f, ok := fact.(Taken)
	if !ok {
		return nil
	}
	for i := range x.Newest {
		switch t := &x.Newest[i]; {
		case t.Lock != f.Lock:
		case f.Generation < t.Generation:
			return engine.Violated("%v accepted a write with generation %d after one with generation %d", at, f.Generation, t.Generation)
		default:
			t.Generation = f.Generation
			return nil
		}
	}
	x.Newest = append(x.Newest, f)
	return nil
}
