package kafka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "kept", Title: "The leader has every acknowledged record",
			Counterpart: engine.Counterpart{Counter: "lost-writes",
				OnlyCounter:   "This is checked once a new leader has taken over, and not for records sent with acks=0.",
				OnlyInvariant: "A leader lacked the record, but a broker that has it can lead again, or an identical one was sent."},
			Applies: engine.Unless(sendsUnacknowledged),
			Check:   checkDurability, Guaranteed: engine.Unless(losesRecords), Says: func(g *engine.Global) string {
				acked := 0
				for _, p := range engine.Each[*producer](g) {
					acked += len(p.acked)
				}
				return say.Sprintf("Acknowledged so far: %d", acked)
			}},
		{Name: "one owner", Title: "Each partition has at most one consumer per generation", Check: checkSingleOwner, Guaranteed: engine.Unless(rewritesLog)},
		{Name: "one log", Title: "Replicas are identical up to their high watermarks", Check: checkLogsMatch, Guaranteed: engine.Unless(rewritesLog)},
	}
}

func sendsUnacknowledged(p Params) string {
	if p.Acks == acksNone {
		return "acks=" + acksNone
	}
	return ""
}

// losesRecords names the setting under which an acknowledged record can be lost, or returns "".
func losesRecords(p Params) string {
	if p.Acks != acksAll {
		return "acks=" + p.Acks
	}
	return rewritesLog(p)
}

// rewritesLog names the setting under which records below the high watermark can be replaced, or returns "".
func rewritesLog(p Params) string {
	if p.Unclean {
		return "unclean=true"
	}
	return ""
}

// skipsRecords names the setting under which the group can pass over a record, or returns "".
func skipsRecords(p Params) string {
	if p.Commit == commitBefore {
		return "commit=before"
	}
	return rewritesLog(p)
}

// checkDurability checks that current leaders have the last acknowledged record of each producer and partition. The invariant "one log"
// covers the records before it.
func checkDurability(g *engine.Global) error {
	k, up := engine.Find[*controller](g, engine.ID('k', 1))
	if !up {
		return nil // only the controller knows which epoch is current
	}
	producers := make([]*producer, 0, 8) // found once, not once per partition
	for _, p := range engine.Each[*producer](g) {
		producers = append(producers, p)
	}
	for id, b := range engine.Each[*broker](g) {
		for i := range min(len(b.replicas), len(k.metadata.Partitions)) { // a controller that has lost its disk forgets added partitions
			r := &b.replicas[i]
			if r.Leader.ID != id || r.Leader.LeaderEpoch < k.metadata.Partitions[i].Leader.LeaderEpoch {
				continue
			}
			for _, p := range producers {
				if i >= len(p.queues) || p.queues[i].Last.Value == "" {
					continue
				}
				if a := p.queues[i].Last; !r.has(a) {
					return engine.Violated("%v got an acknowledgment for %s at offset %d, but %v, the leader in epoch %d, does not have it at that offset", p.ID, a.Value, a.Offset, id, r.Leader.LeaderEpoch)
				}
			}
		}
	}
	return nil
}

func (r *replica) has(a ack) bool {
	return a.Offset < len(r.log) && r.log[a.Offset].Value == a.Value
}

// checkLogsMatch compares each pair of replicas at the last offset below both high watermarks. A match there implies that the earlier
// records match.
func checkLogsMatch(g *engine.Global) error {
	for a, one := range engine.Changed[*broker](g) {
		for b, other := range engine.Each[*broker](g) {
			for i := range min(len(one.replicas), len(other.replicas)) {
				x, y := &one.replicas[i], &other.replicas[i]
				last := min(x.hw, y.hw) - 1
				if last >= 0 && x.log[last] != y.log[last] {
					return engine.Violated("the logs have diverged: %v has %s at offset %d of partition %d, but %v has %s", a, x.log[last].Value, last, i, b, y.log[last].Value)
				}
			}
		}
	}
	return nil
}

func checkSingleOwner(g *engine.Global) error {
	for a, one := range engine.Changed[*consumer](g) {
		for b, other := range engine.Each[*consumer](g) {
			if a == b || one.phase < fetchingOffsets || other.phase < fetchingOffsets || one.generation != other.generation ||
				one.groupIDOf(a) != one.groupIDOf(b) {
				continue
			}
			if one.member/1000 != other.member/1000 && !storesGroup(g) {
				continue // each coordinator then numbers its generations from 1
			}
			for _, c := range one.claims {
				if other.claim(c.Partition) != nil {
					return engine.Violated("%v and %v are both assigned partition %d in generation %d", a, b, c.Partition, one.generation)
				}
			}
		}
	}
	return nil
}

// storesGroup reports whether the group's generation outlives its coordinator.
func storesGroup(g *engine.Global) bool {
	for _, b := range engine.Each[*broker](g) {
		if len(b.commits.Replicas) > 1 {
			return true
		}
	}
	return false
}
