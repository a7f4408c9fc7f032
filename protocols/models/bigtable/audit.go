package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/keyed"
	"quorumlab/protocols/kit/sstable"
)

// auditor doesn't count failed writes, because a client never gives up.
func auditor() engine.Audit {
	a := keyed.Store{Accesses: keyAccesses, Survivors: survivors}.Audit()
	a.Duplicated, a.Stale, a.FailedButApplied = duplicateWrites, staleReads, nil
	a.Keep = keepLogged
	return a
}

// files returns the state of GFS, from its disk if it is down.
func files(g *engine.Global) *gfs {
	f := new(gfs)
	for i, id := range g.IDs {
		if running, up := g.Nodes[i].(*gfs); up {
			return running
		}
		if d := g.Disk(i); d != nil && id.Letter() == 'g' {
			f.load(d)
		}
	}
	return f
}

// survivors accepts the values that a server would have after loading the tablet from GFS.
func survivors(g *engine.Global) func(key, value string) bool {
	f, values := files(g), map[string]string{}
	for i := range f.tablets {
		k := &f.tablets[i]
		if !sameTable(k.Tablet.Name, lastTablet) {
			continue
		}
		store := sstable.Store{Tables: k.Tables}
		for _, r := range f.redoRecords(k) {
			store.Write(r.Cell)
		}
		for _, c := range store.Scan(k.Tablet.From, k.Tablet.To) {
			values[engine.ColumnKey(c.Row, c.Column)] = c.Value
		}
	}
	return func(key, value string) bool { return values[key] == value }
}

// keepLogged keeps how often a GFS process has logged each write, since compactions drop the records.
func keepLogged(n engine.Node) any {
	f, ok := n.(*gfs)
	if !ok {
		return nil
	}
	added := make(map[engine.OpID]int, len(f.logged))
	for op, times := range f.logged { // order: each by itself
		added[op] = times - f.loaded[op]
	}
	return added
}

// duplicateWrites finds writes that were logged again because their client retried.
func duplicateWrites(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	f, earlier := files(g), map[engine.OpID]int{}
	for _, p := range g.Past {
		for op, times := range p.Kept.(map[engine.OpID]int) { // order: a sum
			earlier[op] += times
		}
	}
	for i := range ops {
		o := &ops[i]
		if n := f.logged[o.ID] + max(0, earlier[o.ID]-f.loaded[o.ID]); n > 1 {
			duplicated = append(duplicated, engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s was logged %d times", o.Client, engine.Print(o.In), n)})
		}
	}
	return duplicated
}

// staleReads extends keyAccesses to scans, and to names that contain "=": a read or scan reads each cell in its range that is ever written.
func staleReads(g *engine.Global, ops []engine.Op) []engine.Harm {
	columns := map[string][]string{} // by row
	for i := range ops {
		if w, ok := ops[i].In.(Write); ok && !slices.Contains(columns[w.Row], w.Column) {
			columns[w.Row] = append(columns[w.Row], w.Column)
		}
	}
	rows := order.Keys(columns)
	return keyed.Store{Accesses: func(in, out any) (all []engine.Access) {
		switch result := out.(type) {
		case Row:
			r := in.(Read)
			for _, column := range columns[r.Row] {
				if r.Column == "" || r.Column == column {
					all = append(all, keyed.Read(engine.ColumnKey(r.Row, column), valueIn(result.Columns, column)...)...)
				}
			}
		case Rows:
			scanned := userTablet(in.(Scan).From, in.(Scan).To)
			for _, row := range rows {
				for _, column := range columns[row] {
					if scanned.has(row) {
						all = append(all, keyed.Read(engine.ColumnKey(row, column), valueIn(result.Cells, row+" "+column)...)...)
					}
				}
			}
		default:
			return keyAccesses(in, out)
		}
		return all
	}}.Audit().Stale(g, ops)
}

// valueIn returns the value that a result has under a name, if any.
func valueIn(texts []string, name string) []string {
	for _, text := range texts {
		if inColumn(text, name) {
			return []string{text[len(name)+1:]}
		}
	}
	return nil
}
