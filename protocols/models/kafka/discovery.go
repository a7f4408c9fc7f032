package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// discoverCoordinator asks a broker for the group coordinator. A consumer with an assignment keeps it and continues fetching; any other
// must join the group.
func (n *consumer) discoverCoordinator(out *engine.Out) {
	if n.phase < consuming {
		n.phase = discovering
	}
	n.coordinator, n.dialed, n.unanswered = 0, false, 0
	if n.commitsInFlight > 0 { // they may have been lost, so the next commit repeats them
		n.commitsInFlight = 0
		for i := range n.claims {
			n.claims[i].Committed = -1
		}
	}
	n.sendToAnyBroker(FindCoordinator{}, out)
	out.SetTimer(again{}, engine.Second)
}

// onCoordinatorFound handles a FindCoordinator response. Brokers name a dead coordinator until it is fenced, so the consumer first repeats
// the request to the named broker. This models opening a connection to it.
func (n *consumer) onCoordinatorFound(from, coordinator engine.NodeID, out *engine.Out) {
	if n.phase == away || n.coordinator != 0 || coordinator == 0 {
		return
	}
	if coordinator != from {
		if !n.dialed {
			n.dialed = true
			out.Send(coordinator, FindCoordinator{})
			out.SetTimer(again{}, engine.Second)
		}
		return
	}
	n.coordinator = coordinator
	if n.phase == discovering {
		n.join(out)
		return
	}
	out.Note("% discovers that % is the group coordinator.", n.ID, coordinator)
	out.CancelTimer(again{})
	n.beat(out)
	if n.phase == committing {
		n.commit(out)
	}
	n.poll(out)
}

// checkCoordinator runs once per heartbeat interval, and drops a coordinator that has not responded for too long.
func (n *consumer) checkCoordinator(out *engine.Out) {
	if n.coordinator == 0 {
		return
	}
	limit := n.Params.Session
	if n.Params.RequestTimeout > 0 && n.phase != joining {
		limit = min(limit, n.Params.RequestTimeout)
	}
	if silence := engine.Duration(n.unanswered) * n.Params.Heartbeat; silence >= limit {
		out.Note("% has had no response from the coordinator % for %, so it starts coordinator discovery.", n.ID, n.coordinator, silence)
		n.discoverCoordinator(out)
		return
	}
	n.unanswered++
}

// checkLeaders runs once per heartbeat interval, and drops partition leaders that have not responded within the request timeout.
func (n *consumer) checkLeaders(out *engine.Out) {
	for i := range n.claims {
		c := &n.claims[i]
		leader := n.leader(c.Partition).ID
		switch {
		case n.phase < consuming || leader == 0 || c.Next >= 0 && !slices.Contains(n.fetchesInFlight, leader):
			c.Unanswered = 0
		case n.Params.RequestTimeout > 0 && engine.Duration(c.Unanswered)*n.Params.Heartbeat >= n.Params.RequestTimeout:
			out.Note("%'s request to % for % times out. It refreshes its metadata.", n.ID, leader, nameOf(c.Partition))
			n.dropLeader(c, out)
		default:
			c.Unanswered++
		}
	}
}

// dropLeader stops fetching a partition until a metadata response names its leader. The epoch stays, to recognize stale metadata.
func (n *consumer) dropLeader(c *claim, out *engine.Out) {
	if c.Partition < len(n.leaders) {
		n.leaders[c.Partition].ID = 0
	}
	c.Failed, c.Unanswered = true, 0
	n.scheduleRefresh(out)
}

func (n *consumer) scheduleRefresh(out *engine.Out) {
	if !n.refreshing {
		n.refreshing = true
		out.SetTimerIn(metadataBackoff{}, n.pauses.Next(retryBackoff(), out))
	}
}

// refresh requests metadata, with backoff, until each of its partitions has a leader.
func (n *consumer) refresh(out *engine.Out) {
	n.refreshing = false
	if slices.ContainsFunc(n.claims, func(c claim) bool { return n.leader(c.Partition).ID == 0 }) {
		n.sendToAnyBroker(Metadata{}, out)
		n.scheduleRefresh(out)
		n.poll(out) // an automatic commit may be due
	}
}

// closed handles a connection that a broker has closed or refused.
func (n *consumer) closed(broker engine.NodeID, out *engine.Out) {
	n.fetchesInFlight = without(n.fetchesInFlight, broker)
	if n.phase == away {
		return
	}
	for i := range n.claims {
		if c := &n.claims[i]; n.leader(c.Partition).ID == broker {
			out.NoteOne(!c.Failed, "% loses its connection to %, the leader of %. It refreshes its metadata.", n.ID, broker, nameOf(c.Partition))
			n.dropLeader(c, out)
		}
	}
	if n.coordinator == broker {
		out.Note("% loses its connection to the group coordinator.", n.ID)
		n.discoverCoordinator(out)
	}
}
