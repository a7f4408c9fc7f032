package kafka

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

const (
	panelLog        = "log"
	panelAssignment = "assignment"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelLog, Kind: engine.LogPanel, Widget: engine.LogWidget, OnStage: true, ZeroBased: true,
			Legend: "records in offset order; the line is the high watermark, and records before it are on every in-sync replica"},
		{Name: panelAssignment, Kind: engine.TablePanel, OnStage: true, Legend: "each consumer’s assigned partitions and its position in them"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "leader", Shape: engine.Double, Means: "leads a partition: accepts writes and serves fetches", AtOnce: true},
		{Name: "in sync", Shape: engine.Circle, Means: "a follower in the ISR, which has every committed record", AtOnce: true},
		{Name: "behind", Label: "out of sync", Shape: engine.Dashed, Means: "a follower outside the ISR; writes do not wait for it", AtOnce: true},
		{Name: "starting", Label: "registering", Shape: engine.Diamond, Means: "a broker that is waiting to register with the controller", AtOnce: true},
		{Name: "controller", Shape: engine.Hexagon, Means: "elects partition leaders and tracks broker liveness", AtOnce: true},
		{Name: "producer", Shape: engine.Pill, Means: "writes records to the topic", AtOnce: true},
		{Name: "consuming", Shape: engine.Circle, Means: "processes records from its assigned partitions", AtOnce: true},
		{Name: "idle", Shape: engine.Dashed, Means: "a group member with no assigned partitions", AtOnce: true},
		{Name: "joining", Shape: engine.Diamond, Means: "waiting for a rebalance to assign its partitions", AtOnce: true},
		{Name: "stalled", Shape: engine.Octagon, Means: "has stopped processing and polling", AtOnce: true},
		{Name: "away", Label: "not in group", Shape: engine.Dashed, Means: "has left the consumer group", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Produce", Intent: engine.Data, Means: "a batch of records for a partition", Bulk: true},
		{Name: "ProduceResponse", Intent: engine.Yes, Means: "the offset of the batch, or an error", Bulk: true},
		{Name: "Metadata", Intent: engine.Ask, Means: "requests the partition leaders"},
		{Name: "MetadataResponse", Intent: engine.Ack, Means: "the leader of each partition"},
		{Name: "Fetch", Intent: engine.Ask, Means: "requests records from an offset; a follower’s fetch also reports its progress", Bulk: true},
		{Name: "FetchResponse", Intent: engine.Data, Means: "records and the high watermark", Bulk: true},
		{Name: "BrokerRegistration", Intent: engine.Ask, Means: "a broker registers with the controller at startup"},
		{Name: "BrokerRegistrationResponse", Intent: engine.Yes, Means: "the cluster metadata, or an error"},
		{Name: "BrokerHeartbeat", Intent: engine.Beat, Means: "keeps a broker’s session alive"},
		{Name: "AlterPartition", Intent: engine.Ask, Means: "a leader requests an ISR change"},
		{Name: "AlterPartitionResponse", Intent: engine.Yes, Means: "the new ISR, or an error"},
		{Name: "PartitionChangeRecord", Intent: engine.Order, Means: "a metadata update with partition leaders and ISRs"},
		{Name: "CreateTopics", Intent: engine.Ask, Means: "requests the creation of __consumer_offsets"},
		{Name: "FindCoordinator", Intent: engine.Ask, Means: "asks which broker is the group coordinator"},
		{Name: "FindCoordinatorResponse", Intent: engine.Ack, Means: "the group coordinator"},
		{Name: "JoinGroup", Intent: engine.Ask, Means: "a consumer joins or rejoins the group, giving up its partitions"},
		{Name: "JoinGroupResponse", Intent: engine.Yes, Means: "the new generation; the group leader also gets the member list"},
		{Name: "SyncGroup", Intent: engine.Ask, Means: "requests an assignment; the group leader’s request carries all assignments"},
		{Name: "SyncGroupResponse", Intent: engine.Yes, Means: "the member’s assigned partitions"},
		{Name: "Heartbeat", Intent: engine.Beat, Means: "keeps a consumer’s session alive", Bulk: true},
		{Name: "HeartbeatResponse", Intent: engine.Ack, Means: "success, or an error that tells the consumer to rejoin", Bulk: true},
		{Name: "LeaveGroup", Intent: engine.Tell, Means: "a consumer leaves the group"},
		{Name: "OffsetCommit", Intent: engine.Data, Means: "commits a consumer’s offsets", Bulk: true},
		{Name: "OffsetCommitResponse", Intent: engine.Yes, Means: "confirms the commit, or returns an error", Bulk: true},
		{Name: "OffsetFetch", Intent: engine.Ask, Means: "requests the committed offsets"},
		{Name: "OffsetFetchResponse", Intent: engine.Ack, Means: "the committed offsets"},
		{Name: "ListOffsets", Intent: engine.Ask, Means: "requests a partition’s latest offset"},
		{Name: "ListOffsetsResponse", Intent: engine.Ack, Means: "the latest offset"},
		{Name: "WantShutDown", Intent: engine.Ask, Means: "a broker requests a controlled shutdown"},
		{Name: "ShouldShutDown", Intent: engine.Yes, Means: "leadership has moved, so the broker may exit"},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection was reset or refused, or has timed out"},
	}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "leads", Label: "leader", Means: "believes that it is a partition leader", Costs: engine.Leads,
		Holds: engine.SpanOf(func(n *broker) (bool, engine.Time) { return n.leads() > 0, 0 })}}
}

// leads returns how many partitions the broker believes that it leads.
func (n *broker) leads() (count int) {
	for i := range n.replicas {
		if n.replicas[i].Leader.ID == n.ID {
			count++
		}
	}
	return count
}

// View draws a broker with its replicas.
func (n *broker) View(v *engine.View) {
	v.Tier(1)
	v.Status(n.status())
	if len(n.replicas) == 1 {
		v.Epoch(int64(n.replicas[0].Leader.LeaderEpoch))
	} else if leads := n.leads(); leads > 0 {
		v.Tally("leads %", say.Count(leads, "partition", "partitions"))
	}
	if v.Brief() {
		return
	}
	v.Fieldf("metadata", "up to offset %", n.offset)
	log, many := logWidget(new(engine.Card), len(n.replicas)), len(n.replicas) > maxFullPartitions
	if log.PanelTail = maxCells; many {
		log.PanelTail /= 2
	}
	for i := range n.replicas {
		r := &n.replicas[i]
		if !slices.Contains(r.Replicas, n.ID) {
			continue
		}
		v.Fieldf("partition "+strconv.Itoa(i), "log end offset %, high watermark %, leader %, ISR %", len(r.log), r.hw, r.Leader.name(), joinIDs(r.ISR))
		if !many || len(r.log) > 0 && r.Leader.ID == n.ID {
			r.draw(log, n.ID.String()+" p"+strconv.Itoa(i), nil)
		}
	}
	v.Widget(log)
}

func (n *broker) status() string {
	if !n.registered {
		return "starting"
	}
	status := "in sync"
	for i := range n.replicas {
		r := &n.replicas[i]
		if r.Leader.ID == n.ID {
			return "leader"
		}
		if slices.Contains(r.Replicas, n.ID) && !slices.Contains(r.ISR, n.ID) {
			status = "behind"
		}
	}
	return status
}

// maxFullPartitions is the most partitions for which the log panel shows every replica. With more, it shows only the leaders.
const maxFullPartitions = 3

// maxCells is how many of a replica's latest records the log panel shows.
const maxCells = 12

// View draws the controller with each partition's leader and ISR.
func (n *controller) View(v *engine.View) {
	v.Tier(0)
	v.Place(1)
	v.Status("controller")
	if v.Brief() {
		return
	}
	v.Field("unfenced brokers", n.metadata.Live)
	for i, p := range n.metadata.Partitions {
		v.Fieldf("partition "+strconv.Itoa(i), "leader %, epoch %, ISR %", p.Leader.name(), p.Leader.LeaderEpoch, joinIDs(p.ISR))
		if len(p.ELR) > 0 {
			v.Fieldf("ELR of partition "+strconv.Itoa(i), "%", joinIDs(p.ELR))
		}
	}
}

// View draws a producer with its pending records.
func (n *producer) View(v *engine.View) {
	v.Tier(0)
	v.Status("producer")
	waiting := 0
	for _, l := range n.queues {
		waiting += len(l.Waiting) + len(l.Batch)
	}
	if waiting > 0 {
		v.Tally("% pending", waiting)
	}
	v.Field("acknowledged", len(n.acked))
	v.Field("pending", waiting)
}

// View draws a consumer with its partitions.
func (n *consumer) View(v *engine.View) {
	v.Tier(2)
	v.Status(n.status())
	if waiting := len(n.batch) + len(n.buffer); waiting > 0 {
		v.Tally("% to process", waiting)
	}
	if v.Brief() {
		return
	}
	v.Field("processed", len(n.done))
	v.Field("generation", n.generation)
	row := v.Row(panelAssignment)
	for _, c := range n.claims {
		row.Cell("p"+strconv.Itoa(c.Partition)+" at "+strconv.Itoa(max(0, c.Position)), 0, engine.Unmarked)
		v.Fieldf("partition "+strconv.Itoa(c.Partition), "position %, committed offset %", c.Position, c.Committed)
	}
}

func (n *consumer) status() string {
	switch {
	case n.stalls != 0:
		return "stalled"
	case n.phase == away:
		return "away"
	case n.phase < consuming:
		return "joining"
	case len(n.claims) == 0:
		return "idle"
	}
	return "consuming"
}
