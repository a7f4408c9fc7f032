package kafka

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// A Partition is the controller's state for one partition.
type Partition struct {
	Leader         Leader
	PartitionEpoch int             // incremented by every change
	Replicas       []engine.NodeID // the first is the preferred leader
	ISR            []engine.NodeID // in-sync replicas
	ELR            []engine.NodeID // eligible leader replicas: outside the ISR, but with every committed record (KIP-966)
	LastKnown      engine.NodeID   // the last leader of an offline partition; set only with ELR
}

// offsetsPartition is the index used for __consumer_offsets, which is created with the first consumer.
const offsetsPartition = -1

// at returns partition i, which may be offsetsPartition.
func (m *PartitionChangeRecord) at(i int) *Partition {
	if i == offsetsPartition {
		return &m.Commits
	}
	return &m.Partitions[i]
}

// first returns the lowest partition index: offsetsPartition if it exists, otherwise 0.
func (m *PartitionChangeRecord) first() int {
	if m.Commits.PartitionEpoch > 0 {
		return offsetsPartition
	}
	return 0
}

// initialMetadata returns the metadata at the start of the run.
func (p *Params) initialMetadata(b *engine.Birth) PartitionChangeRecord {
	brokers := initialBrokers(b)
	m := PartitionChangeRecord{Offset: 1, Partitions: p.topic(brokers), Live: brokers}
	if len(b.Of('g')) > 0 {
		m.Commits = p.offsetsTopic(m.Live)
	}
	return m
}

// offsetsTopic returns the initial state of __consumer_offsets, or the zero value if there are too few brokers to create it.
func (p *Params) offsetsTopic(brokers []engine.NodeID) Partition {
	if len(brokers) < p.OffsetsReplication {
		return Partition{}
	}
	return newPartition(0, p.OffsetsReplication, brokers)
}

// initialBrokers returns the brokers that the run began with. Members lists those before the first producer, and added ones after it.
func initialBrokers(b *engine.Birth) (brokers []engine.NodeID) {
	for _, id := range b.Members {
		if id.Letter() == 'c' {
			break
		}
		if id.Letter() == 'n' {
			brokers = append(brokers, id)
		}
	}
	return brokers
}

// hosts reports whether a broker has a replica of any partition.
func (m *PartitionChangeRecord) hosts(b engine.NodeID) bool {
	return slices.Contains(m.Commits.Replicas, b) || slices.ContainsFunc(m.Partitions, func(p Partition) bool { return slices.Contains(p.Replicas, b) })
}

// nameOf returns a partition's name for narration.
func nameOf(i int) string {
	if i == offsetsPartition {
		return "__consumer_offsets"
	}
	return "partition " + strconv.Itoa(i)
}

// newPartition returns the initial state of partition i. Its replicas are consecutive brokers, starting at index i.
func newPartition(i, replication int, brokers []engine.NodeID) Partition {
	var replicas, isr []engine.NodeID
	for k := range min(replication, len(brokers)) {
		b := brokers[(i+k)%len(brokers)]
		replicas, isr = append(replicas, b), with(isr, b)
	}
	return Partition{Leader: Leader{replicas[0], 1}, PartitionEpoch: 1, Replicas: replicas, ISR: isr}
}

// topic returns the initial state of all partitions.
func (p *Params) topic(brokers []engine.NodeID) (all []Partition) {
	for i := range p.Partitions {
		all = append(all, newPartition(i, p.Replication, brokers))
	}
	return all
}

// with returns the sorted set ids with id added. Neither it nor without modifies its argument.
func with(ids []engine.NodeID, id engine.NodeID) []engine.NodeID {
	i, found := slices.BinarySearch(ids, id)
	if found {
		return ids
	}
	return slices.Insert(slices.Clone(ids), i, id)
}

func without(ids []engine.NodeID, id engine.NodeID) []engine.NodeID {
	if !slices.Contains(ids, id) {
		return ids
	}
	return slices.DeleteFunc(slices.Clone(ids), func(x engine.NodeID) bool { return x == id })
}
