package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

type (
	cellForm struct {
		Node  engine.NodeID `arg:"true"`
		Key   string        `arg:"true" min:"1" max:"16"`
		Value string        `arg:"true" min:"1" max:"16"`
	}
	nodeForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the node to count on; default: all nodes"`
	}
	upForm struct {
		Node engine.NodeID `arg:"true"`
		By   engine.NodeID `optional:"true" help:"the observing node; default: all other running nodes"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("sees", "whether a node stores a value in a row, not overwritten or deleted", func(g *engine.Global, f cellForm) bool {
			s := at(g, f.Node)
			cells, _ := s.Read(f.Key, "")
			return slices.ContainsFunc(live(unshadowed(cells)), func(c sstable.Cell) bool { return c.Value == f.Value })
		}).Said("{node} stores {value} in row {key} / {node} does not store {value} in row {key}").
			Labeled("a node stores a value").Aliased("stores"),
		engine.Measure("tables", "number of SSTables", func(g *engine.Global, f nodeForm) int64 {
			return count(g, f.Node, func(s *sstable.Store) int { return len(s.Tables) })
		}).Said("SSTables[ on {node}]").Labeled("SSTables").Aliased("sstables"),
		engine.Measure("tombstones", "number of tombstones in memtables and SSTables", func(g *engine.Global, f nodeForm) int64 {
			return count(g, f.Node, func(s *sstable.Store) (deletions int) {
				for _, cells := range runs(s) {
					deletions += len(cells) - len(live(cells))
				}
				return deletions
			})
		}).Said("tombstones[ on {node}]").Labeled("tombstones"),
		engine.Measure("hints", "number of hints waiting to be replayed to replicas that missed a write", func(g *engine.Global, f nodeForm) (hints int64) {
			for id, n := range engine.Each[*node](g) {
				if f.Node == 0 || f.Node == id {
					for _, q := range n.hints {
						hints += int64(len(q.Hints))
					}
				}
			}
			return hints
		}).Said("hints[ stored on {node}]").Labeled("pending hints"),
		engine.Measure("zombies", "number of acknowledged deletes whose data is still on a running node while no tombstone remains", zombies).
			Said("zombies (deleted data that has reappeared)").Labeled("zombies"),
		engine.When("up", "whether other nodes' failure detectors mark a node up", func(g *engine.Global, f upForm) bool {
			for id, n := range engine.Each[*node](g) {
				if id != f.Node && (f.By == 0 || f.By == id) && !n.alive(f.Node) {
					return false
				}
			}
			return true
		}).Said("{by|every other node} considers {node} up / {by|some node} considers {node} down").Labeled("a node is marked up").Now(),
	}
}

// at returns a node's store, read from its disk if the node is down.
func at(g *engine.Global, id engine.NodeID) *sstable.Store {
	for i := range g.IDs {
		if g.IDs[i] != id || id.Letter() != 'n' {
			continue
		}
		if n, up := g.Nodes[i].(*node); up {
			return &n.store.Store
		}
		if d := g.Disk(i); d != nil {
			s := load(d)
			return &s.Store
		}
	}
	return &sstable.Store{}
}

// count sums a measure over one node's store, or over all stores if id is 0.
func count(g *engine.Global, id engine.NodeID, of func(*sstable.Store) int) (sum int64) {
	for _, other := range g.IDs {
		if id == 0 || id == other {
			sum += int64(of(at(g, other)))
		}
	}
	return sum
}

// runs returns the cells of the memtable and of each SSTable.
func runs(s *sstable.Store) [][]sstable.Cell {
	all := [][]sstable.Cell{s.Memtable}
	for _, t := range s.Tables {
		all = append(all, t.Cells)
	}
	return all
}

func zombies(g *engine.Global, _ struct{}) (undone int64) {
	for _, c := range engine.Each[*client](g) {
		for _, d := range c.deletions { // order: the entries are only counted
			back, known := false, false
			for i, id := range g.IDs {
				cells, _ := at(g, id).Read(d.Row, "")
				for _, has := range unshadowed(cells) {
					known = known || has.Deleted && has.Stamp >= d.Stamp && (has.Column == "" || has.Column == d.Column)
					back = back || g.Nodes[i] != nil && !has.Deleted && has.Stamp <= d.Stamp && (d.Column == "" || has.Column == d.Column)
				}
			}
			if back && !known {
				undone++
			}
		}
	}
	return undone
}
