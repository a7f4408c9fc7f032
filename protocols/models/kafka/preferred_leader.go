package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// untilTick returns the time until the next run of a task that runs once per period. Arming a timer with it only when the task has
// work to do has the effect of a periodic timer.
func untilTick(now engine.Time, period engine.Duration) engine.Duration {
	period = max(period, 1)
	return period - (engine.Duration(now)%period+period)%period
}

// imbalanced reports whether a partition's preferred leader, its first replica, could lead but does not.
func (n *controller) imbalanced(i int) bool {
	p := n.metadata.at(i)
	preferred := p.Replicas[0]
	return p.Leader.ID != preferred && slices.Contains(p.ISR, preferred) && slices.Contains(n.metadata.Live, preferred)
}

// scheduleBalance arms the next leader imbalance check if it will find anything.
func (n *controller) scheduleBalance(now engine.Time, out *engine.Out) {
	for i := n.metadata.first(); i < len(n.metadata.Partitions) && !n.balancing && n.Params.AutoLeaderRebalance; i++ {
		if n.balancing = n.imbalanced(i); n.balancing {
			out.SetTimer(imbalanceCheck{}, untilTick(now, n.Params.LeaderImbalanceCheck))
		}
	}
}

// electPreferredLeaders moves leadership back to the preferred replicas.
func (n *controller) electPreferredLeaders(out *engine.Out) {
	n.balancing = false
	changed := false
	n.metadata.Partitions = slices.Clone(n.metadata.Partitions) // brokers share the old slice
	for i := n.metadata.first(); i < len(n.metadata.Partitions) && n.Params.AutoLeaderRebalance; i++ {
		if p := n.metadata.at(i); n.imbalanced(i) {
			p.Leader, changed = Leader{p.Replicas[0], p.Leader.LeaderEpoch + 1}, true
			p.PartitionEpoch++
			out.Note("% moves leadership of % back to the preferred replica %, in epoch %.", n.ID, nameOf(i), p.Leader.ID, p.Leader.LeaderEpoch)
		}
	}
	if changed {
		n.publishMetadata(out)
	}
}
