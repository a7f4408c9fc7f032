package espresso

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Facts reported by masters.
type (
	// Acked reports that a write was acknowledged.
	Acked struct {
		Partition, Generation int
		Write                 Write
		Text                  string
	}
	// Leads reports the writes in a new master's log at the start of its generation.
	Leads struct {
		Partition, Generation int
		Writes                []Write
	}

	// ackedLocally reports an acknowledgment of a write that the relay doesn't have yet. A deposed master may send one after the client
	// has retried elsewhere, so it counts only if the client receives it.
	ackedLocally Acked
	// received reports that a client got an acknowledgment while it was still waiting for one.
	received struct{ Write Write }
	// logged reports that a later master appended a write, which may be a retry of one that its predecessor has too.
	logged struct {
		Partition, Generation int
		Write                 Write
	}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "kept", Title: "Every later master has each acknowledged write",
		Counterpart: engine.Counterpart{Counter: "lost-writes",
			OnlyCounter: "This is checked once a new master has taken over."},
		New: func() engine.Observer { return &kept{} },
		Guaranteed: engine.Unless(func(p Params) string {
			if p.Commit == atLocal {
				return "commit=local"
			}
			return ""
		})}}
}

// kept checks that every generation has all writes acknowledged in earlier ones.
type kept struct {
	Acked []Acked
	Began []Leads
	Sent  []Acked // local acknowledgments that have not arrived yet
}

func (k *kept) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case ackedLocally:
		k.Sent = append(k.Sent, Acked(f))
	case received:
		i := slices.IndexFunc(k.Sent, func(a Acked) bool { return a.Write == f.Write })
		if i < 0 {
			return nil
		}
		a := k.Sent[i]
		k.Sent = slices.DeleteFunc(k.Sent, func(a Acked) bool { return a.Write.Client == f.Write.Client })
		return k.Observe(at, a)
	case logged:
		for i := range k.Began {
			if l := &k.Began[i]; l.Partition == f.Partition && l.Generation == f.Generation {
				l.Writes = append(slices.Clip(l.Writes), f.Write)
			}
		}
	case Acked:
		k.Acked = append(k.Acked, f)
		for i := range k.Began {
			if l := &k.Began[i]; mustInclude(l, &f) && !slices.Contains(l.Writes, f.Write) {
				return missingWrite(l, &f)
			}
		}
	case Leads:
		k.Began = append(k.Began, f)
		has := make(map[Write]bool, len(f.Writes))
		for _, w := range f.Writes {
			has[w] = true
		}
		for i := range k.Acked {
			if a := &k.Acked[i]; mustInclude(&f, a) && !has[a.Write] {
				return missingWrite(&f, a)
			}
		}
	}
	return nil
}

// mustInclude reports whether generation l must start with the acknowledged write a.
func mustInclude(l *Leads, a *Acked) bool {
	return a.Partition == l.Partition && a.Generation < l.Generation
}

func missingWrite(l *Leads, a *Acked) error {
	return engine.Violated("%v's write %s was acknowledged, but the master of generation %d does not have it", a.Write.Client, a.Text, l.Generation)
}

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "one master", Title: "A partition has at most one master with a live session", Check: oneMaster},
		{Name: "timeline", Title: "Each replica has a prefix of its partition's timeline", Check: oneTimeline},
	}
}

// oneMaster considers only sessions that Helix regards as live. A paused node, or one with a slow clock, may act as master for longer, but the
// relay fences it.
func oneMaster(g *engine.Global) error {
	for _, h := range engine.Each[*helix](g) {
		for i := range h.Partitions {
			first := engine.NodeID(0)
			for _, id := range h.Partitions[i].Nodes {
				n, up := engine.Find[*storage](g, id)
				if s := h.session(id); !up || n.replicas[i].State != Master || !s.Up || s.N != n.beat/beats {
					continue
				}
				if first != 0 {
					return engine.Violated("%v and %v are both masters of partition %d", min(first, id), max(first, id), i+1)
				}
				first = id
			}
		}
	}
	return nil
}

// oneTimeline compares only each replica's last committed change, because changes are applied in order.
func oneTimeline(g *engine.Global) error {
	for _, r := range engine.Each[*relay](g) {
		for id, n := range engine.Changed[*storage](g) {
			for i := range n.replicas {
				has, all := &n.replicas[i], r.timelines[i]
				if at := has.committed; at > len(all) || at > 0 && has.log[at-1] != all[at-1] {
					return engine.Violated("change %d of partition %d is %s on %v, but the relay has a different change or none", at, i+1, has.log[at-1].text(), id)
				}
			}
		}
	}
	return nil
}
