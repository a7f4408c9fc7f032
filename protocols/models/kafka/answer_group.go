package kafka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// explainCoordinator reports whether __consumer_offsets is unavailable to the group, and if so adds the reason to the answer.
func explainCoordinator(a *engine.Answer) bool {
	m, p, now := metadataOf(a.Running), a.Params.(Params), a.Past.Present()
	if len(a.OfRole("consumer")) == 0 || m.Offset == 0 {
		return false
	}
	topic := stateOf(a, offsetsPartition)
	switch {
	case topic.PartitionEpoch == 0 && len(m.Live) < p.OffsetsReplication:
		a.Explain("__consumer_offsets needs % to be created, and the cluster has %.", say.Count(p.OffsetsReplication, "broker", "brokers"), len(m.Live))
		asked := a.Past.Handled(CreateTopics{}).Last(nil)
		a.Because(asked, "", "% refuses to create __consumer_offsets with too few replicas", asked.Node)
	case topic.PartitionEpoch == 0:
		return false
	case topic.Leader.ID == 0:
		a.Explain("__consumer_offsets has %, and is offline.", say.Count(len(topic.Replicas), "replica", "replicas"))
		offline := lastElection(a, offsetsPartition)
		a.Because(offline, "", "% takes __consumer_offsets offline: no in-sync replica is left to lead it", offline.Node)
	case len(topic.ISR) < p.minISR(&topic):
		a.Explain("__consumer_offsets has % of the % in-sync replicas that a commit needs.", len(topic.ISR), p.minISR(&topic))
	default:
		return false
	}
	a.Because(now, engine.AtName("Consumer group"), "Until it is available, the group can't commit offsets or rebalance")
	return true
}

// ownerOf returns the consumer that has a claim on a partition, or had one when it crashed. Of several, it is one that can be reached.
func ownerOf(a *engine.Answer, partition int) (owner *consumer) {
	for id, n := range engine.Each[*consumer](&a.Global) {
		if n.claim(partition) == nil {
			continue
		}
		if cause.Absence(&a.Snapshot, id) == "" {
			return n
		}
		owner = n
	}
	return owner
}

// explainOwner reports whether a partition's owner has stopped or is isolated, and if so sets the label and adds the reason.
func explainOwner(a *engine.Answer, partition int, owner *consumer) bool {
	if owner == nil || cause.Absence(&a.Snapshot, owner.ID) == "" && owner.stalls == 0 {
		return false
	}
	name := stripName(partition)
	a.Label = "Consumer stopped"
	a.Explain("Only a partition's owner reads it, and % has stopped processing %.", owner.ID, name)
	a.Because(a.Past.Present(), engine.At(owner.ID), "No other consumer has taken % over from %", name, owner.ID)
	return true
}

// awaitsMembers reports whether a running coordinator is waiting for the group's members.
func awaitsMembers(a *engine.Answer) bool {
	n, up := engine.Find[*broker](a.Running, stateOf(a, offsetsPartition).Leader.ID)
	return up && len(n.groups) > 0 && n.groups[0].State == groupPreparingRebalance
}
