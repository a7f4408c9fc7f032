package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A broker hosts replicas, leading some partitions and following others. It never waits for an fsync.
type broker struct {
	engine.Config[Params]
	roster
	registered     bool            // this incarnation has registered with the controller
	refused        bool            // the controller has rejected a registration attempt
	offset         int             // the metadata log offset that it has applied
	live           []engine.NodeID // brokers that are not fenced
	replicas       []replica       // by partition, including those that it does not host
	commits        replica         // __consumer_offsets
	groups         []group         // valid while it leads __consumer_offsets
	delayedFetches []delayedFetch  // long-polling fetches that are waiting for records
	heard          []engine.NodeID // leaders that have responded since the last heartbeat
	down           []engine.NodeID // leaders that have closed or refused a connection since their last response
	shutdowns      []engine.OpID   // open Shutdown commands
	exited         bool
}

func (n *broker) Step(in engine.Input, out *engine.Out) {
	if n.exited {
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, out)
	case BrokerRegistrationResponse:
		n.onRegistration(e, out)
	case PartitionChangeRecord:
		if e.Offset <= n.offset || !n.registered { // an unregistered broker must ignore leadership meant for its previous incarnation
			out.Stays()
			return
		}
		n.applyMetadata(e, out)
		n.scheduleISRCheck(in.Now, out)
	case Shutdown:
		n.shutDown(in.Op, out)
	case ShouldShutDown:
		n.exit(out)
	case heartbeat:
		n.sendHeartbeat(out)
		n.resend(out)
	case Produce:
		n.produce(in.From, e, out)
	case Fetch:
		n.fetched(in.From, e, out)
	case fetchWait:
		n.completeFetch(e.Follower, out)
	case lag:
		n.markLagging(e.Partition, e.Follower, out)
		n.scheduleISRCheck(in.Now, out)
	case isrCheck:
		for i := n.first(); i < len(n.replicas); i++ {
			n.shrinkISR(i, out)
		}
	case AlterPartitionResponse:
		n.onAlterPartitionResponse(e, out)
		n.scheduleISRCheck(in.Now, out)
	case FetchResponse:
		n.onFetchResponse(in.From, e, out)
	case refetch:
		n.refetch(e.Leader, out)
	case Metadata:
		out.Send(in.From, MetadataResponse{n.leaders()})
	case ListOffsets:
		if e.Partition < len(n.replicas) && n.at(e.Partition).Leader.ID == n.ID {
			out.Send(in.From, ListOffsetsResponse{e.Partition, n.at(e.Partition).hw})
		} else { // this replaces NOT_LEADER_OR_FOLLOWER and the metadata request that follows it
			out.Send(in.From, MetadataResponse{n.leaders()})
		}
	case engine.Closed:
		n.closed(in.From, out)
	default:
		n.coordinate(in, out)
	}
}

// start initializes the broker. At the start of the run, the topic already exists and each follower has a fetch pending. A restarted or
// added broker loads its disk and registers.
func (n *broker) start(e engine.Start, out *engine.Out) {
	for _, id := range n.groupIDs() {
		n.groups = append(n.groups, group{id: id})
	}
	if !e.Restart && !n.Joining {
		m := n.Params.initialMetadata(&n.Birth)
		n.registered, n.offset, n.live, n.replicas = true, m.Offset, m.Live, make([]replica, len(m.Partitions))
		for i := m.first(); i < len(m.Partitions); i++ {
			n.at(i).Partition = *m.at(i)
			if m.at(i).Leader.ID == n.ID {
				n.becomeLeader(i, out)
			}
		}
		for _, b := range n.Peers() {
			if f := n.buildFetch(b, n.ID); len(f.Partitions) > 0 {
				n.fetched(b, f, out)
			}
		}
		n.scheduleHeartbeat(out)
		return
	}
	partitions := n.Params.Partitions
	e.Disk.Get(diskPartitions, &partitions)
	n.replicas = make([]replica, partitions)
	for i := offsetsPartition; i < partitions; i++ {
		r := n.at(i)
		r.log = engine.Records[Record](e.Disk, logOf(i))
		e.Disk.Get(hwOf(i), &r.hw)
	}
	n.sendHeartbeat(out)
}

// sendHeartbeat sends the controller a heartbeat, a registration or a shutdown request, depending on the broker's state.
func (n *broker) sendHeartbeat(out *engine.Out) {
	switch {
	case len(n.shutdowns) > 0:
		out.Send(n.controller(), WantShutDown{})
	case n.registered:
		out.Aside("% sends a heartbeat to the controller.", n.ID)
		out.Send(n.controller(), BrokerHeartbeat{n.offset})
	default:
		out.NoteOne(!n.refused, "% sends a registration request to the controller.", n.ID)
		out.Send(n.controller(), BrokerRegistration{})
	}
	n.scheduleHeartbeat(out)
}

// onRegistration handles the controller's response to a registration.
func (n *broker) onRegistration(e BrokerRegistrationResponse, out *engine.Out) {
	if e.Error != "" {
		out.NoteOne(!n.refused, "% can't register until its previous session expires.", n.ID)
		n.refused = true
		return
	}
	n.registered, n.refused = true, false
	n.applyMetadata(e.Metadata, out)
	n.sendHeartbeat(out)
}

func (n *broker) scheduleHeartbeat(out *engine.Out) {
	switch {
	case n.Params.BrokerHeartbeat > 0:
		out.SetTimer(heartbeat{}, n.Params.BrokerHeartbeat)
	case !n.registered:
		out.SetTimer(heartbeat{}, n.Params.FetchBackoff)
	}
}

// resend repeats unanswered requests, such as those of a connection that has closed.
func (n *broker) resend(out *engine.Out) {
	for i := n.first(); i < len(n.replicas); i++ {
		r := n.at(i)
		if r.proposedISR != nil {
			n.proposeISR(i, r.proposedISR, out)
		}
	}
	for _, l := range n.followed() {
		if !slices.Contains(n.heard, l) {
			n.fetch(l, out)
		}
	}
	n.heard = nil
}

// applyMetadata applies a metadata update and starts fetching from new leaders.
func (n *broker) applyMetadata(m PartitionChangeRecord, out *engine.Out) {
	n.offset, n.live = m.Offset, m.Live
	if more := len(m.Partitions) - len(n.replicas); more > 0 {
		n.replicas = append(n.replicas, make([]replica, more)...)
		out.Persist(diskPartitions, len(m.Partitions))
	}
	var newLeaders []engine.NodeID
	for i := m.first(); i < len(m.Partitions); i++ {
		if p := *m.at(i); n.applyPartition(i, p, out) {
			newLeaders = with(newLeaders, p.Leader.ID)
		}
	}
	for _, l := range newLeaders {
		n.fetch(l, out)
	}
}

// applyPartition applies the controller's state for one partition. It reports whether the broker must start fetching in a new leader epoch.
func (n *broker) applyPartition(i int, p Partition, out *engine.Out) bool {
	r := n.at(i)
	if p.PartitionEpoch <= r.PartitionEpoch {
		return false
	}
	newEpoch := p.Leader.LeaderEpoch > r.Leader.LeaderEpoch
	r.Partition, r.proposedISR = p, nil
	if !newEpoch {
		n.advanceHW(i, out)
		return false
	}
	n.resign(i, out)
	r.backingOff = false
	switch {
	case p.Leader.ID == n.ID:
		n.becomeLeader(i, out)
		out.Note("% becomes the leader of % in epoch %, starting at offset %.", n.ID, nameOf(i), p.Leader.LeaderEpoch, len(r.log))
		if i == offsetsPartition {
			for i := range n.groups {
				n.loadGroup(&n.groups[i], out)
			}
		}
		n.advanceHW(i, out)
	case p.Leader.ID != 0 && slices.Contains(p.Replicas, n.ID):
		if n.Params.TruncateToHW {
			n.truncate(i, r.hw, out)
		}
		return true
	}
	return false
}

// closed handles a connection that another node has closed or refused.
func (n *broker) closed(other engine.NodeID, out *engine.Out) {
	n.delayedFetches = slices.DeleteFunc(slices.Clone(n.delayedFetches), func(p delayedFetch) bool { return p.From == other })
	out.CancelTimer(fetchWait{other})
	n.commits.dropAcks(other)
	for i := range n.replicas {
		n.replicas[i].dropAcks(other)
	}
	if slices.Contains(n.followed(), other) {
		out.NoteOne(!slices.Contains(n.down, other), "% can't reach its leader %. It keeps retrying while it waits for a new leader.", n.ID, other)
		n.down = with(n.down, other)
		out.SetTimer(refetch{other}, n.Params.FetchBackoff)
	}
}

func (n *broker) leaders() (all []Leader) {
	for i := range n.replicas {
		all = append(all, n.replicas[i].Leader)
	}
	return all
}

// at returns the replica of partition i, which may be offsetsPartition.
func (n *broker) at(i int) *replica {
	if i == offsetsPartition {
		return &n.commits
	}
	return &n.replicas[i]
}

func (n *broker) first() int {
	if n.commits.PartitionEpoch > 0 {
		return offsetsPartition
	}
	return 0
}

func (n *broker) controller() engine.NodeID { return engine.ID('k', 1) }
