package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

const diskMetadata = "metadata"

// A controller elects partition leaders. It represents the whole KRaft quorum, so what it persists is never lost.
type controller struct {
	engine.Config[Params]
	roster
	metadata  PartitionChangeRecord // persisted
	sessions  []engine.NodeID       // brokers with an unexpired session
	stopped   []engine.NodeID       // brokers whose last exit was a controlled shutdown
	balancing bool                  // imbalanceCheck is armed
}

func (n *controller) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if !e.Disk.Get(diskMetadata, &n.metadata) {
			n.metadata = n.Params.initialMetadata(&n.Birth)
		}
		n.sessions = n.metadata.Live
		for _, b := range n.sessions {
			out.SetTimer(session{b}, n.Params.BrokerSession)
		}
	case BrokerRegistration:
		n.register(in.From, out)
	case BrokerHeartbeat:
		n.onHeartbeat(in.From, e.Offset, out)
	case session:
		n.fence(e.Broker, out)
	case AlterPartition:
		n.alterPartition(in.From, e, out)
	case CreateTopics:
		n.createOffsetsTopic(out)
	case Partitions:
		n.addPartitions(in.Op, e.Count, out)
	case WantShutDown:
		n.release(in.From, out)
	case imbalanceCheck:
		n.electPreferredLeaders(out)
	}
	n.scheduleBalance(in.Now, out)
}

// createOffsetsTopic creates __consumer_offsets, unless it exists or there are too few brokers.
func (n *controller) createOffsetsTopic(out *engine.Out) {
	m := &n.metadata
	switch {
	case m.Commits.PartitionEpoch == 0 && len(m.Live) < n.Params.OffsetsReplication:
		out.Aside("% can't create __consumer_offsets: its replication factor is %, and the number of running brokers is %.",
			n.ID, n.Params.OffsetsReplication, len(m.Live))
	case m.Commits.PartitionEpoch == 0:
		m.Commits = n.Params.offsetsTopic(m.Live)
		n.publishMetadata(out)
	case m.Offset == 1: // the first consumer was added while the controller was down
		n.publishMetadata(out)
	}
}

// register handles a broker's registration. It is rejected while a session with the same ID is active, because that process may still be
// running.
func (n *controller) register(b engine.NodeID, out *engine.Out) {
	if slices.Contains(n.sessions, b) {
		out.Aside("% rejects %'s registration: its previous session has not expired.", n.ID, b)
		out.Send(b, BrokerRegistrationResponse{Error: duplicateBroker})
		return
	}
	n.sessions = with(n.sessions, b)
	out.SetTimer(session{b}, n.Params.BrokerSession)
	clean := slices.Contains(n.stopped, b)
	n.stopped = without(n.stopped, b)
	if n.Params.ELR && !clean && n.removeFromISRs(b, b, out) {
		out.Note("% had an unclean shutdown and may have lost unflushed records, so it is no longer an eligible leader replica.", b)
		n.publishMetadata(out)
	}
	out.Send(b, BrokerRegistrationResponse{Metadata: n.metadata})
}

// onHeartbeat renews a broker's session, and unfences the broker if necessary.
func (n *controller) onHeartbeat(b engine.NodeID, offset int, out *engine.Out) {
	out.SetTimer(session{b}, n.Params.BrokerSession)
	if slices.Contains(n.metadata.Live, b) {
		if offset < n.metadata.Offset {
			out.Send(b, n.metadata)
		}
		out.Aside("% receives a heartbeat from %.", n.ID, b)
		out.Stays()
		return
	}
	if n.metadata.hosts(b) {
		out.Note("% unfences %, which is sending heartbeats again.", n.ID, b)
	} else {
		out.Note("% joins the cluster with no replicas. Only new partitions will be placed on it.", b)
	}
	n.sessions = with(n.sessions, b)
	n.metadata.Live = with(n.metadata.Live, b)
	for i := n.metadata.first(); i < len(n.metadata.Partitions); i++ {
		if p := n.metadata.at(i); p.Leader.ID == 0 {
			n.changeISR(i, p.ISR, 0, out)
		}
	}
	n.publishMetadata(out)
}

// fence removes a broker whose session has expired from leadership and from the ISRs.
func (n *controller) fence(b engine.NodeID, out *engine.Out) {
	n.sessions = without(n.sessions, b)
	if !slices.Contains(n.metadata.Live, b) {
		return
	}
	out.Note("% fences %: no heartbeat for %.", n.ID, b, n.Params.BrokerSession)
	out.Remember(brokerFenced, "", int64(b.Index()))
	n.metadata.Live = without(n.metadata.Live, b)
	n.removeFromISRs(b, 0, out)
	n.publishMetadata(out)
}

// removeFromISRs removes b from every ISR. unclean is b after an unclean shutdown, which also removes it from the ELRs, and otherwise 0.
func (n *controller) removeFromISRs(b, unclean engine.NodeID, out *engine.Out) (changed bool) {
	for i := n.metadata.first(); i < len(n.metadata.Partitions); i++ {
		if p := n.metadata.at(i); slices.Contains(p.ISR, b) || unclean != 0 && slices.Contains(p.ELR, b) {
			changed = n.changeISR(i, without(p.ISR, b), unclean, out) || changed
		}
	}
	return changed
}

// alterPartition validates and applies a leader's ISR change.
func (n *controller) alterPartition(from engine.NodeID, e AlterPartition, out *engine.Out) {
	p := *n.metadata.at(e.Partition)
	var refused errorName
	switch {
	case e.LeaderEpoch != p.Leader.LeaderEpoch || from != p.Leader.ID:
		refused = fencedEpoch
	case e.PartitionEpoch != p.PartitionEpoch:
		refused = invalidUpdate
	case slices.ContainsFunc(e.ISR, func(b engine.NodeID) bool { return !slices.Contains(n.metadata.Live, b) }):
		refused = ineligible
	}
	if refused != "" {
		out.Note("% rejects %'s ISR change with %.", n.ID, from, string(refused))
		out.Send(from, AlterPartitionResponse{Partition: e.Partition, Error: refused, State: p})
		return
	}
	n.changeISR(e.Partition, e.ISR, 0, out)
	out.Send(from, AlterPartitionResponse{Partition: e.Partition, State: *n.metadata.at(e.Partition)})
	n.publishMetadata(out)
}

// publishMetadata persists the metadata and sends it to all brokers.
func (n *controller) publishMetadata(out *engine.Out) {
	n.metadata.Offset++
	out.Persist(diskMetadata, n.metadata)
	brokers := n.Of('n')
	for _, b := range n.metadata.Live { // some may have been added since the controller started
		brokers = with(brokers, b)
	}
	out.Broadcast(brokers, n.metadata)
}

// addPartitions expands the topic to count partitions. As in Kafka, a topic can't shrink.
func (n *controller) addPartitions(op engine.OpID, count int, out *engine.Out) {
	have := len(n.metadata.Partitions)
	switch {
	case count <= have:
		out.Return(op, Failed{"INVALID_PARTITIONS"})
		return
	case len(n.metadata.Live) == 0:
		out.Return(op, Failed{"INVALID_REPLICATION_FACTOR"})
		return
	}
	n.metadata.Partitions = slices.Clone(n.metadata.Partitions)
	for i := have; i < count; i++ {
		n.metadata.Partitions = append(n.metadata.Partitions, newPartition(i, n.Params.Replication, n.metadata.Live))
	}
	out.Note("% expands the topic to % partitions. Existing keys may now map to different partitions.", n.ID, count)
	n.publishMetadata(out)
	out.Return(op, Done{})
}
