package crdt

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/version"
)

// A Write is one write to a register. It has no values for a delete, and several for a list.
type Write struct {
	Name   version.Dot     // the write's ID; zero for none
	Seen   version.Context // its causal context: itself, the writes that it overwrote, and their contexts
	Values []string
}

// Over returns a write that overwrites the writes in was.
func Over(was []Write, name version.Dot, values ...string) Write {
	w := Write{Name: name, Values: values}
	for i := range was {
		w.Seen = w.Seen.Merge(was[i].Seen)
	}
	w.Seen = w.Seen.With(name)
	return w
}

// An LWWRegister is a last-write-wins register. Ties between timestamps are broken by write ID, so all replicas pick the same winner.
type LWWRegister struct {
	Stamp engine.Time
	Write Write
}

// Merge keeps the later write and discards the other.
func (r LWWRegister) Merge(o LWWRegister) LWWRegister {
	if cmp.Or(cmp.Compare(r.Stamp, o.Stamp), r.Write.Name.Compare(o.Write.Name)) < 0 {
		return o
	}
	return r
}

// An MVRegister is a multi-value register, which keeps concurrent writes as siblings. They are sorted by write ID.
type MVRegister []Write

// Merge keeps every write that no other write has overwritten.
func (r MVRegister) Merge(o MVRegister) (m MVRegister) {
	for _, from := range [][]Write{r, o} {
		for i := range from {
			if w := &from[i]; !r.replaces(w) && !o.replaces(w) {
				m = m.insert(w)
			}
		}
	}
	return m
}

// replaces reports whether a write in r has overwritten w.
func (r MVRegister) replaces(w *Write) bool {
	for i := range r {
		if r[i].Name != w.Name && r[i].Seen.Has(w.Name) {
			return true
		}
	}
	return false
}

func (r MVRegister) insert(w *Write) MVRegister {
	i := 0
	for i < len(r) && r[i].Name.Compare(w.Name) < 0 {
		i++
	}
	if i < len(r) && r[i].Name == w.Name {
		return r
	}
	return order.Insert(r, i, *w)
}

// Values returns the values of all siblings, in write ID order.
func (r MVRegister) Values() (all []string) {
	for i := range r {
		all = append(all, r[i].Values...)
	}
	return all
}
