package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// An effect is what a write leaves on a disk: a charge to a card, or one more version of the row.
type effect struct {
	Card  string
	Price int
}

var rowEffect = effect{}

// A write is an effect with the call that caused it.
type write struct {
	Effect effect
	Source Key
}

func effectOf(o *engine.Op) (e effect, writes bool) {
	switch in := o.In.(type) {
	case Charge:
		return effect(in), true
	case Update:
		return rowEffect, true
	}
	return effect{}, false
}

// tally counts the effects that the services store. The disk does not record which operation caused an effect, so tally traces this through
// the nodes' memory. Effects whose trace was lost in a crash are untraced.
func tally(g *engine.Global) (traced map[engine.OpID]int, untraced map[effect]int) {
	traced, untraced = map[engine.OpID]int{}, map[effect]int{}
	for i, node := range g.Nodes {
		var b ledger
		if s, up := node.(*service); up {
			b = s.ledger
		} else if d := g.Disk(i); d != nil && g.IDs[i].Letter() == 'n' {
			b.read(d)
		}
		untraced[rowEffect] += b.version
		for _, e := range b.charges {
			untraced[effect{e.Card, e.Price}]++
		}
		for _, w := range b.applied {
			if op, known := operationOf(g, w.Source); known {
				traced[op]++
				untraced[w.Effect]--
			}
		}
	}
	return traced, untraced
}

// operationOf follows a call back along the chain to the visitor's operation.
func operationOf(g *engine.Global, id Key) (op engine.OpID, known bool) {
	if c, up := engine.Find[*clientPool](g, id.Of); up {
		return c.writes.get(id)
	}
	if s, up := engine.Find[*service](g, id.Of); up {
		if source, forwarded := s.forwarded.get(id); forwarded {
			return operationOf(g, source)
		}
	}
	return 0, false
}

// lostWrites finds acknowledged writes without an effect. Untraced effects are credited to the earliest ones.
func lostWrites(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	traced, untraced := tally(g)
	for i := range ops {
		o := &ops[i]
		if e, writes := effectOf(o); writes && o.Acknowledged() && traced[o.ID] == 0 {
			if untraced[e]--; untraced[e] < 0 {
				lost = append(lost, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s was acknowledged but has been lost", o.Client, engine.Print(o.In))})
			}
		}
	}
	return lost
}

// duplicatedWrites finds writes with more than one effect. Untraced effects are first credited to writes that have none, even those
// with an unknown outcome. What is left proves one duplicate, so after a crash the count is a lower bound.
func duplicatedWrites(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	traced, untraced := tally(g)
	for i := range ops {
		e, writes := effectOf(&ops[i])
		switch n := traced[ops[i].ID]; {
		case writes && n == 0 && !ops[i].Refused():
			untraced[e]--
		case n > 1:
			untraced[e] = 0 // the rest may be further copies of this write
		}
	}
	for i := range ops {
		o := &ops[i]
		if e, writes := effectOf(o); writes && (traced[o.ID] > 1 || untraced[e] > 0) {
			untraced[e] = 0
			duplicated = append(duplicated, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s took effect more than once", o.Client, engine.Print(o.In))})
		}
	}
	return duplicated
}

// failedWrites finds writes that took effect although their calls failed. Untraced effects are first credited to the writes that have
// not failed.
func failedWrites(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	traced, untraced := tally(g)
	for i := range ops {
		if e, writes := effectOf(&ops[i]); writes && !ops[i].Failed() && traced[ops[i].ID] == 0 {
			untraced[e]--
		}
	}
	for i := range ops {
		o := &ops[i]
		e, writes := effectOf(o)
		switch {
		case !writes || !o.Failed():
			continue
		case traced[o.ID] > 0:
		case o.Unsure && untraced[e] > 0:
			untraced[e]--
		default:
			continue
		}
		applied = append(applied, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s failed, but took effect", o.Client, engine.Print(o.In))})
	}
	return applied
}
