package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/audit"
)

// recordName identifies a record by its content, which is all that a send, a log and a consumer's database have in common.
func recordName(key, value string) string { return key + "\x00" + value }

func sendName(o *engine.Op) (string, bool) {
	s, ok := o.In.(Send)
	return recordName(s.Key, s.Value), ok
}

// A census counts the topic's surviving records, including those on the disks of crashed nodes.
type census struct {
	metadata  PartitionChangeRecord
	logs      [][]logCopy    // by partition: the logs that are, or may become, the leader's
	sends     map[string]int // by name: acknowledged sends
	stored    map[string]int // by name: copies in the topic, not counting replicas
	processed map[string]int // by name: how often the group has processed it
}

// A logCopy is one replica's records, with the offset below which it knows them to be committed.
type logCopy struct {
	records []Record
	hw      int
}

// takeCensus covers every partition that the controller knows of or that ops have written to.
func takeCensus(g *engine.Global, ops []engine.Op) *census {
	c := &census{metadata: metadataOf(g), sends: map[string]int{}, stored: map[string]int{}, processed: map[string]int{}}
	partitions := len(c.metadata.Partitions)
	for i := range ops {
		if sent, ok := ops[i].Out.(Sent); ok {
			name, _ := sendName(&ops[i])
			c.sends[name]++
			partitions = max(partitions, sent.Partition+1)
		}
	}
	for p := range partitions {
		c.logs = append(c.logs, eligibleLogs(g, &c.metadata, p))
		most := map[string]int{}
		for _, log := range c.logs[p] {
			copies := map[string]int{}
			for _, r := range log.records {
				name := recordName(r.Key, r.Value)
				if copies[name]++; copies[name] > most[name] {
					most[name]++
					c.stored[name]++
				}
			}
		}
	}
	for _, d := range processedRecords(g) {
		c.processed[recordName(d.Key, d.Value)]++
	}
	return c
}

// holds reports whether the record is still at the offset that its producer was given.
func (c *census) holds(at Sent, name string) bool {
	return slices.ContainsFunc(c.logs[at.Partition], func(l logCopy) bool {
		return at.Offset >= 0 && at.Offset < len(l.records) && recordName(l.records[at.Offset].Key, l.records[at.Offset].Value) == name
	})
}

// effects returns how often records of this name are stored or have been processed, whichever is more.
func (c *census) effects(name string) int { return max(c.stored[name], c.processed[name]) }

// metadataOf returns the controller's metadata. It is empty if the controller crashed before the first change.
func metadataOf(g *engine.Global) (m PartitionChangeRecord) {
	for i, id := range g.IDs {
		if k, up := g.Nodes[i].(*controller); up {
			return k.metadata
		}
		if d := g.Disk(i); id.Letter() == 'k' && d != nil {
			d.Get(diskMetadata, &m)
		}
	}
	return m
}

// paramsOf returns the parameters of a running node, or zeros while all are down.
func paramsOf(g *engine.Global) Params {
	for _, node := range g.Nodes {
		switch n := node.(type) {
		case *controller:
			return n.Params
		case *broker:
			return n.Params
		case *producer:
			return n.Params
		case *consumer:
			return n.Params
		}
	}
	return Params{}
}

// eligibleLogs returns the logs of a partition, which may be offsetsPartition, that can still reach a consumer.
func eligibleLogs(g *engine.Global, m *PartitionChangeRecord, partition int) (logs []logCopy) {
	brokers := g.IDs
	if partition < len(m.Partitions) && m.Offset > 0 {
		brokers = eligibleBrokers(g, m.at(partition), partition)
	}
	for i, id := range g.IDs {
		if id.Letter() != 'n' || !slices.Contains(brokers, id) {
			continue
		}
		if b, up := g.Nodes[i].(*broker); up && partition < len(b.replicas) {
			r := b.at(partition)
			logs = append(logs, logCopy{withFetched(g, b, partition), max(r.hw, r.epochStart)})
		} else if d := g.Disk(i); d != nil {
			l := logCopy{records: engine.Records[Record](d, logOf(partition))}
			d.Get(hwOf(partition), &l.hw)
			logs = append(logs, l)
		}
	}
	return logs
}

// withFetched returns a broker's log of a partition as it will be once a fetch response that is in flight has arrived.
func withFetched(g *engine.Global, b *broker, partition int) []Record {
	r := b.at(partition)
	if r.Leader.ID == b.ID {
		return r.log
	}
	for _, m := range g.InFlight() {
		if response, ok := m.Body.(FetchResponse); ok && m.To == b.ID {
			for _, p := range response.Partitions {
				if p.Partition == partition && r.Leader == (Leader{m.From, p.LeaderEpoch}) && p.Offset == len(r.log) && len(p.Records) > 0 {
					return slices.Concat(r.log, p.Records)
				}
			}
		}
	}
	return r.log
}

// producedInFlight counts, by name, the records in flight to a broker that is, or may become, their partition's leader.
func producedInFlight(g *engine.Global, metadata *PartitionChangeRecord) map[string]int {
	flying := map[string]int{}
	for _, m := range g.InFlight() {
		p, ok := m.Body.(Produce)
		if !ok || p.Partition < len(metadata.Partitions) && !slices.Contains(eligibleBrokers(g, metadata.at(p.Partition), p.Partition), m.To) {
			continue
		}
		for _, r := range p.Records {
			flying[recordName(r.Key, r.Value)]++
		}
	}
	return flying
}

// eligibleBrokers returns the leader if it has begun its epoch: every other replica truncates its log to match. Otherwise it returns
// the brokers that may be elected, and those that the next leader still fetches from.
func eligibleBrokers(g *engine.Global, p *Partition, partition int) []engine.NodeID {
	brokers := slices.Concat(p.ISR, p.ELR)
	if b, up := engine.Find[*broker](g, p.Leader.ID); up && partition < len(b.replicas) {
		known := b.at(partition).Leader
		if known == p.Leader {
			return []engine.NodeID{b.ID}
		}
		brokers = append(brokers, known.ID)
	} else if p.Leader.ID == 0 {
		for _, id := range brokers {
			if b, up := engine.Find[*broker](g, id); up && partition < len(b.replicas) {
				brokers = append(brokers, b.at(partition).Leader.ID)
			}
		}
	}
	running := func(id engine.NodeID) bool {
		b, up := engine.Find[*broker](g, id)
		return up && b.registered
	}
	if len(brokers) == 0 || !slices.ContainsFunc(brokers, running) && paramsOf(g).Unclean {
		return p.Replicas
	}
	return brokers
}

// skippedRecord begins the text for a record that is in the topic, but that the group will never process.
const skippedRecord = "the group has committed an offset past"

// lostRecords finds acknowledged records that the topic has lost, or that the group has skipped.
func lostRecords(g *engine.Global, id groupID, ops []engine.Op) (lost []engine.Harm) {
	c := takeCensus(g, ops)
	flying, group := producedInFlight(g, &c.metadata), groupOutlook(g, id, c)
	missing, skipped := map[string]int{}, map[string]int{} // by name
	for name, sends := range c.sends {                     // order: each name by itself
		missing[name], skipped[name] = sends-c.stored[name]-flying[name], group.skipped(c, name)
	}
	for i := range ops {
		o := &ops[i]
		at, acknowledged := o.Out.(Sent)
		if !acknowledged {
			continue
		}
		name, _ := sendName(o)
		value, text := o.In.(Send).Value, ""
		switch {
		case missing[name] > 0 && at.Offset >= 0 && !c.holds(at, name):
			missing[name]--
			text = say.Sprintf("%s was acknowledged at offset %d of partition %d, but no replica that can become leader has it", value, at.Offset, at.Partition)
		case missing[name] > 0 && at.Offset < 0:
			missing[name]--
			text = say.Sprintf("%s was sent with acks=0, but is not in partition %d", value, at.Partition)
		case skipped[name] > 0:
			skipped[name]--
			text = say.Sprintf("%s %s, but no consumer has processed it", skippedRecord, value)
			if id != "" {
				text = say.Sprintf("the group %s has committed an offset past %s without processing it", string(id), value)
			}
		default:
			continue
		}
		lost = append(lost, engine.Harm{Op: o.ID, Text: text})
	}
	return lost
}

// waitingRecords finds acknowledged records that the group has yet to process. Without consumers there are none.
func waitingRecords(g *engine.Global, id groupID, ops []engine.Op) []engine.Harm {
	c := takeCensus(g, ops)
	group := groupOutlook(g, id, c)
	return audit.WaitingMessages(ops, sendName, func(name string) int {
		return min(group.ahead[name], min(c.sends[name], c.stored[name])-c.processed[name])
	})
}

// duplicatedRecords finds records that are stored, or were processed, more often than they were sent.
func duplicatedRecords(g *engine.Global, _ groupID, ops []engine.Op) []engine.Harm {
	return audit.Duplicates(ops, sendName, takeCensus(g, ops).effects)
}

// failedRecords finds records that are stored or were processed, although their producer has given up on them.
func failedRecords(g *engine.Global, _ groupID, ops []engine.Op) []engine.Harm {
	if !slices.ContainsFunc(ops, func(o engine.Op) bool { return o.Failed() }) {
		return nil
	}
	return audit.FailedEffects(ops, sendName, takeCensus(g, ops).effects)
}
