package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

type (
	leaderForm struct {
		Broker    engine.NodeID `arg:"true" optional:"true"`
		Partition int           `optional:"true" min:"0" max:"99"`
	}
	partitionForm struct {
		Partition int `arg:"true" optional:"true" min:"0" max:"99"`
	}
	replicaForm struct {
		Broker    engine.NodeID `arg:"true"`
		Partition int           `optional:"true" min:"0" max:"99"`
	}
	consumerForm struct {
		Consumer engine.NodeID `arg:"true"`
	}
	lagForm struct {
		Consumer engine.NodeID `arg:"true" optional:"true"`
	}
	keyForm struct {
		Key string `arg:"true" min:"1" max:"40"`
	}
	anyValueForm struct {
		Value string `arg:"true" optional:"true" max:"40"`
	}
	valueForm struct {
		Value string `arg:"true" min:"1" max:"40"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("leader", "whether a partition has an active leader, or the given broker is its leader", func(g *engine.Global, f leaderForm) bool {
			l := leaderOf(g, f.Partition)
			return l != nil && (f.Broker == 0 || f.Broker == l.ID)
		}).Said("{broker|a broker} is the leader[ of partition {partition}] / partition {partition|0} is not led by {broker|any broker}").
			Labeled("a partition has a leader").Now(),
		engine.Measure("isr", "the size of a partition's ISR", func(g *engine.Global, f partitionForm) int64 {
			for _, k := range engine.Each[*controller](g) {
				if f.Partition < len(k.metadata.Partitions) {
					return int64(len(k.metadata.Partitions[f.Partition].ISR))
				}
			}
			return 0
		}).Said("in-sync replicas[ of partition {partition}]").
			Labeled("in-sync replicas").Now(),
		engine.When("behind", "whether any replica, or the given broker's, is out of the ISR", func(g *engine.Global, f leaderForm) bool {
			for _, k := range engine.Each[*controller](g) {
				if f.Partition < len(k.metadata.Partitions) {
					p := &k.metadata.Partitions[f.Partition]
					return slices.ContainsFunc(p.Replicas, func(b engine.NodeID) bool {
						return (f.Broker == 0 || f.Broker == b) && !slices.Contains(p.ISR, b)
					})
				}
			}
			return false
		}).Said("{broker|a replica} is out of the ISR[ of partition {partition}] / {broker|every replica} is in the ISR[ of partition {partition}]").
			Labeled("a replica leaves the ISR").Aliased("out-of-sync").Now(),
		engine.Measure("hw", "the high watermark of a partition on its leader", func(g *engine.Global, f partitionForm) int64 {
			if l := leaderOf(g, f.Partition); l != nil {
				return int64(l.replicas[f.Partition].hw)
			}
			return 0
		}).Said("records below the high watermark[ of partition {partition}]").
			Labeled("high watermark").Aliased("high-watermark").Now(),
		engine.Measure("end", "a broker's log end offset for a partition", func(g *engine.Global, f replicaForm) int64 {
			if b, up := engine.Find[*broker](g, f.Broker); up && f.Partition < len(b.replicas) {
				return int64(len(b.replicas[f.Partition].log))
			}
			return 0
		}).Said("records in {broker}'s log[ for partition {partition}]").
			Labeled("log end offset").Aliased("log-end-offset").Now(),
		engine.When("lost", "whether an acknowledged record is missing from the leader's log", func(g *engine.Global, f valueForm) bool {
			for _, p := range engine.Each[*producer](g) {
				if a, told := p.findAck(f.Value); told {
					l := leaderOf(g, a.Partition)
					return l != nil && !slices.ContainsFunc(l.replicas[a.Partition].log, func(r Record) bool { return r.Value == a.Value })
				}
			}
			return false
		}).Said("{value} is lost after being acknowledged / {value} is not lost").
			Labeled("an acknowledged record is lost").Now(),
		engine.Measure("owns", "how many partitions are assigned to a consumer", func(g *engine.Global, f consumerForm) int64 {
			if c, up := engine.Find[*consumer](g, f.Consumer); up && c.phase >= consuming {
				return int64(len(c.claims))
			}
			return 0
		}).Said("partitions assigned to {consumer}").
			Labeled("assigned partitions").Aliased("assigned").Now(),
		engine.Measure("owners", "how many consumers have at least one partition assigned", func(g *engine.Global, _ struct{}) (count int64) {
			for _, c := range engine.Each[*consumer](g) {
				if c.phase >= consuming && len(c.claims) > 0 {
					count++
				}
			}
			return count
		}).Said("consumers with an assigned partition").
			Labeled("consumers with partitions").Now(),
		engine.Measure("moved", "how many partitions changed owner in the last rebalance", func(g *engine.Global, _ struct{}) (moved int64) {
			for _, b := range engine.Each[*broker](g) {
				if b.coordinates() {
					for i := range b.groups {
						moved += int64(b.groups[i].Moved)
					}
					return moved
				}
			}
			return 0
		}).Said("partitions reassigned in the last rebalance").
			Labeled("reassigned partitions").Aliased("reassigned").Now(),
		engine.Measure("lag", "consumer lag: how many records are past the committed offsets, for the slowest group or for one consumer's partitions", func(g *engine.Global, f lagForm) (most int64) {
			if c, up := engine.Find[*consumer](g, f.Consumer); up {
				return lagOf(g, c.groupIDOf(c.ID), func(i int) bool { return c.claim(i) != nil })
			} else if f.Consumer != 0 {
				return 0
			}
			for _, id := range rosterOf(g).groupIDs() {
				most = max(most, Lag(g, string(id)))
			}
			return most
		}).Said("records of consumer lag[ in {consumer}'s partitions]").
			Labeled("consumer lag").Now(),
		engine.Measure("worked", "how many times consumers have processed the given record, or any record", func(g *engine.Global, f anyValueForm) (count int64) {
			if f.Value == "" {
				return int64(countProcessed(g))
			}
			for _, d := range processedRecords(g) {
				if d.Value == f.Value {
					count++
				}
			}
			return count
		}).Said("times that {value|a record} was processed").
			Labeled("records processed").Aliased("processed").Now(),
		engine.Measure("overtaken", "how many records with a key were processed after a record that was sent later", func(g *engine.Global, f keyForm) (count int64) {
			for _, id := range rosterOf(g).groupIDs() {
				count += countOvertaken(withOnly(g, id), f.Key)
			}
			return count
		}).Said("records with key {key} processed out of order").
			Labeled("records processed out of order").Aliased("out-of-order").Now(),
		engine.Measure("copies", "how many times a record appears in the leaders' logs", func(g *engine.Global, f valueForm) (count int64) {
			for _, k := range engine.Each[*controller](g) {
				for i := range k.metadata.Partitions {
					if l := leaderOf(g, i); l != nil {
						for _, r := range l.replicas[i].log {
							if r.Value == f.Value {
								count++
							}
						}
					}
				}
			}
			return count
		}).Said("copies of {value} in the log").
			Labeled("copies of a record in the log").Now(),
	}
}

// leaderOf returns the running broker that leads a partition in its latest epoch, or nil.
func leaderOf(g *engine.Global, partition int) (leader *broker) {
	epoch := 0
	for _, k := range engine.Each[*controller](g) {
		if partition < len(k.metadata.Partitions) {
			epoch = k.metadata.Partitions[partition].Leader.LeaderEpoch
		}
	}
	for id, b := range engine.Each[*broker](g) {
		if partition < len(b.replicas) {
			if l := b.replicas[partition].Leader; l.ID == id && l.LeaderEpoch >= epoch {
				leader, epoch = b, l.LeaderEpoch
			}
		}
	}
	return leader
}

// processedRecords returns every record that was processed, grouped by consumer. It includes the databases of crashed consumers.
func processedRecords(g *engine.Global) (all []deed) {
	for i, id := range g.IDs {
		if c, up := g.Nodes[i].(*consumer); up {
			all = append(all, c.done...)
		} else if d := g.Disk(i); id.Letter() == 'g' && d != nil {
			all = append(all, engine.Records[deed](d, diskDone)...)
		}
	}
	return all
}

// countProcessed returns len(processedRecords(g)) without copying the records.
func countProcessed(g *engine.Global) (count int) {
	for i, id := range g.IDs {
		if c, up := g.Nodes[i].(*consumer); up {
			count += len(c.done)
		} else if d := g.Disk(i); id.Letter() == 'g' && d != nil {
			count += d.Len(diskDone)
		}
	}
	return count
}

func countOvertaken(g *engine.Global, key string) (count int64) {
	last, all := 0, processedRecords(g)
	order.Sort(len(all), func(i, j int) bool { return all[i].At < all[j].At }, func(i, j int) { all[i], all[j] = all[j], all[i] })
	for _, d := range all {
		if d.Key != key {
			continue
		}
		if d.Number < last {
			count++
		}
		last = max(last, d.Number)
	}
	return count
}
