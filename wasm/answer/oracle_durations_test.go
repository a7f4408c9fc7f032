package answer_test

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// judgeDurations bounds a failover's time from both sides. The cluster can't have served a request during it. Nor can it begin later
// than a blamed fault since which no majority has heard from the old leader, and no request has been served.
func (o *oracle) judgeDurations(card *outcome) []flaw {
	i := slices.IndexFunc(card.Counters, func(c counter) bool { return c.Name == "Failover time" && c.Note == "" && c.Value != "–" })
	if i < 0 {
		return nil
	}
	statuses := o.run.Head().Snapshot(nil).Past.Statuses()
	won := statuses.Last(engine.Is("leader"))
	if !won.Happened() { // the engine has no such status
		return nil
	}
	old := statuses.Before(won).Last(engine.Is("leader"))
	took := engine.Time(amountOf(card.Counters[i].Value) * float64(engine.Second))
	began, slack := won.At-took, max(engine.Time(50*engine.Millisecond), took/100) // for rounding, and for messages in flight
	served := o.lastServed(won.At)
	if served > 0 && served > began+slack {
		return flawed(wrongDuration, "the failover is said to begin at %v, but a request of %v is served", began, served)
	}
	a, quiet := o.accountOf(card), max(old.At, served, o.lastHeard(old.Node, began)-slack)
	var earlier []flaw
	for i, m := range o.moves {
		switch {
		case a.named.has(i) && max(m.At-began, began-m.At) <= slack:
			return nil
		case a.blamed.has(i) && old.Happened() && quiet < m.At && m.At < began:
			earlier = flawed(wrongDuration, "the failover is said to begin at %v, but no majority has heard from %v since %v", began, old.Node, m)
		}
	}
	return earlier
}

// lastServed returns when the last request was sent that took time and was acknowledged before a moment.
// A registry's callers need no leader, so their requests show nothing.
func (o *oracle) lastServed(before engine.Time) (at engine.Time) {
	if slices.Contains([]string{"consul", "etcd", "zookeeper"}, o.script.Cluster.Protocol.Name) {
		return 0
	}
	for _, op := range o.own().ops {
		if op.Succeeded() && op.CallAt < op.ReturnAt && op.ReturnAt < before {
			at = max(at, op.CallAt)
		}
	}
	return at
}

// lastHeard returns the latest time since which a majority of the servers has handled a message from a leader, up to a time. The
// leader counts as one of them.
func (o *oracle) lastHeard(leader engine.NodeID, until engine.Time) engine.Time {
	ids := o.run.Head().Global().IDs
	unheard := slices.DeleteFunc(slices.Clone(ids), func(id engine.NodeID) bool { return id.Letter() != leader.Letter() })
	minority := (len(unheard) - 1) / 2
	for k := o.run.CountAt(until); k > 0; k-- {
		if e := o.run.Trace().Event(k); e.Kind == sim.KindRecv && e.From == leader {
			unheard = slices.DeleteFunc(unheard, func(id engine.NodeID) bool { return id == leader || id == ids[e.Node] })
			if len(unheard) <= minority {
				return e.At
			}
		}
	}
	return 0
}
