package multileader

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/crdt"
	"quorumlab/protocols/kit/version"
)

// key returns the key of a command.
func key(what any) string {
	switch c := what.(type) {
	case Put:
		return c.Key
	case Get:
		return c.Key
	case Delete:
		return c.Key
	case Add:
		return c.Key
	case Remove:
		return c.Key
	case Items:
		return c.Key
	case Increment:
		return c.Key
	case Decrement:
		return c.Key
	case Count:
		return c.Key
	}
	return ""
}

// apply executes a command on an object. It returns the ID of the write, or the zero Dot if nothing changed.
func (n *leader) apply(o *Object, what any, now engine.Time, out *engine.Out) (result any, change version.Dot) {
	change = o.Seen.Next(n.ID)
	switch c := what.(type) {
	case Get:
		return Values{o.values()}, version.Dot{}
	case Items:
		return Values{o.items()}, version.Dot{}
	case Count:
		return Number{o.Counter.Value()}, version.Dot{}
	case Put:
		n.write(o, []string{c.Value}, change, now, out)
	case Delete:
		n.write(o, nil, change, now, out)
	case Add:
		n.updateSet(o, c.Item, false, change, now, out)
	case Remove:
		n.updateSet(o, c.Item, true, change, now, out)
	case Increment:
		o.Counter = o.Counter.Add(n.ID, c.By)
	case Decrement:
		if left := o.Counter.Value(); c.IfEnough && left < c.By {
			return TooFew{left}, version.Dot{}
		}
		o.Counter = o.Counter.Add(n.ID, -c.By)
	}
	o.Seen = o.Seen.With(change)
	out.Note("% acknowledges the write. Locally, %.", n.ID, o.describe())
	return Done{}, change
}

// write sets the register's value, or clears it if values is empty.
func (n *leader) write(o *Object, values []string, name version.Dot, now engine.Time, out *engine.Out) {
	w := crdt.Over(o.writes(), name, values...)
	if o.registers(n.Params.Registers) == siblings {
		o.Siblings = crdt.MVRegister{w}
		return
	}
	mine := crdt.LWWRegister{Stamp: n.timestamp(now, out), Write: w}
	if o.Last = n.Params.lwwWinner(o.Last, mine); o.Last.Write.Name != name {
		out.Observe(Discarded{o.Key, values, o.Last.Write.Values})
		rememberDiscard(o, mine.Stamp, out)
		out.Note("% silently discards % (timestamp %): the last write wins, and it already stores % (timestamp %).",
			n.ID, formatWrite(values), mine.Stamp.String(), formatWrite(o.Last.Write.Values), o.Last.Stamp.String())
	}
}

// updateSet adds an item to the set or removes it.
func (n *leader) updateSet(o *Object, item string, removes bool, name version.Dot, now engine.Time, out *engine.Out) {
	switch rule := o.sets(n.Params.Sets); {
	case rule == union:
		items := slices.DeleteFunc(o.items(), func(x string) bool { return x == item })
		if !removes {
			items = sortedUnique(append(items, item))
		}
		o.Lists = crdt.MVRegister{crdt.Over(o.Lists, name, items...)}
	case rule == lww:
		o.Stamped = o.Stamped.Merge(crdt.LWWSet{{Item: item, Stamp: n.timestamp(now, out), Name: name, Removed: removes}})
		delete(n.added, itemKey(o.Key, item))
		if !removes {
			n.added[itemKey(o.Key, item)] = name
			if !slices.Contains(o.items(), item) { // an earlier remove has a later timestamp
				out.Observe(Dropped{o.Key, item, name, o.Seen})
			}
		}
	case removes:
		o.Observed = o.Observed.Remove(item)
	default:
		o.Observed = o.Observed.Add(item, name)
	}
}

// timestamp issues the timestamp for a write.
func (n *leader) timestamp(now engine.Time, out *engine.Out) engine.Time {
	switch n.Params.Stamps {
	case hybrid:
		n.latest = max(now, n.latest+1)
	case chosen:
		n.latest += engine.Time(out.Choose(3))
	default:
		n.latest = now
	}
	return n.latest
}
