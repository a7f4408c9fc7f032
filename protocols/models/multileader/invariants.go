package multileader

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/crdt"
	"quorumlab/protocols/kit/version"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "convergence", Title: "Leaders that have seen the same writes have the same values", Check: func(g *engine.Global) error {
		for id, n := range engine.Changed[*leader](g) {
			for _, key := range n.changed {
				for other, m := range engine.Each[*leader](g) {
					if o, p := n.object(key), m.object(key); o.Seen.Equal(p.Seen) && !o.same(&p.Object) {
						if other < id {
							id, other, o, p = other, id, p, o
						}
						return engine.Violated("%v and %v have seen the same writes to %s, but store %s and %s", id, other, engine.Plain(key), o.text(), p.text())
					}
				}
			}
		}
		return nil
	}}}
}

// Dropped is observed when a merge removes an add from a set. Seen is the causal context of the side that didn't have the add.
type Dropped struct {
	Key, Item string
	Addition  version.Dot
	Seen      version.Context
}

// Discarded is observed when last-write-wins drops a write in favor of one whose writer had not seen it.
type Discarded struct {
	Key           string
	Loser, Winner []string
}

// observe reports the writes and adds that a merge discarded.
func (n *leader) observe(mine, theirs, m *Object, out *engine.Out) {
	if !out.Observes() {
		return
	}
	for _, x := range [][2]*Object{{mine, theirs}, {theirs, mine}} {
		if w := &x[0].Last.Write; w.Name.N > 0 && !m.Last.Write.Seen.Has(w.Name) {
			out.Observe(Discarded{m.Key, w.Values, m.Last.Write.Values})
		}
		for _, t := range x[0].Observed.Tags {
			if !has(&m.Observed, t) {
				out.Observe(Dropped{m.Key, t.Item, t.Name, x[1].Observed.Seen})
			}
		}
		for _, c := range x[0].Stamped {
			if !c.Removed && slices.ContainsFunc(m.Stamped, func(d crdt.Change) bool { return d.Item == c.Item && d.Removed }) {
				out.Observe(Dropped{m.Key, c.Item, c.Name, x[1].Seen})
				if own, ok := n.added[itemKey(m.Key, c.Item)]; ok && x[0] == mine {
					out.Observe(Dropped{m.Key, c.Item, own, theirs.Seen})
				}
			}
		}
	}
}

func has(s *crdt.ORSet, t crdt.Tag) bool {
	for _, u := range s.Tags {
		if u == t {
			return true
		}
	}
	return false
}

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "observed", Title: "A remove cancels only the adds that it has seen",
			Counterpart: engine.Counterpart{Counter: "lost-writes",
				OnlyInvariant: "It counts as lost only if it is an acknowledged write whose value no leader will keep."},
			New: func() engine.Observer { return &removals{} },
			Guaranteed: engine.Unless(func(p Params) string {
				if p.Sets == lww {
					return "sets=lww"
				}
				return ""
			})},
		{Name: "no lost update", Title: "A write is replaced only by a write that has seen it",
			Counterpart: engine.Counterpart{Counter: "lost-writes",
				OnlyInvariant: "It counts as lost only if it is an acknowledged write whose value no leader will keep."},
			New: func() engine.Observer { return &updates{} },
			Guaranteed: engine.Unless(func(p Params) string {
				if p.Registers == lww {
					return "registers=lww"
				}
				return ""
			})},
	}
}

type updates struct{}

func (*updates) Observe(at engine.NodeID, fact any) error {
	if f, ok := fact.(Discarded); ok {
		return engine.Violated("%v discarded %s=%s in favor of %s, whose writer had not seen it", at, engine.Plain(f.Key), formatValues(f.Loser), formatValues(f.Winner))
	}
	return nil
}

// removals is stateless: if a replica has seen an add but doesn't have it, a remove that saw the add must have canceled it.
type removals struct{}

func (*removals) Observe(at engine.NodeID, fact any) error {
	if f, ok := fact.(Dropped); ok && !f.Seen.Has(f.Addition) {
		return engine.Violated("%v dropped %s from %s, although no remove had seen %v's add", at, engine.Plain(f.Item), engine.Plain(f.Key), f.Addition.Node)
	}
	return nil
}
