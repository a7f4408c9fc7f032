package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
	"quorumlab/protocols/kit/sstable"
)

// dataAudit treats each column of a row as a register. It counts no duplicates: a retried insert overwrites its own cell.
func dataAudit() engine.Audit {
	return keyed.Store{Accesses: keyAccesses, Survivors: func(g *engine.Global) func(key, value string) bool {
		values := surviving(g)
		return func(key, value string) bool { return values[key] == value }
	}}.Audit()
}

func register(row, column string) string { return engine.ColumnKey(row, column) }

// surviving returns the value that each register will have once all nodes have restarted, replayed their hints and been repaired.
func surviving(g *engine.Global) map[string]string {
	var all sstable.Store
	var hints []queue
	for i, id := range g.IDs {
		var peers []peer
		if n, up := g.Nodes[i].(*node); up {
			hints, peers = append(hints, n.hints...), n.peers()
		} else if d := g.Disk(i); d != nil && id.Letter() == 'n' {
			hints = append(hints, hintsOn(d, g.IDs)...)
			d.Get(diskPeers, &peers)
		}
		// Data left on a decommissioned node is never read.
		if slices.ContainsFunc(peers, func(p peer) bool { return p.Node == id && p.Place.Tokens > 0 }) {
			for _, run := range runs(at(g, id)) {
				all.Memtable = sstable.Merge(all.Memtable, run)
			}
		}
	}
	for _, m := range g.InFlight() {
		switch e := m.Body.(type) {
		case Mutation:
			hints = append(hints, queue{Hints: []Hint{{Cells: e.Cells}}})
		case ReadRepair:
			hints = append(hints, queue{Hints: []Hint{{Cells: e.Cells}}})
		case Stream:
			hints = append(hints, queue{Hints: []Hint{{Cells: e.Cells}}})
		case Hints:
			hints = append(hints, queue{Hints: e.Hints})
		}
	}
	for _, q := range hints {
		for _, h := range q.Hints {
			for _, c := range h.Cells {
				all.Write(c)
			}
		}
	}
	values := map[string]string{}
	for _, row := range split(all.Memtable) {
		for _, c := range live(row) {
			values[register(c.Row, c.Column)] = c.Value
			values[register(c.Row, "")] = c.Value // the row as a whole is not absent
		}
	}
	return values
}
