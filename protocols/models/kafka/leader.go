package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// leaderState is the in-memory state of a partition leader.
type leaderState struct {
	epochStart  int             // the start offset of its epoch
	followers   []follower      // the other replicas
	proposedISR []engine.NodeID // the ISR proposed to the controller; nil if none is pending
	pendingAcks []pendingAck    // responses waiting for the high watermark
}

type follower struct {
	ID     engine.NodeID
	End    int  // its log end offset; −1 until it fetches in this epoch
	Target int  // the leader's log end offset at its last fetch; reaching it by the next fetch counts as caught up
	Behind bool // it is missing records, and its lag timer is running
	Lags   bool // it has exceeded the lag limit, or began the epoch outside the ISR
}

// A pendingAck is a response that is held until the ISR has the records.
type pendingAck struct {
	From     engine.NodeID
	Response any // a ProduceResponse, or an OffsetCommitResponse
	End      int // the offset after the last record
}

// dropAcks discards the responses for a process that has exited, so that its next incarnation does not receive them.
func (l *leaderState) dropAcks(on engine.NodeID) {
	l.pendingAcks = slices.DeleteFunc(slices.Clone(l.pendingAcks), func(w pendingAck) bool { return w.From == on })
}

// A delayedFetch is a fetch that is waiting for new records.
type delayedFetch struct {
	From  engine.NodeID
	Fetch Fetch
}

// becomeLeader initializes the leader state for a new epoch.
func (n *broker) becomeLeader(i int, out *engine.Out) {
	r := n.at(i)
	r.leaderState = leaderState{epochStart: len(r.log)}
	for _, b := range r.Replicas {
		if b != n.ID {
			r.followers = append(r.followers, follower{ID: b, End: -1, Lags: !slices.Contains(r.ISR, b)})
			n.startLagTimer(i, len(r.followers)-1, out)
		}
	}
}

// resign clears the leader state, and fails pending writes and fetches.
func (n *broker) resign(i int, out *engine.Out) {
	r := n.at(i)
	for _, w := range r.pendingAcks {
		if p, produced := w.Response.(ProduceResponse); produced {
			out.Send(w.From, ProduceResponse{Partition: i, Life: p.Life, Sequence: p.Sequence, Error: notLeader, Leader: r.Leader})
		} else {
			out.Send(w.From, OffsetCommitResponse{notCoordinator})
		}
	}
	for _, f := range r.followers {
		if f.Behind {
			out.CancelTimer(lag{i, f.ID})
		}
	}
	r.leaderState = leaderState{}
	if i == offsetsPartition {
		for k := range n.groups {
			n.groups[k].unload(out)
		}
	}
	n.completeFetches(i, out)
}

// produce handles a Produce request.
func (n *broker) produce(from engine.NodeID, e Produce, out *engine.Out) {
	if e.Partition >= len(n.replicas) {
		out.Send(from, ProduceResponse{Partition: e.Partition, Life: e.Life, Sequence: e.Sequence, Error: unknownPartition})
		return
	}
	r := n.at(e.Partition)
	response := ProduceResponse{Partition: e.Partition, Life: e.Life, Sequence: e.Sequence, Offset: len(r.log)}
	switch {
	case r.Leader.ID != n.ID:
		out.Note("% rejects the write: it is not the leader of %.", n.ID, nameOf(e.Partition))
		response.Error, response.Leader = notLeader, r.Leader
	case e.Acks == acksAll && len(r.ISR) < n.Params.minISR(&r.Partition):
		out.Note("% rejects % with NOT_ENOUGH_REPLICAS: the ISR size is % and the minimum is %.", n.ID, e.Label(), len(r.ISR), n.Params.minISR(&r.Partition))
		response.Error = notEnoughReplicas
	}
	if response.Error != "" {
		out.Send(from, response) // with acks=0 this models closing the connection, which makes the producer refresh its metadata
		return
	}
	if had := r.last(e.Producer); e.Producer != 0 && had >= 0 && r.log[had].Sequence >= e.Sequence+len(e.Records)-1 {
		out.Note("% recognizes % as a retry by its sequence number and does not append it again.", n.ID, e.Label())
		response.Offset = had - len(e.Records) + 1
	} else {
		records := make([]Record, len(e.Records))
		for k, x := range e.Records {
			x.LeaderEpoch, x.Producer = r.Leader.LeaderEpoch, e.Producer
			if e.Producer != 0 {
				x.Sequence = e.Sequence + k
			}
			records[k] = x
			remember(leaderAppended, x.Number, x.Value, int64(e.Partition), out)
		}
		n.append(e.Partition, records, out)
		out.NoteOne(response.Offset < narrationLimit, "% appends % to partition % at offset %.", n.ID, e.Label(), e.Partition, response.Offset)
	}
	switch {
	case e.Acks == acksAll && !n.Params.AcksOnAppend:
		r.pendingAcks = append(slices.Clip(r.pendingAcks), pendingAck{from, response, response.Offset + len(e.Records)})
	case e.Acks != acksNone:
		out.Send(from, response)
	}
	n.appended(e.Partition, out)
}

// appended updates lag timers, delayed fetches and the high watermark after the leader's log grows.
func (n *broker) appended(i int, out *engine.Out) {
	for k := range n.at(i).followers {
		n.startLagTimer(i, k, out)
	}
	n.completeFetches(i, out)
	n.advanceHW(i, out)
}

// fetched responds to a fetch, or delays it if there is nothing to return. A follower's fetch offset also reports its progress.
func (n *broker) fetched(from engine.NodeID, e Fetch, out *engine.Out) {
	response, ready := n.read(from, e)
	for k, p := range e.Partitions {
		if response.Partitions[k].Error == "" && !response.Partitions[k].Diverges {
			n.updateFollower(p.Partition, from, p.Offset, out)
		}
	}
	n.delayedFetches = slices.DeleteFunc(n.delayedFetches, func(p delayedFetch) bool { return p.From == from })
	if ready {
		out.CancelTimer(fetchWait{from})
		out.Send(from, response)
		return
	}
	out.Aside("% has no new records for %, so it holds the fetch.", n.ID, from)
	n.delayedFetches = append(n.delayedFetches, delayedFetch{from, e})
	out.SetTimer(fetchWait{from}, n.Params.FetchWaitMax)
}

// updateFollower records a follower's log end offset, and proposes adding it to the ISR once it has caught up.
func (n *broker) updateFollower(i int, from engine.NodeID, end int, out *engine.Out) {
	r := n.at(i)
	k := slices.IndexFunc(r.followers, func(f follower) bool { return f.ID == from })
	if k < 0 {
		return
	}
	f := &r.followers[k]
	if end >= len(r.log) || end >= f.Target && f.Target > 0 {
		if f.Behind {
			out.CancelTimer(lag{i, from})
		}
		f.Behind, f.Lags = false, false
	}
	f.End, f.Target = end, len(r.log)
	n.startLagTimer(i, k, out)
	if !slices.Contains(r.ISR, from) && r.proposedISR == nil && end >= r.hw && end >= r.epochStart && slices.Contains(n.live, from) {
		out.Chapter("% catches up", from)
		out.Note("% has caught up on %, so % asks the controller to add it to the ISR.", from, nameOf(i), n.ID)
		n.proposeISR(i, with(r.ISR, from), out)
	}
	n.advanceHW(i, out)
}

// startLagTimer starts the lag timer of follower k if it is missing records.
func (n *broker) startLagTimer(i, k int, out *engine.Out) {
	r := n.at(i)
	if f := &r.followers[k]; f.End < len(r.log) && !f.Behind && !f.Lags {
		f.Behind = true
		out.SetTimer(lag{i, f.ID}, n.Params.ReplicaLagMax)
	}
}

// markLagging marks a follower that has not caught up in time. It leaves the ISR at the next check; with broker-heartbeat=0ms, as in a
// search, brokers have no periodic tasks and it leaves immediately.
func (n *broker) markLagging(i int, id engine.NodeID, out *engine.Out) {
	r := n.at(i)
	for k := range r.followers {
		if f := &r.followers[k]; f.ID == id {
			f.Behind, f.Lags = false, true
		}
	}
	if n.Params.BrokerHeartbeat == 0 {
		n.shrinkISR(i, out)
	}
}

// laggards returns the followers in the ISR that have not caught up in time.
func (r *replica) laggards() (ids []engine.NodeID) {
	for _, f := range r.followers {
		if f.Lags && slices.Contains(r.ISR, f.ID) {
			ids = append(ids, f.ID)
		}
	}
	return ids
}

// scheduleISRCheck arms the next check for lagging followers if there are any. Kafka runs it twice per replica.lag.time.max.ms.
func (n *broker) scheduleISRCheck(now engine.Time, out *engine.Out) {
	for i := n.first(); i < len(n.replicas) && n.Params.BrokerHeartbeat > 0; i++ {
		if len(n.at(i).laggards()) > 0 {
			out.SetTimer(isrCheck{}, untilTick(now, n.Params.ReplicaLagMax/2))
			return
		}
	}
}

// shrinkISR removes lagging followers from a partition's ISR.
func (n *broker) shrinkISR(i int, out *engine.Out) {
	r := n.at(i)
	isr := r.ISR
	for _, id := range r.laggards() {
		out.Chapter("The ISR shrinks")
		out.Note("% has lagged for at least %, so % drops it from the ISR of %.", id, n.Params.ReplicaLagMax, n.ID, nameOf(i))
		isr = without(isr, id)
	}
	if len(isr) == len(r.ISR) {
		return
	}
	if n.Params.OldLeaderServes {
		r.ISR = isr
		n.advanceHW(i, out)
		return
	}
	if r.proposedISR == nil {
		n.proposeISR(i, isr, out)
	}
}

// proposeISR sends an ISR change to the controller.
func (n *broker) proposeISR(i int, isr []engine.NodeID, out *engine.Out) {
	r := n.at(i)
	r.proposedISR = isr
	out.Send(n.controller(), AlterPartition{i, r.Leader.LeaderEpoch, r.PartitionEpoch, isr})
}

func (n *broker) onAlterPartitionResponse(e AlterPartitionResponse, out *engine.Out) {
	if !n.registered {
		return // the response is for an earlier incarnation
	}
	if e.Error == "" {
		n.applyPartition(e.Partition, e.State, out)
	} else {
		n.at(e.Partition).proposedISR = nil
	}
}

// advanceHW raises the high watermark to the lowest log end offset of the replicas that are in the ISR or about to join it, and sends the
// acknowledgments that this releases.
func (n *broker) advanceHW(i int, out *engine.Out) {
	r := n.at(i)
	if r.Leader.ID != n.ID || len(r.ISR) < n.Params.minISR(&r.Partition) {
		return
	}
	to := len(r.log)
	for _, f := range r.followers {
		if f.End < to && (slices.Contains(r.ISR, f.ID) || slices.Contains(r.proposedISR, f.ID) || !f.Lags && slices.Contains(n.live, f.ID)) {
			to = f.End
		}
	}
	if n.raiseHW(i, to, out) {
		n.completeFetches(i, out) // consumers can read the newly committed records
		if i == offsetsPartition {
			for k := range n.groups {
				n.sendAssignments(&n.groups[k], out)
			}
		}
	}
	left := 0
	for left < len(r.pendingAcks) && r.pendingAcks[left].End <= r.hw {
		w := &r.pendingAcks[left]
		if i == offsetsPartition {
			out.Aside("Every in-sync replica has %'s offset commit, so % acknowledges it.", w.From, n.ID)
		} else {
			out.NoteOne(w.End < narrationLimit && len(r.followers) > 0,
				"Every in-sync replica of partition % has offset %, so % acknowledges %'s write.", i, w.End-1, n.ID, w.From)
		}
		out.Send(w.From, w.Response)
		left++
	}
	if left > 0 {
		r.pendingAcks = slices.Clone(r.pendingAcks[left:])
	}
}

// completeFetches responds to the delayed fetches of partition i that have something to return.
func (n *broker) completeFetches(i int, out *engine.Out) {
	var room [8]delayedFetch
	for _, p := range append(room[:0], n.delayedFetches...) { // a copy, because completeFetch deletes from the list
		if !slices.ContainsFunc(p.Fetch.Partitions, func(f FetchPartition) bool { return f.Partition == i }) {
			continue
		}
		if slices.ContainsFunc(p.Fetch.Partitions, func(f FetchPartition) bool { return n.readOne(f, p.From.Letter() == 'g').ready() }) {
			n.completeFetch(p.From, out)
		}
	}
}

// completeFetch responds to one delayed fetch.
func (n *broker) completeFetch(follower engine.NodeID, out *engine.Out) {
	k := slices.IndexFunc(n.delayedFetches, func(p delayedFetch) bool { return p.From == follower })
	if k < 0 {
		return
	}
	response, _ := n.read(follower, n.delayedFetches[k].Fetch)
	n.delayedFetches = slices.Delete(n.delayedFetches, k, k+1)
	out.CancelTimer(fetchWait{follower})
	out.Send(follower, response)
}

// maxFetchRecords limits the records per partition in a fetch response.
const maxFetchRecords = 500

// read builds the response to a fetch, and reports whether it has records, an error or a divergence, which are sent without delay.
func (n *broker) read(from engine.NodeID, e Fetch) (response FetchResponse, ready bool) {
	response.Partitions = slices.Grow(response.Partitions, len(e.Partitions))
	for _, p := range e.Partitions {
		a := n.readOne(p, from.Letter() == 'g')
		ready = ready || a.ready()
		response.Partitions = append(response.Partitions, a)
	}
	return response, ready
}

func (a FetchedPartition) ready() bool { return a.Error != "" || a.Diverges || len(a.Records) > 0 }

// readOne reads one partition: to the log end for a follower, and to the high watermark for a consumer.
func (n *broker) readOne(p FetchPartition, consumes bool) FetchedPartition {
	a := FetchedPartition{Partition: p.Partition, LeaderEpoch: p.LeaderEpoch, Offset: p.Offset}
	if p.Partition >= len(n.replicas) { // the broker's metadata does not include it yet
		a.Error = unknownPartition
		return a
	}
	r := n.at(p.Partition)
	switch {
	case p.LeaderEpoch < r.Leader.LeaderEpoch:
		a.Error = fencedEpoch
	case p.LeaderEpoch > r.Leader.LeaderEpoch:
		a.Error = unknownEpoch
	case r.Leader.ID != n.ID:
		a.Error = notLeader
	}
	if a.Error != "" {
		return a
	}
	a.HighWatermark = r.hw
	if p.LastFetchedEpoch != 0 {
		if of, end := r.end(p.LastFetchedEpoch); of < p.LastFetchedEpoch || end < p.Offset {
			a.Diverges, a.DivergingEpoch, a.EndOffset = true, of, end
			return a
		}
	}
	if p.Offset > len(r.log) {
		a.Error, a.EndOffset = outOfRange, len(r.log)
		return a
	}
	to := len(r.log)
	if consumes {
		to = r.hw
	}
	if to = min(to, p.Offset+maxFetchRecords); to > p.Offset {
		a.Records = r.log[p.Offset:to:to]
	}
	return a
}
