package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// onGroupResponse handles the responses of the group membership protocol.
func (n *consumer) onGroupResponse(from engine.NodeID, event any, out *engine.Out) {
	if e, ok := event.(FindCoordinatorResponse); ok {
		n.onCoordinatorFound(from, e.Coordinator, out)
		return
	}
	if from != n.coordinator {
		return // the response came over a connection that the consumer has closed
	}
	n.unanswered = 0
	switch e := event.(type) {
	case JoinGroupResponse:
		n.joined(e, out)
	case SyncGroupResponse:
		n.synced(e, out)
	case OffsetFetchResponse:
		n.onCommittedOffsets(e, out)
	case HeartbeatResponse:
		n.onGroupError(e.Error, out)
	case OffsetCommitResponse:
		n.committed(e.Error, out)
	}
}

// startRequestTimer arms the timeout for a request to the coordinator.
func (n *consumer) startRequestTimer(out *engine.Out) {
	if n.Params.RequestTimeout > 0 {
		out.SetTimer(again{}, n.Params.RequestTimeout)
	}
}

// again handles a request timeout by retrying or by rediscovering the coordinator.
func (n *consumer) again(out *engine.Out) {
	switch {
	case n.phase == away:
	case n.phase == fetchingOffsets:
		out.Send(n.coordinator, OffsetFetch{})
		n.startRequestTimer(out)
	default:
		if n.coordinator != 0 {
			out.Note("%'s request to the coordinator % times out, so it starts coordinator discovery.", n.ID, n.coordinator)
		}
		n.discoverCoordinator(out)
	}
}

// join discards buffered records and sends JoinGroup.
func (n *consumer) join(out *engine.Out) {
	owned := make([]int, len(n.claims))
	for i, c := range n.claims {
		owned[i] = c.Partition
	}
	n.phase, n.rejoins = joining, false
	n.buffer, n.batch = nil, nil
	out.CancelTimer(worked{})
	out.CancelTimer(maxPoll{})
	out.Send(n.coordinator, JoinGroup{n.member, owned})
	out.SetTimer(again{}, n.Params.MaxPollInterval+5*engine.Second)
}

// joined handles a JoinGroup response. The group leader computes the assignment and sends it with its SyncGroup.
func (n *consumer) joined(e JoinGroupResponse, out *engine.Out) {
	switch {
	case n.phase != joining:
		return
	case e.Error == unknownMember, e.Error == memberRequired:
		n.member = e.Member // 0, or the member ID to rejoin with
		n.join(out)
		return
	case e.Error != "":
		n.discoverCoordinator(out)
		return
	}
	n.phase, n.member, n.generation = syncing, e.Member, e.Generation
	m := SyncGroup{Member: n.member, Generation: n.generation}
	if len(e.Members) > 0 {
		m.Shares = n.computeAssignment(e.Members)
		out.Note("%, the group leader, assigns the partitions with the % assignor.", n.ID, n.Params.Assignor)
	}
	out.Send(n.coordinator, m)
	out.SetTimer(beat{}, n.Params.Heartbeat)
	n.startRequestTimer(out)
}

func (n *consumer) computeAssignment(members []JoinedMember) []Share {
	subscriptions, shares := make([]subscription, len(members)), make([]Share, len(members))
	for i, m := range members {
		shares[i].Member = m.Member
		subscriptions[i].Topics = []int{0}
		for _, p := range m.Owned {
			subscriptions[i].Owned = append(subscriptions[i].Owned, topicPartition{0, p})
		}
	}
	for i, ps := range assign(n.Params.Assignor, []int{len(n.leaders)}, subscriptions) {
		for _, p := range ps {
			shares[i].Partitions = append(shares[i].Partitions, p.Partition)
		}
	}
	return shares
}

// synced takes the member's assignment and requests the committed offsets.
func (n *consumer) synced(e SyncGroupResponse, out *engine.Out) {
	if n.phase != syncing {
		return
	}
	n.claims = nil
	if e.Error != "" {
		n.onGroupError(e.Error, out)
		if n.phase == syncing {
			n.join(out)
		}
		return
	}
	for _, p := range e.Partitions {
		n.claims = append(n.claims, claim{Partition: p, Next: -1, Position: -1, Committed: -1})
	}
	n.phase = fetchingOffsets
	out.Send(n.coordinator, OffsetFetch{})
	n.startRequestTimer(out)
}

// onCommittedOffsets starts consuming from the committed offsets.
func (n *consumer) onCommittedOffsets(e OffsetFetchResponse, out *engine.Out) {
	if n.phase != fetchingOffsets {
		return
	}
	if e.Error != "" {
		n.discoverCoordinator(out)
		return
	}
	out.CancelTimer(again{})
	n.phase = consuming
	for i := range n.claims {
		c := &n.claims[i]
		if c.Partition < len(e.Offsets) && e.Offsets[c.Partition] >= 0 {
			c.Next = e.Offsets[c.Partition]
			c.Position, c.Committed = c.Next, c.Next
			out.Observe(Committed{c.Partition, c.Next})
		}
	}
	n.resetOffsets(out)
	n.poll(out)
}

// resetOffsets applies auto-offset-reset to partitions that have no position.
func (n *consumer) resetOffsets(out *engine.Out) {
	if slices.ContainsFunc(n.claims, func(c claim) bool { return n.leader(c.Partition).ID == 0 }) {
		n.scheduleRefresh(out)
	}
	for i := range n.claims {
		switch c := &n.claims[i]; {
		case c.Next >= 0:
		case n.Params.AutoOffsetReset == resetEarliest:
			n.reset(c.Partition, 0, out)
		case n.leader(c.Partition).ID != 0:
			out.Send(n.leader(c.Partition).ID, ListOffsets{c.Partition})
		}
	}
}

// reset sets the starting position of a partition that has no committed offset.
func (n *consumer) reset(partition, offset int, out *engine.Out) {
	c := n.claim(partition)
	if c == nil || c.Next >= 0 {
		return
	}
	c.Next, c.Position = offset, offset
	out.Observe(Began{partition, offset})
	n.poll(out)
}

// beat sends a heartbeat and checks for timeouts. Like the Java client's heartbeat thread, it runs even while processing is stalled.
func (n *consumer) beat(out *engine.Out) {
	if n.phase == away || n.member == 0 && n.phase != joining {
		return
	}
	n.checkCoordinator(out)
	n.checkLeaders(out)
	if n.coordinator != 0 && n.phase >= syncing {
		out.Aside("% sends a heartbeat to the coordinator.", n.ID)
		out.Send(n.coordinator, Heartbeat{n.member, n.generation})
	}
	out.SetTimer(beat{}, n.Params.Heartbeat)
	for _, l := range n.overdue {
		n.fetchesInFlight = without(n.fetchesInFlight, l) // assume that the response was lost
	}
	n.overdue = n.fetchesInFlight
	if n.phase == consuming {
		n.resetOffsets(out)
	}
	n.fetch(out)
}

// onGroupError reacts to the error code, if any, in a response from the coordinator.
func (n *consumer) onGroupError(e errorName, out *engine.Out) {
	switch e {
	case "":
		out.Stays()
		return
	case notCoordinator:
		if n.phase != away {
			n.discoverCoordinator(out)
		}
		return
	case unknownMember, illegalGeneration:
		if n.member != 0 {
			out.Note("% learns that it is no longer a member of the group.", n.ID)
		}
		n.member, n.claims, n.buffer = 0, nil, nil
	}
	if n.phase >= consuming && !n.rejoins {
		n.rejoins = true
		n.poll(out)
	}
}

// onPollTimeout leaves the group after max-poll-interval without a poll. The consumer rejoins at its next poll.
func (n *consumer) onPollTimeout(out *engine.Out) {
	if n.phase < consuming {
		return
	}
	out.Note("% has not polled for % (max.poll.interval.ms), so it leaves the group.", n.ID, n.Params.MaxPollInterval)
	if n.coordinator != 0 {
		out.Send(n.coordinator, LeaveGroup{n.member})
	}
	n.member, n.rejoins = 0, true
	out.CancelTimer(beat{})
}

// leave leaves the group until the next Join command.
func (n *consumer) leave(out *engine.Out) {
	if n.phase == consuming && n.Params.Commit == commitAuto && len(n.batch) == 0 {
		n.commit(out)
	}
	if n.member != 0 && n.coordinator != 0 {
		out.Send(n.coordinator, LeaveGroup{n.member})
	}
	n.phase, n.member, n.rejoins = away, 0, false
	n.claims, n.buffer, n.batch = nil, nil, nil
	for _, t := range []any{worked{}, maxPoll{}, beat{}, again{}} {
		out.CancelTimer(t)
	}
}
