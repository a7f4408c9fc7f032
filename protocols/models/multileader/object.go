package multileader

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/crdt"
	"quorumlab/protocols/kit/version"
)

// An Object is a leader's state for one key: a register, a set and a counter. The register and the set each use the CRDT with which they
// were first written, and the other fields stay empty.
type Object struct {
	Key  string
	Seen version.Context // every write merged so far, including those that were discarded

	Last     crdt.LWWRegister // registers=lww
	Siblings crdt.MVRegister  // registers=siblings

	Observed crdt.ORSet      // sets=observed
	Stamped  crdt.LWWSet     // sets=lww
	Lists    crdt.MVRegister // sets=union: each value is a whole set

	Counter crdt.PNCounter
}

// registers returns the policy under which the register was first written, or now if it has never been written.
func (o *Object) registers(now string) string {
	switch {
	case len(o.Siblings) > 0:
		return siblings
	case o.Last.Write.Name.N > 0:
		return lww
	}
	return now
}

// sets is like registers, for the set.
func (o *Object) sets(now string) string {
	switch {
	case len(o.Lists) > 0:
		return union
	case len(o.Stamped) > 0:
		return lww
	case len(o.Observed.Seen) > 0:
		return observed
	}
	return now
}

// writes returns the writes whose values the register holds.
func (o *Object) writes() []crdt.Write {
	if o.registers(siblings) == siblings {
		return o.Siblings
	}
	return []crdt.Write{o.Last.Write}
}

// values returns the register's values.
func (o *Object) values() []string {
	if len(o.Siblings) > 0 {
		return o.Siblings.Values()
	}
	return o.Last.Write.Values
}

// items returns the set's items, sorted.
func (o *Object) items() []string {
	switch o.sets(observed) {
	case union:
		return sortedUnique(o.Lists.Values())
	case lww:
		return o.Stamped.Items()
	}
	return o.Observed.Items()
}

// sortedUnique returns the items sorted and without duplicates.
func sortedUnique(items []string) (all []string) {
	for _, item := range items {
		if !slices.Contains(all, item) {
			all = append(all, item)
		}
	}
	order.Strings(all)
	return all
}

// hasCounter reports whether the counter has ever been used.
func (o *Object) hasCounter() bool { return len(o.Counter.Up)+len(o.Counter.Down) > 0 }

// text formats the object's contents for narration and views.
func (o *Object) text() string {
	all := append(append([]string(nil), o.values()...), o.items()...)
	if o.hasCounter() {
		all = append(all, strconv.Itoa(o.Counter.Value()))
	}
	return formatValues(all)
}

// describe returns a clause for narration: "cart = bread, milk" or "cart is empty".
func (o *Object) describe() string {
	if len(o.values())+len(o.items()) == 0 && !o.hasCounter() {
		return o.Key + " is empty"
	}
	return o.Key + " = " + o.text()
}

// same reports whether reads of o and p return the same results.
func (o *Object) same(p *Object) bool {
	return o.Counter.Value() == p.Counter.Value() && slices.Equal(o.values(), p.values()) && slices.Equal(o.items(), p.items())
}

// merged returns the merge of two states of a key.
func (p *Params) merged(a, b *Object) Object {
	m := Object{Key: a.Key, Seen: a.Seen.Merge(b.Seen), Last: p.lwwWinner(a.Last, b.Last), Siblings: a.Siblings.Merge(b.Siblings),
		Observed: a.Observed.Merge(b.Observed), Stamped: a.Stamped.Merge(b.Stamped), Lists: a.Lists.Merge(b.Lists), Counter: a.Counter.Merge(b.Counter)}
	if p.AddsUp {
		m.Counter = crdt.PNCounter{Up: addedUp(a.Counter.Up, b.Counter.Up), Down: addedUp(a.Counter.Down, b.Counter.Down)}
	}
	if p.RemovesByName {
		m.Observed = removeByName(a.Observed, b.Observed).Merge(removeByName(b.Observed, a.Observed))
	}
	return m
}

// lwwWinner returns the write that wins under last-write-wins.
func (p *Params) lwwWinner(stored, incoming crdt.LWWRegister) crdt.LWWRegister {
	if p.ArrivalWins && stored.Stamp == incoming.Stamp && stored.Write.Name.N > 0 {
		return stored
	}
	return stored.Merge(incoming)
}

// addedUp implements the adds-up bug: it sums per-leader counts instead of taking their maximum.
func addedUp(a, b crdt.GCounter) crdt.GCounter {
	for _, p := range b {
		a = a.Add(p.At, p.N)
	}
	return a
}

// removeByName implements the removes-by-name bug: it removes from s every item that o once had and has removed, including adds that o has
// not seen.
func removeByName(s, o crdt.ORSet) crdt.ORSet {
	left, has := s, o.Items()
	for _, t := range s.Tags {
		if o.Seen.Has(t.Name) && !slices.Contains(has, t.Item) {
			left = left.Remove(t.Item)
		}
	}
	return left
}

// timestamp returns the latest timestamp in the object.
func (o *Object) timestamp() engine.Time {
	latest := o.Last.Stamp
	for _, c := range o.Stamped {
		latest = max(latest, c.Stamp)
	}
	return latest
}
