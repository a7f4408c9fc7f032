package multileader

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/crdt"
	"quorumlab/protocols/kit/keyed"
)

func auditor() engine.Audit {
	return engine.Audit{Lost: lostWrites, Duplicated: duplicateWrites, Stale: registers(isAbsent).Stale, FailedButApplied: failedWrites,
		Overwrites: true}
}

// lostWrites finds acknowledged changes that no leader still has. A write that last-write-wins discarded unseen is lost even if the winner
// was concurrent.
func lostWrites(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	gone := map[engine.OpID]bool{}
	for _, c := range engine.Each[*client](g) {
		for i := range c.wrote {
			gone[c.wrote[i].Op] = c.wrote[i].overruled(g)
		}
	}
	for _, h := range registers(staysRemoved).Lost(g, ops) {
		gone[h.Op] = true
	}
	// A counter's shortfall is attributed to its first operations. Those stay the same as the run goes on, so no loss counts twice.
	remaining := mergedTallies(g, ops, true)
	for i := len(ops) - 1; i >= 0; i-- {
		o := &ops[i]
		if t, by := tallyOf(o.In); by > 0 && o.Acknowledged() {
			gone[o.ID] = remaining[t] < by
			if !gone[o.ID] {
				remaining[t] -= by
			}
		}
	}
	for i := range ops {
		o := &ops[i]
		if gone[o.ID] {
			lost = append(lost, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s was acknowledged, but has been lost", o.Client, engine.Print(o.In))})
		}
	}
	return lost
}

// registers returns the audit of the registers, and of each item of a set as a register of its own. removed says when the removal of an
// item counts as being in effect.
func registers(removed func(g *engine.Global, set, item string) bool) engine.Audit {
	return keyed.Store{Accesses: itemAccesses, Survivors: func(g *engine.Global) func(key, value string) bool {
		return func(key, value string) bool {
			switch set, item, isItem := strings.Cut(key, "\x00"); {
			case !isItem:
				return anyReplica(g, key, func(o *Object) bool { return o.stores(value) })
			case value == present:
				return !isAbsent(g, set, item)
			default:
				return removed(g, set, item)
			}
		}
	}}.Audit()
}

// stores reports whether the register has a write of a value, or a delete for "".
func (o *Object) stores(value string) bool {
	return slices.ContainsFunc(o.writes(), func(w crdt.Write) bool {
		return slices.Contains(w.Values, value) || value == "" && len(w.Values) == 0
	})
}

func isAbsent(g *engine.Global, set, item string) bool {
	return !anyReplica(g, set, func(o *Object) bool { return slices.Contains(o.items(), item) })
}

// staysRemoved reports whether a removal has not been undone. In an observed-remove set it never is: it only applies to the additions that
// it has seen.
func staysRemoved(g *engine.Global, set, item string) bool {
	return anyReplica(g, set, func(o *Object) bool { return o.sets(observed) == observed || !slices.Contains(o.items(), item) })
}

// present is the value of an item that is in its set.
const present = "present"

func itemKey(set, item string) string { return set + "\x00" + item }

// itemAccesses extends keyAccesses to sets. A counter's value does not show which operations it includes, so its reads are not checked.
func itemAccesses(in, out any) []engine.Access {
	switch c := in.(type) {
	case Add:
		return keyed.Write(itemKey(c.Key, c.Item), present)
	case Remove:
		return keyed.Write(itemKey(c.Key, c.Item), "")
	case Items:
		read, _ := out.(Values)
		all := []engine.Access{{Key: itemKey(c.Key, ""), Prefix: true}}
		for _, item := range read.Values {
			all = append(all, engine.Access{Key: itemKey(c.Key, item), Value: present})
		}
		return all
	}
	return keyAccesses(in, out)
}

// A tally is the increments or the decrements of a counter.
type tally struct {
	Key  string
	Down bool
}

// tallyOf returns what an operation counts; by is 0 if it counts nothing.
func tallyOf(in any) (t tally, by int) {
	switch c := in.(type) {
	case Increment:
		return tally{c.Key, false}, c.By
	case Decrement:
		return tally{c.Key, true}, c.By
	}
	return t, 0
}

// mergedTallies returns the tallies that the leaders will converge on.
func mergedTallies(g *engine.Global, ops []engine.Op, inFlight bool) map[tally]int {
	all := map[tally]int{}
	for i := range ops {
		t, by := tallyOf(ops[i].In)
		if _, known := all[t]; by == 0 || known {
			continue
		}
		var merged crdt.PNCounter
		for _, id := range g.IDs {
			merged = merged.Merge(objectAt(g, id, t.Key).Counter)
		}
		if inFlight {
			for _, o := range objectsInFlight(g, t.Key) {
				merged = merged.Merge(o.Counter)
			}
		}
		all[tally{t.Key, false}], all[tally{t.Key, true}] = merged.Up.Value(), merged.Down.Value()
	}
	return all
}

// duplicateWrites attributes a counter's surplus to its first operations.
func duplicateWrites(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	surplus := mergedTallies(g, ops, false)
	for i := range ops {
		if t, by := tallyOf(ops[i].In); !ops[i].Refused() {
			surplus[t] -= by
		}
	}
	for i := range ops {
		o := &ops[i]
		if t, by := tallyOf(o.In); by > 0 && !o.Refused() && surplus[t] > 0 {
			surplus[t] -= by
			duplicated = append(duplicated, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s was counted more than once", o.Client, engine.Print(o.In))})
		}
	}
	return duplicated
}

// failedWrites finds the changes that timed out and took effect. A counter's other operations account for its value first.
func failedWrites(g *engine.Global, ops []engine.Op) []engine.Harm {
	applied, surplus := registers(isAbsent).FailedButApplied(g, ops), mergedTallies(g, ops, false)
	for i := range ops {
		if t, by := tallyOf(ops[i].In); !ops[i].Failed() {
			surplus[t] -= by
		}
	}
	for i := range ops {
		o := &ops[i]
		if t, by := tallyOf(o.In); by > 0 && o.Unsure && surplus[t] >= by {
			surplus[t] -= by
			applied = append(applied, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s failed, but took effect", o.Client, engine.Print(o.In))})
		}
	}
	return applied
}

// objectsInFlight returns a key's states that are in flight between leaders.
func objectsInFlight(g *engine.Global, key string) (objects []*Object) {
	for _, m := range g.InFlight() {
		s, _ := m.Body.(State)
		for i := range s.Objects {
			if s.Objects[i].Key == key {
				objects = append(objects, &s.Objects[i])
			}
		}
	}
	return objects
}
