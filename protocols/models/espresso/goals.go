package espresso

import (
	"quorumlab/protocols/engine"
)

type (
	masterForm struct {
		Partition int           `arg:"true" min:"1" max:"12"`
		Node      engine.NodeID `arg:"true" optional:"true"`
	}
	partitionForm struct {
		Partition int `arg:"true" min:"1" max:"12"`
	}
	replicaForm struct {
		Node      engine.NodeID `arg:"true"`
		Partition int           `arg:"true" min:"1" max:"12"`
	}
	clientForm struct {
		Client engine.NodeID `arg:"true" optional:"true"`
	}
	hasForm struct {
		Node  engine.NodeID `arg:"true"`
		Key   string        `arg:"true" min:"1" max:"16"`
		Value string        `arg:"true" max:"16"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("master", "whether a partition has a master, or the given storage node is its master", func(g *engine.Global, f masterForm) bool {
			for id, n := range engine.Each[*storage](g) {
				if n.of(f.Partition).State == Master && (f.Node == 0 || f.Node == id) {
					return true
				}
			}
			return false
		}).Said("{node|a node} is the master of partition {partition} / partition {partition} is not mastered by {node|any node}").
			Labeled("a partition has a master").Now(),
		engine.Measure("generation", "the generation of a partition's current master", func(g *engine.Global, f partitionForm) (newest int64) {
			for _, n := range engine.Each[*storage](g) {
				if r := n.of(f.Partition); r.State == Master {
					newest = max(newest, int64(r.Generation))
				}
			}
			return newest
		}).Said("the generation of partition {partition}").Labeled("generation").Now(),
		engine.Measure("lag", "the number of a partition's changes that are at the relay but not yet visible on a node", func(g *engine.Global, f replicaForm) int64 {
			n, up := engine.Find[*storage](g, f.Node)
			if !up {
				return 0
			}
			newest := 0
			for _, r := range engine.Each[*relay](g) {
				if f.Partition > 0 && f.Partition <= len(r.timelines) {
					newest = len(r.timelines[f.Partition-1])
				}
			}
			return int64(max(0, newest-n.visible(n.of(f.Partition))))
		}).Said("changes that {node} lags behind on partition {partition}").Labeled("replication lag"),
		engine.When("has", "whether a read from the given node would return a value", func(g *engine.Global, f hasForm) bool {
			n, up := engine.Find[*storage](g, f.Node)
			if !up {
				return false
			}
			r := n.of(n.Params.partition(f.Key))
			value, _ := r.get(f.Key, n.visible(r))
			return value == f.Value
		}).Said("{node} has {key}={value} / {node} does not have {key}={value}").Labeled("a node has a value"),
		engine.Measure("went-back", "the number of reads from a replica that lacked a change the client had already seen", func(g *engine.Global, f clientForm) (count int64) {
			for id, c := range engine.Each[*client](g) {
				if f.Client == 0 || f.Client == id {
					count += int64(c.nonMonotonic)
				}
			}
			return count
		}).Said("non-monotonic reads[ by {client}]").Labeled("non-monotonic reads").Aliased("non-monotonic-reads").Now(),
		engine.Measure("lost", "the number of acknowledged writes that are in no master's log", lost).
			Said("acknowledged writes that no master has").Labeled("writes that no master has"),
	}
}

// of returns the node's replica of a partition, or an empty one if there is no such partition.
func (n *storage) of(partition int) *replica {
	if partition < 1 || partition > len(n.replicas) {
		return &replica{}
	}
	return &n.replicas[partition-1]
}

// lost counts acknowledged writes that no master has. It returns 0 while a partition has no master, because the writes may still be on the old
// master's disk.
func lost(g *engine.Global, _ struct{}) (count int64) {
	has := make(map[Write]bool)
	masters, partitions := 0, 0
	for _, n := range engine.Each[*storage](g) {
		partitions = len(n.replicas)
		for i := range n.replicas {
			if r := &n.replicas[i]; r.State == Master {
				masters++
				for j := range r.log {
					has[r.log[j].Write] = true
				}
			}
		}
	}
	if masters < partitions {
		return 0
	}
	for id, c := range engine.Each[*client](g) {
		for _, n := range c.acked {
			if !has[Write{id, n}] {
				count++
			}
		}
	}
	return count
}

// model treats each document as a register. Linearizability is measured, not guaranteed: slaves and deposed masters can return stale data.
func model() *engine.Model {
	m := store().Model()
	m.Measured = true
	return m
}
