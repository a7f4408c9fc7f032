package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// followed returns the leaders that this broker fetches from.
func (n *broker) followed() (leaders []engine.NodeID) {
	for i := n.first(); i < len(n.replicas); i++ {
		if r := n.at(i); r.Leader.ID != 0 && r.Leader.ID != n.ID && slices.Contains(r.Replicas, n.ID) {
			leaders = with(leaders, r.Leader.ID)
		}
	}
	return leaders
}

// buildFetch returns the fetch that follower b would send to leader, based on this broker's state.
func (n *broker) buildFetch(b, leader engine.NodeID) (f Fetch) {
	for i := n.first(); i < len(n.replicas); i++ {
		if r := n.at(i); r.Leader.ID == leader && slices.Contains(r.Replicas, b) && !r.backingOff {
			p := FetchPartition{Partition: i, LeaderEpoch: r.Leader.LeaderEpoch, Offset: len(r.log), LastFetchedEpoch: r.epoch()}
			if n.Params.TruncateToHW {
				p.LastFetchedEpoch = 0
			}
			f.Partitions = append(f.Partitions, p)
		}
	}
	return f
}

// fetch requests the next records from a leader.
func (n *broker) fetch(leader engine.NodeID, out *engine.Out) {
	if f := n.buildFetch(n.ID, leader); len(f.Partitions) > 0 {
		out.Send(leader, f)
	}
}

// onFetchResponse appends or truncates as the leader's response requires, and fetches again.
func (n *broker) onFetchResponse(leader engine.NodeID, e FetchResponse, out *engine.Out) {
	if n.Params.BrokerHeartbeat > 0 {
		n.heard = with(n.heard, leader)
	}
	n.down = without(n.down, leader)
	current := false
	for _, p := range e.Partitions {
		if p.Partition >= len(n.replicas) {
			continue // the response is for an earlier incarnation, which knew of more partitions
		}
		r := n.at(p.Partition)
		if r.Leader != (Leader{leader, p.LeaderEpoch}) {
			continue // the leader or its epoch has changed since the request
		}
		current = true
		switch {
		case p.Error == outOfRange:
			n.truncate(p.Partition, p.EndOffset, out)
		case p.Error != "":
			out.Note("%'s fetch of % from % fails with %. It backs off.", n.ID, nameOf(p.Partition), leader, string(p.Error))
			r.backingOff = true
			out.SetTimer(refetch{leader}, n.Params.FetchBackoff)
		case p.Diverges:
			_, end := r.end(p.DivergingEpoch)
			n.truncate(p.Partition, min(end, p.EndOffset), out)
		case p.Offset == len(r.log):
			if len(p.Records) > 0 {
				n.append(p.Partition, p.Records, out)
				if p.Partition == offsetsPartition {
					out.Aside("% replicates __consumer_offsets from %.", n.ID, leader)
				} else {
					out.NoteOne(p.Offset < narrationLimit, "% replicates % from %.", n.ID, labelOf(p.Records), leader)
				}
			}
			n.raiseHW(p.Partition, min(p.HighWatermark, len(r.log)), out)
		}
	}
	if current {
		n.fetch(leader, out)
	}
}

// refetch resumes fetching after a backoff.
func (n *broker) refetch(leader engine.NodeID, out *engine.Out) {
	for i := n.first(); i < len(n.replicas); i++ {
		if r := n.at(i); r.Leader.ID == leader {
			r.backingOff = false
		}
	}
	n.fetch(leader, out)
}
