package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// An outlook sorts the topic's records by what the consumer group will do with them. Both maps count copies by name.
type outlook struct {
	ahead  map[string]int // a consumer can still get or process them
	passed map[string]int // the group has moved past them without processing them
}

// skipped returns how many acknowledged records of a name are in the topic, and will never be processed.
func (b *outlook) skipped(c *census, name string) int {
	return min(b.passed[name], min(c.sends[name], c.stored[name])-c.processed[name]-b.ahead[name])
}

// groupOutlook compares the logs with the group's offsets. With auto-offset-reset=latest the group starts in mid-log on purpose, so it can
// only pass records after the first that it has processed in a partition.
func groupOutlook(g *engine.Global, id groupID, c *census) (b outlook) {
	b = outlook{map[string]int{}, map[string]int{}}
	if !slices.ContainsFunc(g.IDs, func(id engine.NodeID) bool { return id.Letter() == 'g' }) {
		return b
	}
	done, polled, removed := map[deed]bool{}, map[deed]bool{}, false
	for _, d := range processedRecords(g) {
		d.At = 0
		done[d] = true
	}
	for i, node := range g.IDs {
		if n, up := g.Nodes[i].(*consumer); up {
			for _, x := range slices.Concat(n.batch, n.buffer) {
				polled[deedOf(x.Record)] = true
			}
		} else if node.Letter() == 'g' && g.Disk(i) == nil {
			removed = true // it took its database with it
		}
	}
	offsets, earliest := committedOffsets(g, &c.metadata), paramsOf(g).AutoOffsetReset == resetEarliest
	for p, logs := range c.logs {
		if len(logs) == 0 {
			continue
		}
		log := slices.MaxFunc(logs, func(a, b logCopy) int { return len(a.records) - len(b.records) })
		committed := offsets.committed(id, p)
		if committed < 0 && !earliest { // a first commit that is still being replicated saves the records after it
			committed = (&replica{log: offsets.log, hw: len(offsets.log)}).committed(id, p)
		}
		end, started := consumedUpTo(g, p, log, committed, earliest), earliest
		for offset, r := range log.records {
			name, d := recordName(r.Key, r.Value), deedOf(r)
			started = started || done[d] || polled[d]
			if offset >= end || polled[d] {
				b.ahead[name]++
			} else if started && !done[d] && !removed {
				b.passed[name]++
			}
		}
	}
	return b
}

func deedOf(r Record) deed { return deed{Key: r.Key, Value: r.Value, Number: r.Number} }

// consumedUpTo returns the offset below which the group will not read a partition's log again.
func consumedUpTo(g *engine.Global, partition int, log logCopy, committed int, earliest bool) int {
	end := committed
	if committed < 0 || committed > len(log.records) { // the next owner applies auto-offset-reset
		if end = log.hw; earliest {
			return 0
		}
	}
	for _, n := range engine.Each[*consumer](g) {
		switch c := n.claim(partition); {
		case c == nil || c.Next < 0:
		case c.Next > len(log.records) || c.Epoch != 0 && c.Next > 0 && log.records[c.Next-1].LeaderEpoch != c.Epoch:
			return 0 // the consumer has yet to detect a truncation
		default:
			end = min(end, c.Position)
		}
	}
	return end
}

// committedOffsets returns the replica of __consumer_offsets that has the most recent commits, among those that can still lead it.
func committedOffsets(g *engine.Global, m *PartitionChangeRecord) (best replica) {
	for _, l := range eligibleLogs(g, m, offsetsPartition) {
		if hw := min(l.hw, len(l.records)); hw > best.hw || hw == best.hw && len(l.records) > len(best.log) {
			best = replica{log: l.records, hw: hw}
		}
	}
	return best
}
