package chubby

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// auditor leaves stale reads to the model. While the cell's file is not known, no write of it counts as lost.
func auditor() engine.Audit {
	of := func(unknownSurvives bool) engine.Audit {
		return keyed.Store{Accesses: fileAccesses, Survivors: func(g *engine.Global) func(key, value string) bool {
			values, known := fileContents(g)
			return func(key, value string) bool { return values[key] == value || key == "" && !known && unknownSurvives }
		}}.Audit()
	}
	return engine.Audit{Lost: of(true).Lost, FailedButApplied: of(false).FailedButApplied, Overwrites: true}
}

// fileAccesses extends keyAccesses to the file server, which has one file for each lock. The cell's file has the empty key.
func fileAccesses(in, out any) []engine.Access {
	if w, ok := in.(Write); ok {
		return keyed.Write(lockOf(w.Lock), w.Value)
	}
	return keyAccesses(in, out)
}

// fileContents returns the contents of all files by key. known is as for cellFile.
func fileContents(g *engine.Global) (values map[string]string, known bool) {
	values = map[string]string{}
	values[""], known = cellFile(g)
	for i, id := range g.IDs {
		var store Store
		if s, up := g.Nodes[i].(*server); up {
			store = s.Store
		} else if d := g.Disk(i); d != nil && id.Letter() == 's' {
			d.Get(storeKey, &store)
		}
		for _, guard := range store.Guards {
			values[guard.Lock] = guard.Value
		}
	}
	return values, known
}

// cellFile returns the latest contents of the cell's file that are known to be committed. There may be later ones during a failover, or
// while a crashed replica has a newer log; known is then false.
func cellFile(g *engine.Global) (contents string, known bool) {
	m, applied := masterOf(g), -1
	known = true // also if all replicas were removed
	for i, id := range g.IDs {
		if n, up := g.Nodes[i].(*replica); up {
			if n.applied > applied {
				contents, applied = n.cell.File, n.applied
			}
			known = known && m != nil && (n.raft == nil || n.raft.Term <= m.epoch)
		} else if d := g.Disk(i); d != nil && id.Letter() == 'n' {
			var saved Saved
			if d.Get(cellKey, &saved) { // the only replica
				return saved.Cell.File, true
			}
			known = known && d.Empty()
		}
	}
	if known && m != nil {
		return m.cell.File, true
	}
	return contents, known
}
