package kafka

import (
	"cmp"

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
	topic := &m.Commits
	fault := cause.OfSymptom(a.Past.Actions(), now, topic.Replicas...)
	switch {
	case topic.PartitionEpoch == 0 && len(m.Live) < p.OffsetsReplication:
		a.Explain("__consumer_offsets needs % to be created, and the cluster has %.", say.Count(p.OffsetsReplication, "broker", "brokers"), len(m.Live))
		asked := a.Past.Handled(CreateTopics{}).Last(nil)
		a.Because(asked, "", "% refuses to create __consumer_offsets with too few replicas", asked.Node)
	case topic.PartitionEpoch == 0:
		return false
	case topic.Leader.ID == 0:
		a.Explain("__consumer_offsets has %, and is offline.", say.Count(len(topic.Replicas), "replica", "replicas"))
		offline := a.Past.Remembered(leaderElected).Last(withText(stripName(offsetsPartition)))
		a.BecauseOf(cmp.Or(fault, faultOf(a, topic.Replicas[0], now)))
		a.Because(offline, "", "% takes __consumer_offsets offline: no in-sync replica is left to lead it", offline.Node)
	case len(topic.ISR) < p.minISR(topic):
		a.Explain("__consumer_offsets has % of the % in-sync replicas that a commit needs.", len(topic.ISR), p.minISR(topic))
		a.BecauseOf(fault)
	default:
		return false
	}
	a.Because(now, engine.AtName("Consumer group"), "Until it is available, the group can't commit offsets or rebalance")
	return true
}
