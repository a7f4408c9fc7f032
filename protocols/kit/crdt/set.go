package crdt

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/version"
)

// A Change is the latest add or remove of an item.
type Change struct {
	Item    string
	Stamp   engine.Time
	Name    version.Dot // the change's ID, which breaks timestamp ties
	Removed bool
}

// An LWWSet is a set in which the latest change to each item wins. It is sorted by item.
type LWWSet []Change

// Merge keeps the later change to each item.
func (s LWWSet) Merge(o LWWSet) LWWSet {
	m := append(LWWSet(nil), s...)
	for _, c := range o {
		i := 0
		for i < len(m) && m[i].Item < c.Item {
			i++
		}
		switch {
		case i == len(m) || m[i].Item != c.Item:
			m = order.Insert(m, i, c)
		case cmp.Or(cmp.Compare(m[i].Stamp, c.Stamp), m[i].Name.Compare(c.Name)) < 0:
			m[i] = c
		}
	}
	return m
}

// Items returns the items in the set, sorted.
func (s LWWSet) Items() (all []string) {
	for _, c := range s {
		if !c.Removed {
			all = append(all, c.Item)
		}
	}
	return all
}

// A Tag identifies one add of an item.
type Tag struct {
	Item string
	Name version.Dot // the add's ID
}

func (t Tag) compare(u Tag) int { return cmp.Or(cmp.Compare(t.Item, u.Item), t.Name.Compare(u.Name)) }

// An ORSet is an observed-remove set. A remove cancels only the adds that it has seen, so an add wins over a concurrent remove.
type ORSet struct {
	Tags []Tag           // adds that have not been removed. Invariant: sorted
	Seen version.Context // every add seen so far, including removed ones
}

// Add adds an item. The new tag replaces the same node's earlier tags for that item.
func (s ORSet) Add(item string, name version.Dot) ORSet {
	return s.without(func(t Tag) bool { return t.Item == item && t.Name.Node == name.Node }).
		Merge(ORSet{Tags: []Tag{{item, name}}, Seen: version.Context{}.With(name)})
}

// Remove removes all current tags of an item.
func (s ORSet) Remove(item string) ORSet {
	return s.without(func(t Tag) bool { return t.Item == item })
}

func (s ORSet) without(gone func(Tag) bool) ORSet {
	left := ORSet{Seen: s.Seen}
	for _, t := range s.Tags {
		if !gone(t) {
			left.Tags = append(left.Tags, t)
		}
	}
	return left
}

// Merge keeps a tag if both sets have it, or if one has it and the other has never seen it. A tag that a set has seen but doesn't have was
// removed.
func (s ORSet) Merge(o ORSet) ORSet {
	m := s.without(func(t Tag) bool { return o.Seen.Has(t.Name) && !o.has(t) })
	for _, t := range o.Tags {
		if !s.Seen.Has(t.Name) {
			i := 0
			for i < len(m.Tags) && m.Tags[i].compare(t) < 0 {
				i++
			}
			m.Tags = order.Insert(m.Tags, i, t)
		}
	}
	m.Seen = s.Seen.Merge(o.Seen)
	return m
}

func (s ORSet) has(t Tag) bool {
	for _, u := range s.Tags {
		if u == t {
			return true
		}
	}
	return false
}

// Items returns the items in the set, sorted.
func (s ORSet) Items() (all []string) {
	for i, t := range s.Tags {
		if i == 0 || s.Tags[i-1].Item != t.Item {
			all = append(all, t.Item)
		}
	}
	return all
}
