package replication

import (
	"slices"

	"quorumlab/protocols/engine"
)

// What servers and clients observe.
type (
	// Acked: a leader has answered a write that so many of the servers have.
	Acked struct {
		Record  Record
		Epoch   Epoch
		Copies  int
		Servers int
	}
	// Leads: a server begins an epoch with a log, after it has heard of so many of the servers, itself among them.
	Leads struct {
		Epoch   Epoch
		Writes  []Write
		Heard   int
		Servers int
	}
	// Told: a client has an answer to a read, and whether it is older than what it had seen, or had written.
	Told struct {
		Session      string
		Back, Missed bool
	}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "kept", Title: "What enough servers had when it was answered is in the log of every later leader", New: func() engine.Observer { return &kept{} }},
		{Name: "session", Title: "No answer is older than its session allows", New: func() engine.Observer { return &session{} }},
	}
}

// A kept knows what was answered, and with which log each epoch began.
type kept struct {
	Acked []Acked
	Began []Leads
}

func (k *kept) Observe(_ engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Acked:
		if f.Copies == 1 {
			return nil // nobody but its leader has to have it: that is no promise
		}
		k.Acked = append(k.Acked, f)
	case Leads:
		k.Began = append(k.Began, f) // once more after a restart, with as much at least
	default:
		return nil
	}
	for i := range k.Acked {
		for j := range k.Began {
			if a, l := &k.Acked[i], &k.Began[j]; l.Epoch.after(a.Epoch) && !slices.Contains(l.Writes, a.Record.Write) && k.promised(a, l.Epoch) {
				return engine.Violated("%v was told that %s is kept, and %v, which leads epoch %d, does not have it",
					a.Record.Write.Client, a.Record.text(), l.Epoch.Leader, l.Epoch.Number)
			}
		}
	}
	return nil
}

// promised tells whether each epoch between an answer and a later leader has heard of enough servers: then one of them had the write.
func (k *kept) promised(a *Acked, until Epoch) bool {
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
	case f.Missed && (f.Session == ownWrites || f.Session == bothPromises):
		return engine.Violated("%v does not see its own write", at)
	case f.Back && (f.Session == monotonic || f.Session == bothPromises):
		return engine.Violated("%v sees something older than before", at)
	}
	return nil
}

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "beginning", Title: "Who follows a leader has a beginning of its log", Check: beginning}}
}

// beginning looks at the last record that a follower has: it was put behind those before it.
func beginning(g *engine.Global) error {
	for id, f := range engine.Each[*server](g) {
		l, up := engine.Find[*server](g, f.epoch().Leader)
		if !up || l == f || l.epoch() != f.epoch() {
			continue
		}
		has := len(f.log)
		if has > len(l.log) {
			if !l.leads() { // it has begun to cut its log for a later epoch, and writes nothing more in this one
				continue
			}
			return engine.Violated("%v follows %v and has %s, %v has %s", id, l.ID, counted(has), l.ID, counted(len(l.log)))
		}
		if has > 0 && f.log[has-1] != l.log[has-1] {
			return engine.Violated("record %d is %s at %v, and %s at %v, which it follows", has, f.log[has-1].text(), id, l.log[has-1].text(), l.ID)
		}
	}
	return nil
}
