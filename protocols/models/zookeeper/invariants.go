package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Facts that nodes report to the monitors.
type (
	// Established reports that a quorum has synchronized with a leader whose history is Has.
	Established struct {
		Epoch int
		Has   []Zxid
	}
	// Committed reports that the leader of an epoch has committed a transaction.
	Committed struct {
		Epoch int
		Zxid  Zxid
		What  string
	}
	// Watching reports that a client which read at zxid Read has set a watch at zxid From.
	Watching struct {
		Client     engine.NodeID
		Read, From Zxid
	}
	// Read reports that a client read the instances at zxid Now. If Watching, its watch from the read at Then has not fired.
	Read struct {
		Watching  bool
		Then, Now Zxid
	}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "kept", Title: "A leader has every transaction committed in earlier epochs",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &durability{} }},
		{Name: "one leader an epoch", Title: "Each epoch has at most one leader", New: func() engine.Observer { return &epochLeaders{} }},
		{Name: "no change missed", Title: "No change is missed between a client's read and its watch", New: func() engine.Observer { return &watchGap{} }},
		{Name: "watch first", Title: "A client receives a watch event before it sees the change", New: func() engine.Observer { return &watchOrder{} }},
	}
}

// durability checks that each leader has all transactions committed in earlier epochs.
type durability struct{ All []Committed }

func (m *durability) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Committed:
		if k := len(m.All); k == 0 || m.All[k-1].Zxid.before(f.Zxid) {
			m.All = append(m.All, f)
		}
	case Established:
		for _, c := range m.All { // a deposed leader can be established late, and need not have later epochs' transactions
			if c.Epoch < f.Epoch && !slices.Contains(f.Has, c.Zxid) {
				return engine.Violated("%v leads epoch %d but is missing committed transaction %s (%s)", at, f.Epoch, c.Zxid.String(), c.What)
			}
		}
	}
	return nil
}

// epochLeaders checks that each epoch has at most one leader.
type epochLeaders struct{ Of []epochLeader }

type epochLeader struct {
	Epoch int
	By    engine.NodeID
}

func (m *epochLeaders) Observe(at engine.NodeID, fact any) error {
	f, is := fact.(Established)
	if !is {
		return nil
	}
	for _, r := range m.Of {
		if r.Epoch == f.Epoch && r.By != at {
			return engine.Violated("%v and %v both lead epoch %d", r.By, at, f.Epoch)
		}
	}
	m.Of = append(m.Of, epochLeader{f.Epoch, at})
	return nil
}

// watchGap checks that nothing changes between a read and its watch.
type watchGap struct{}

func (m *watchGap) Observe(_ engine.NodeID, fact any) error {
	if f, is := fact.(Watching); is && f.Read != f.From {
		return engine.Violated("%v read the instances at zxid %s but set its watch at %s, so it will never be notified of the changes in between",
			f.Client, f.Read.String(), f.From.String())
	}
	return nil
}

// watchOrder checks that a watch event arrives before the change can be read.
type watchOrder struct{}

func (m *watchOrder) Observe(at engine.NodeID, fact any) error {
	if f, is := fact.(Read); is && f.Watching && f.Then != f.Now {
		return engine.Violated("%v read the instances at zxid %s without receiving a watch event for the change since %s", at, f.Now.String(), f.Then.String())
	}
	return nil
}

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "prefix", Title: "All servers commit the same transactions in the same order", Check: func(g *engine.Global) error {
			for a, s := range engine.Changed[*server](g) {
				for b, o := range engine.Each[*server](g) {
					if k := min(s.committed, o.committed); k > 0 && s.history[k-1].Zxid != o.history[k-1].Zxid {
						return engine.Violated("at log position %d, %v committed %s but %v committed %s", k, a, s.history[k-1].Text(), b, o.history[k-1].Text())
					}
				}
			}
			return nil
		}, Says: func(g *engine.Global) string {
			text := ""
			for id, s := range engine.Each[*server](g) {
				text += say.Sprintf(", %v has committed %s", id, say.Count(s.committed, "transaction", "transactions"))
			}
			return text[min(2, len(text)):]
		}},
		{Name: "ephemeral", Title: "All servers delete a session's ephemeral znodes in the same transaction", Check: func(g *engine.Global) error {
			for a, s := range engine.Changed[*server](g) {
				for b, o := range engine.Each[*server](g) {
					if s.committed != o.committed || s.tree.digest == o.tree.digest {
						continue
					}
					for _, n := range s.tree.nodes {
						if !slices.Contains(o.tree.nodes, n) {
							return engine.Violated("%v has znode %s but %v does not, although they applied the same transactions", a, n.Path, b)
						}
					}
					for _, n := range o.tree.nodes {
						if !slices.Contains(s.tree.nodes, n) {
							return engine.Violated("%v has znode %s but %v does not, although they applied the same transactions", b, n.Path, a)
						}
					}
				}
			}
			return nil
		}},
	}
}
