package replication

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Facts that servers and clients report to the monitors.
type (
	// Acked records that a leader acknowledged a write that was stored on Copies of Servers servers.
	Acked struct {
		Record  Record
		Epoch   Epoch
		Copies  int
		Servers int
	}
	// Leads records the log with which a leader starts an epoch. Heard counts the servers that it checked, including itself.
	Leads struct {
		Epoch   Epoch
		Writes  []Write
		Heard   int
		Servers int
	}
	// Told records a read response. Back is set if it is older than a previous read, and Missed if it is older than the client's own write.
	Told struct {
		Session      string
		Back, Missed bool
	}
	// logged records that a promoted leader appended a write, which may be a retry of one that its predecessor has too.
	logged struct {
		Write Write
		Epoch Epoch
	}
	// received records that a client got a server's acknowledgment while it was still waiting for one.
	received struct {
		Write Write
		From  engine.NodeID
	}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "kept", Title: "A promotion that reaches a replica of an acknowledged write keeps that write",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &durability{} }},
		{Name: "session", Title: "Every read meets its session’s guarantees", New: func() engine.Observer { return &session{} }},
		{Name: "durable", Title: "Every acknowledged write is in the log of every later leader",
			Counterpart: engine.Counterpart{Counter: "lost-writes",
				OnlyInvariant: "It does not count as lost if its value was written again or overwritten, or if a newer leader has it."},
			Guaranteed: engine.Unless(canLoseWrites),
			New:        func() engine.Observer { return &durability{Rest: true} }},
		{Name: "read your writes", Title: "Within a session, a client reads its own write or a later one in the log",
			Counterpart: engine.Counterpart{Counter: "stale-reads",
				OnlyCounter:   "This covers only a session’s own writes. A stale read can miss any client’s.",
				OnlyInvariant: "It does not count as stale, because the value that it returned fits an overlapping or repeated write."},
			New:        func() engine.Observer { return &ownReads{} },
			Guaranteed: withSession(ownWrites)},
		{Name: "monotonic reads", Title: "Within a session, a client’s reads of a key never go back in the log", New: func() engine.Observer { return &monotonicReads{} },
			Guaranteed: withSession(monotonic)},
	}
}

// canLoseWrites names what allows a failover to lose an acknowledged write. A forced promotion does so in every mode.
func canLoseWrites(p Params) string {
	const forced = "promote force=true"
	switch {
	case p.Mode == async:
		return "mode=async"
	case p.Mode == semiSync && p.Fallback > 0:
		return "fallback=" + p.Fallback.String() + " or " + forced
	}
	return forced
}

// durability checks acknowledged writes against the log with which each later epoch started.
//
// A deposed leader may acknowledge a write that its client has already retried elsewhere, or given up on. That loses nothing. So with
// Rest, an acknowledgment counts only once the client has received it, and a leader also has the writes that it logged later.
type durability struct {
	Rest  bool // false: it checks the writes that a promotion had to find; true: all the others
	Acked []Acked
	Began []Leads
	Sent  []Acked // with Rest, the acknowledgments that have not arrived yet
}

func (k *durability) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Acked:
		if !k.Rest {
			return k.acknowledge(f)
		}
		k.Sent = append(k.Sent, f)
	case received:
		i := slices.IndexFunc(k.Sent, func(a Acked) bool { return a.Record.Write == f.Write && a.Epoch.Leader == f.From })
		if i < 0 {
			return nil
		}
		a := k.Sent[i]
		k.Sent = slices.DeleteFunc(k.Sent, func(a Acked) bool { return a.Record.Write.Client == f.Write.Client })
		return k.acknowledge(a)
	case logged:
		for i := range k.Began {
			if l := &k.Began[i]; k.Rest && l.Epoch == f.Epoch {
				l.Writes = append(l.Writes, f.Write)
			}
		}
	case Leads:
		f.Writes = slices.Clip(f.Writes)
		k.Began = append(k.Began, f) // repeated after a restart, with a log at least as long
		return k.check(k.Acked, &f)
	}
	return nil
}

func (k *durability) acknowledge(a Acked) error {
	k.Acked = append(k.Acked, a)
	for i := range k.Began {
		if err := k.check(k.Acked[len(k.Acked)-1:], &k.Began[i]); err != nil {
			return err
		}
	}
	return nil
}

// check looks for a write that was acknowledged in an earlier epoch and is missing from a leader's log.
func (k *durability) check(acked []Acked, l *Leads) error {
	var has map[Write]bool
	for i := range acked {
		a := &acked[i]
		if !l.Epoch.after(a.Epoch) {
			continue
		}
		if has == nil {
			has = map[Write]bool{}
			for _, w := range l.Writes {
				has[w] = true
			}
		}
		if !has[a.Record.Write] && k.Rest != (a.Copies > 1 && k.guaranteed(a, l.Epoch)) {
			return engine.Violated("%v's write %s was acknowledged, but is missing from the log of %v, the leader of epoch %d",
				a.Record.Write.Client, a.Record.text(), l.Epoch.Leader, l.Epoch.Number)
		}
	}
	return nil
}

// guaranteed reports whether every promotion after a's epoch, up to until, checked enough servers to find a replica of the write.
func (k *durability) guaranteed(a *Acked, until Epoch) bool {
	for i := range k.Began {
		if l := &k.Began[i]; l.Epoch.after(a.Epoch) && !l.Epoch.after(until) && a.Copies+l.Heard <= max(a.Servers, l.Servers) {
			return false
		}
	}
	return true
}

type session struct{}

func (*session) Observe(at engine.NodeID, fact any) error {
	f, ok := fact.(Told)
	switch {
	case !ok:
	case f.Missed && (f.Session == ownWrites || f.Session == bothGuarantees):
		return engine.Violated("%v's read missed its own write", at)
	case f.Back && (f.Session == monotonic || f.Session == bothGuarantees):
		return engine.Violated("%v read an older value than it had already seen", at)
	}
	return nil
}

// withSession guarantees what that kind of session provides.
func withSession(kind string) engine.Guarantee {
	return engine.Unless(func(p Params) string {
		if p.Session == kind || p.Session == bothGuarantees {
			return ""
		}
		return "session=" + p.Session
	})
}

type ownReads struct{}

func (*ownReads) Observe(at engine.NodeID, fact any) error {
	if f, ok := fact.(Told); ok && f.Missed {
		return engine.Violated("%v's read missed its own write", at)
	}
	return nil
}

type monotonicReads struct{}

func (*monotonicReads) Observe(at engine.NodeID, fact any) error {
	if f, ok := fact.(Told); ok && f.Back {
		return engine.Violated("%v read an older value than it had already seen", at)
	}
	return nil
}

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "beginning", Title: "A follower’s log is a prefix of its leader’s log", Check: checkPrefix}}
}

// checkPrefix compares only a follower's last record with its leader's. Earlier records were checked when they were appended.
func checkPrefix(g *engine.Global) error {
	for id, f := range engine.Each[*server](g) {
		l, up := engine.Find[*server](g, f.epoch().Leader)
		if !up || l == f || l.epoch() != f.epoch() {
			continue
		}
		has := len(f.log)
		if has > len(l.log) {
			if !l.isLeader() { // it is truncating its log for a later epoch, and appends nothing more in this one
				continue
			}
			return engine.Violated("%v has %s, but its leader %v has %s", id, recordCount(has), l.ID, recordCount(len(l.log)))
		}
		if has > 0 && f.log[has-1] != l.log[has-1] {
			return engine.Violated("record %d is %s on %v, but %s on its leader %v", has, f.log[has-1].text(), id, l.log[has-1].text(), l.ID)
		}
	}
	return nil
}
