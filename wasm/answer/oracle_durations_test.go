package answer_test

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// judgeDurations bounds a failover's time from both sides. The cluster can't have served a request during it. Nor can it begin later
// than a blamed fault since which the winner has heard nothing from the old leader, and no request has been served.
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
	a, quiet := o.accountOf(card), max(old.At, served, o.lastHeard(won.Node, old.Node, began)-slack)
	var earlier []flaw
	for i, m := range o.moves {
		switch {
		case a.named.has(i) && max(m.At-began, began-m.At) <= slack:
			return nil
		case a.blamed.has(i) && old.Happened() && quiet < m.At && m.At < began:
			earlier = flawed(wrongDuration, "the failover is said to begin at %v, but %v has not heard from %v since %v", began, won.Node, old.Node, m)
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

// lastHeard returns when a node last handled a message from a peer, up to a time.
func (o *oracle) lastHeard(node, peer engine.NodeID, until engine.Time) engine.Time {
	for k := o.run.CountAt(until); k > 0; k-- {
		if e := o.run.Trace().Event(k); e.Kind == sim.KindRecv && e.From == peer && o.run.Head().Global().IDs[e.Node] == node {
			return e.At
		}
	}
	return 0
}
