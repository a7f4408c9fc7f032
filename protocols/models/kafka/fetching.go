package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
)

// fetch sends a fetch to each leader that has none in flight, unless the buffer already holds a full batch.
func (n *consumer) fetch(out *engine.Out) {
	if n.phase < consuming || len(n.buffer) >= n.Params.MaxPollRecords {
		return
	}
	for k, c := range n.claims {
		leader := n.leader(c.Partition).ID
		if leader == 0 || slices.Contains(n.fetchesInFlight, leader) {
			continue
		}
		var f Fetch
		for _, d := range n.claims[k:] {
			if l := n.leader(d.Partition); l.ID == leader && d.Next >= 0 {
				p := FetchPartition{Partition: d.Partition, LeaderEpoch: l.LeaderEpoch, Offset: d.Next}
				if d.Epoch < l.LeaderEpoch { // the leader has changed, so the position needs validating (KIP-320)
					p.LastFetchedEpoch = d.Epoch
				}
				f.Partitions = append(f.Partitions, p)
			}
		}
		if len(f.Partitions) > 0 {
			n.fetchesInFlight = with(n.fetchesInFlight, leader)
			out.Send(leader, f)
		}
	}
}

// onFetchResponse buffers fetched records and handles fetch errors.
func (n *consumer) onFetchResponse(leader engine.NodeID, e FetchResponse, out *engine.Out) {
	n.fetchesInFlight = without(n.fetchesInFlight, leader)
	for _, p := range e.Partitions {
		c := n.claim(p.Partition)
		if c == nil || n.phase < consuming || n.leader(p.Partition) != (Leader{leader, p.LeaderEpoch}) {
			continue
		}
		if p.Error != "" && p.Error != outOfRange {
			out.NoteOne(!c.Failed, "%'s fetch of % from % fails with %. It refreshes its metadata.", n.ID, nameOf(p.Partition), leader, string(p.Error))
			n.dropLeader(c, out)
			continue
		}
		if c.Unanswered = 0; c.Failed {
			out.Note("% resumes fetching % from %.", n.ID, nameOf(p.Partition), leader)
			c.Failed, n.pauses = false, backoff.Pauses{}
		}
		if p.Offset == c.Next {
			n.accept(c, p, out)
		}
	}
	n.poll(out)
	n.fetch(out)
}

// accept handles the leader's response to a fetch from the current position.
func (n *consumer) accept(c *claim, p FetchedPartition, out *engine.Out) {
	switch {
	case p.Diverges:
		to := min(c.Next, p.EndOffset)
		out.Note("% detects that % was truncated and rewinds from offset % to %.", n.ID, nameOf(p.Partition), c.Next, to)
		n.seek(c, to, p.DivergingEpoch)
	case p.Error == outOfRange:
		to := p.HighWatermark
		if n.Params.AutoOffsetReset == resetEarliest {
			to = 0
		}
		out.Note("%'s offset % is past the end of %. It resets to the % offset, %.", n.ID, c.Next, nameOf(p.Partition), n.Params.AutoOffsetReset, to)
		n.seek(c, to, 0)
	default:
		for _, r := range p.Records {
			n.buffer = append(n.buffer, fetched{p.Partition, c.Next, r})
			c.Next, c.Epoch = c.Next+1, r.LeaderEpoch
		}
	}
}

// seek moves a position back, and discards the buffered records from there on. The next commit moves the group's offset back too.
func (n *consumer) seek(c *claim, offset, epoch int) {
	n.buffer = slices.DeleteFunc(slices.Clone(n.buffer), func(x fetched) bool { return x.Partition == c.Partition && x.Offset >= offset })
	c.Next, c.Epoch, c.Position, c.Committed = offset, epoch, min(c.Position, offset), -1
}

// applyMetadata updates the known leaders. If partitions were added, the consumer rejoins the group to trigger a rebalance.
func (n *consumer) applyMetadata(leaders []Leader, out *engine.Out) {
	if n.phase == consuming && n.coordinator != 0 {
		out.CancelTimer(again{})
	}
	more := len(leaders) > len(n.leaders)
	for i, l := range leaders {
		if i == len(n.leaders) {
			n.leaders = append(n.leaders, l)
		} else if l.LeaderEpoch >= n.leaders[i].LeaderEpoch {
			n.leaders[i] = l
		}
	}
	if more && n.phase >= syncing {
		out.Note("% discovers that the topic now has % partitions, so it will rejoin the group.", n.ID, len(leaders))
		n.rejoins = true
		n.poll(out)
	}
	n.fetch(out)
}

// leader returns the last known leader of a partition.
func (n *consumer) leader(partition int) Leader {
	if partition < len(n.leaders) {
		return n.leaders[partition]
	}
	return Leader{}
}
