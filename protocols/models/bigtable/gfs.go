package bigtable

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// gfs stores the tablets' durable state: the SSTables, and one commit log per tablet server process.
type gfs struct {
	engine.Config[Params]
	logs    []Log
	tablets []Stored
	logged  map[engine.OpID]int // times each client write was logged, for the audit
	loaded  map[engine.OpID]int // those of them that were on disk when the process started
}

// A Log is a process's commit log. Records are dropped once they are in an SSTable.
type Log struct {
	Of      Life
	Sealed  bool
	Records []Record
}

// A Stored is a tablet's state in GFS.
type Stored struct {
	Tablet Tablet
	N      int             // SSTables written so far
	Redo   int64           // redo point: the last write that is in an SSTable
	Tables []sstable.Table // newest first
	Fresh  int             // cells flushed from memtables
	Wrote  int             // cells written by compactions
}

// A size is the number of logs and tablets on disk.
type size struct{ Logs, Tablets int }

const sizeKey = "size"

func (g *gfs) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		g.start(e, out)
	case Seal:
		g.seal(e.Log, out)
		out.Send(in.From, Sealed(e))
	case AppendLog:
		if g.checkUnsealed(in.From, e.Log, out) {
			g.append(e, out)
			if narrates(e.Record.For.Op, out) {
				out.Note("% appends % to %'s commit log.", g.ID, writeText(e.Record.Cell), in.From)
			}
			out.Send(in.From, Appended(e))
		}
	case WriteTable:
		if g.checkUnsealed(in.From, e.Log, out) && g.addTable(e, out) {
			if g.Params.DropsEarly {
				out.Discards()
			}
			out.Send(in.From, TableWritten{e.Log, e.Tablet, e.N})
		}
	case ReadTablet:
		if k := g.tablet(e.Tablet); k != nil && g.checkUnsealed(in.From, e.Log, out) {
			out.Send(in.From, Files{e.Log, k.Tablet, k.N, k.Redo, k.Tables, g.redoRecords(k)})
		}
	case CutTablet:
		if g.checkUnsealed(in.From, e.Log, out) {
			g.split(e, out)
			out.Send(in.From, Cut(e))
		}
	}
}

func (g *gfs) start(e engine.Start, out *engine.Out) {
	if g.load(e.Disk) {
		return
	}
	all := initialLocations(&g.Birth, &g.Params)
	for _, l := range all {
		g.tablets = append(g.tablets, Stored{Tablet: l.Tablet, Tables: initialTables(l.Tablet.Name, all, &g.Params)})
		g.writeTablet(len(g.tablets)-1, nil, 0, out)
	}
}

// load reads logs and tablets, and reports whether the disk has any.
func (g *gfs) load(d *engine.Disk) bool {
	g.logged, g.loaded = map[engine.OpID]int{}, map[engine.OpID]int{}
	var n size
	if !d.Get(sizeKey, &n) {
		return false
	}
	g.logs, g.tablets = make([]Log, n.Logs), make([]Stored, n.Tablets)
	for i := range g.logs {
		d.Get("log "+strconv.Itoa(i), &g.logs[i])
		for _, r := range g.logs[i].Records {
			g.logged[r.For.Op]++
			g.loaded[r.For.Op]++
		}
	}
	for i := range g.tablets {
		g.tablets[i] = readTablet(d, i)
	}
	return true
}

func (g *gfs) writeLog(i int, out *engine.Out) {
	out.Persist("log "+strconv.Itoa(i), g.logs[i])
	out.Persist(sizeKey, size{len(g.logs), len(g.tablets)})
}

// tableKey is the disk key of a large SSTable. Its position counts from the oldest, so newer SSTables don't change it.
func tableKey(tablet, position int) string {
	return "table " + strconv.Itoa(tablet) + " " + strconv.Itoa(position)
}

func isLarge(t sstable.Table) bool { return len(t.Cells) > smallTable }

// writeTablet stores a tablet. A large SSTable is written once, under its own key, and leaves an empty one in the
// tablet's record. stored lists the SSTables that the disk has for this tablet, of which the oldest kept are unchanged.
func (g *gfs) writeTablet(i int, stored []sstable.Table, kept int, out *engine.Out) {
	tables, record := g.tablets[i].Tables, g.tablets[i]
	record.Tables = slices.Clone(tables)
	for j, t := range tables {
		if !isLarge(t) {
			continue
		}
		record.Tables[j] = sstable.Table{}
		if position := len(tables) - j; position > kept {
			out.Persist(tableKey(i, position), t)
		}
	}
	out.Persist("tablet "+strconv.Itoa(i), record)
	out.Persist(sizeKey, size{len(g.logs), len(g.tablets)})
	for j, t := range stored { // free the large SSTables that were merged away and not overwritten
		position := len(stored) - j
		if isLarge(t) && (position > len(tables) || !isLarge(tables[len(tables)-position])) {
			out.Persist(tableKey(i, position), sstable.Table{})
		}
	}
}

// readTablet reads what writeTablet stored.
func readTablet(d *engine.Disk, i int) (k Stored) {
	d.Get("tablet "+strconv.Itoa(i), &k)
	for j, t := range k.Tables {
		if len(t.Cells) == 0 {
			d.Get(tableKey(i, len(k.Tables)-j), &k.Tables[j])
		}
	}
	return k
}

// checkUnsealed reports whether a process's log is still open. If it is sealed, the process gets a Sealed response.
func (g *gfs) checkUnsealed(from engine.NodeID, of Life, out *engine.Out) bool {
	if !slices.ContainsFunc(g.logs, func(l Log) bool { return l.Of == of && l.Sealed }) {
		return true
	}
	out.Aside("% rejects a request from % because its commit log is sealed.", g.ID, of.String())
	out.Send(from, Sealed{of})
	return false
}

// logAt returns the index of a process's log, creating the log if necessary.
func (g *gfs) logAt(of Life) int {
	at := slices.IndexFunc(g.logs, func(l Log) bool { return l.Of == of })
	if at < 0 {
		at = len(g.logs)
		g.logs = append(g.logs, Log{Of: of})
	}
	return at
}

func (g *gfs) tablet(name string) *Stored {
	if at := slices.IndexFunc(g.tablets, func(k Stored) bool { return k.Tablet.Name == name }); at >= 0 {
		return &g.tablets[at]
	}
	return nil
}

// append adds a record to a log, and drops the records that are already in SSTables.
func (g *gfs) append(e AppendLog, out *engine.Out) {
	at := g.logAt(e.Log)
	l := &g.logs[at]
	l.Records = append(slices.DeleteFunc(slices.Clone(l.Records), func(r Record) bool { return !g.needed(r) }), e.Record)
	if g.logged[e.Record.For.Op]++; e.Record.For.Op != 0 && g.logged[e.Record.For.Op] > 1 {
		out.Discards() // a late retry can overwrite a newer write
	}
	g.writeLog(at, out)
}

// needed reports whether a record is not yet in an SSTable.
func (g *gfs) needed(r Record) bool {
	return slices.ContainsFunc(g.tablets, func(k Stored) bool { return k.owns(r) && r.Cell.Stamp > k.Redo })
}

func (k *Stored) owns(r Record) bool {
	return sameTable(k.Tablet.Name, r.Tablet) && k.Tablet.has(r.Cell.Row)
}

// redoRecords returns a tablet's log records after its redo point.
func (g *gfs) redoRecords(k *Stored) (all []Record) {
	for _, l := range g.logs {
		for _, r := range l.Records {
			if k.owns(r) && r.Cell.Stamp > k.Redo {
				all = append(all, r)
			}
		}
	}
	return all
}

func (g *gfs) seal(of Life, out *engine.Out) {
	at := g.logAt(of)
	g.logs[at].Sealed = true
	g.writeLog(at, out)
	out.Observe(Fenced{of})
}

// addTable stores a tablet's next SSTable. It returns false if an earlier one has not arrived.
func (g *gfs) addTable(e WriteTable, out *engine.Out) bool {
	at := slices.IndexFunc(g.tablets, func(k Stored) bool { return k.Tablet.Name == e.Tablet })
	k := &g.tablets[at]
	if e.N == k.N+1 {
		stored := k.Tables
		k.N, k.Redo, k.Tables = e.N, e.Redo, sstable.Replace(k.Tables, e.Newest, e.Table)
		k.Fresh += e.Fresh
		k.Wrote += len(e.Table.Cells)
		g.writeTablet(at, stored, len(stored)-e.Newest, out)
		if g.Params.DropsEarly {
			out.Discards()
		}
	}
	return e.N <= k.N
}

// split moves the rows before e.Row to a new tablet. Both tablets share the existing SSTables (§6).
func (g *gfs) split(e CutTablet, out *engine.Out) {
	at := slices.IndexFunc(g.tablets, func(k Stored) bool { return k.Tablet.Name == e.Tablet })
	if k := &g.tablets[at]; k.Tablet.From < e.Row {
		lower := *k
		lower.Tablet = userTablet(k.Tablet.From, e.Row)
		lower.Fresh, lower.Wrote = 0, 0
		k.Tablet.From = e.Row
		g.tablets = append(g.tablets, lower)
		g.writeTablet(len(g.tablets)-1, nil, 0, out)
		g.writeTablet(at, k.Tables, len(k.Tables), out)
	}
}
