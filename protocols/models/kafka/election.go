package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// changeISR sets a partition's ISR, elects a new leader if necessary, and reports whether anything changed. unclean is a broker that has
// restarted after an unclean shutdown, or 0.
func (n *controller) changeISR(i int, isr []engine.NodeID, unclean engine.NodeID, out *engine.Out) bool {
	was := *n.metadata.at(i)
	p := was
	p.ISR, p.ELR = isr, nil
	if len(was.ISR) >= n.Params.minISR(&was) {
		was.ELR = nil // min-insync-replicas has been lowered, so the high watermark may have left them behind
	}
	elr := n.Params.ELR || len(was.ISR) == 0 // if it is switched off while the ISR is empty, only the ELR can provide a leader
	if elr && len(isr) < n.Params.minISR(&was) {
		for _, b := range was.Replicas {
			if (slices.Contains(was.ISR, b) || slices.Contains(was.ELR, b)) && !slices.Contains(isr, b) && b != unclean {
				p.ELR = with(p.ELR, b)
			}
		}
	}
	leader, clean := n.elect(&p)
	if leader != was.Leader.ID {
		p.Leader = Leader{leader, was.Leader.LeaderEpoch + 1}
		if leader != 0 && !slices.Contains(isr, leader) {
			p.ISR, p.ELR = []engine.NodeID{leader}, without(p.ELR, leader)
		}
		n.narrateElection(i, &p, clean, out)
	}
	switch {
	case leader != 0:
		p.LastKnown = 0
	case n.Params.ELR && p.LastKnown == 0:
		p.LastKnown = was.Leader.ID
	}
	if len(p.ISR) == 0 && !n.Params.ELR {
		p.ISR = was.ISR // without ELR, the last replica stays in the ISR
	}
	if leader == was.Leader.ID && slices.Equal(p.ISR, was.ISR) && slices.Equal(p.ELR, was.ELR) {
		return false
	}
	p.PartitionEpoch++
	n.metadata.Partitions = slices.Clone(n.metadata.Partitions) // brokers share the old slice
	*n.metadata.at(i) = p
	return true
}

// elect returns the current leader if it is still eligible, otherwise the first eligible replica, or 0 if there is none. An unclean
// election may lose records.
func (n *controller) elect(p *Partition) (leader engine.NodeID, clean bool) {
	live := func(b engine.NodeID) bool { return slices.Contains(n.metadata.Live, b) }
	may := func(b engine.NodeID) bool {
		return live(b) && (slices.Contains(p.ISR, b) || len(p.ISR) == 0 && slices.Contains(p.ELR, b))
	}
	if may(p.Leader.ID) {
		return p.Leader.ID, true
	}
	if i := slices.IndexFunc(p.Replicas, may); i >= 0 {
		return p.Replicas[i], true
	}
	if len(p.ISR)+len(p.ELR) == 0 && live(p.LastKnown) {
		return p.LastKnown, false
	}
	if i := slices.IndexFunc(p.Replicas, live); i >= 0 && n.Params.Unclean {
		return p.Replicas[i], false
	}
	return 0, true
}

func (n *controller) narrateElection(i int, p *Partition, clean bool, out *engine.Out) {
	out.Remember(leaderElected, stripName(i), int64(p.Leader.ID.Index()))
	if i != offsetsPartition && p.Leader.ID == 0 {
		out.Chapter("P% goes offline", i)
	} else if i != offsetsPartition {
		out.Chapter("% is elected", p.Leader.ID)
	}
	switch {
	case p.Leader.ID == 0:
		out.Note("% takes % offline: no in-sync replica is available to lead it.", n.ID, nameOf(i))
	case clean:
		out.Note("% elects % leader of % in epoch %.", n.ID, p.Leader.ID, nameOf(i), p.Leader.LeaderEpoch)
	default:
		out.Note("% elects % leader of % in epoch %. This is an unclean election: any records that % lacks are lost.",
			n.ID, p.Leader.ID, nameOf(i), p.Leader.LeaderEpoch, p.Leader.ID)
	}
}

// minISR returns the smallest ISR that can accept an acks=all write.
func (p *Params) minISR(of *Partition) int { return min(p.MinInsyncReplicas, len(of.Replicas)) }
