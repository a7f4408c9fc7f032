package bigtable

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// Panel names.
const (
	panelTablets   = "tablets"
	panelStores    = "stores"
	panelLogs      = "logs"
	panelLocations = "locations"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelTablets, Kind: engine.KeyspacePanel, Legend: "the row ranges assigned to each tablet server"},
		{Name: panelStores, Label: "memtables and SSTables", Kind: engine.TablePanel, Legend: "each tablet's memtable, then its SSTables from newest to oldest"},
		{Name: panelLogs, Label: "commit logs", Kind: engine.LogPanel, Legend: "logged writes that have not been flushed to an SSTable"},
		{Name: panelLocations, Label: "tablet locations", Kind: engine.TablePanel, Legend: "the location hierarchy from the top down, and each client's location cache"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "master", Shape: engine.Hexagon, Means: "assigns tablets to tablet servers", AtOnce: true},
		{Name: "chubby", Shape: engine.Circle, Means: "holds the tablet servers' locks", AtOnce: true},
		{Name: "gfs", Shape: engine.Circle, Means: "stores commit logs and SSTables", AtOnce: true},
		{Name: "serving", Shape: engine.Circle, Means: "a tablet server that is serving tablets", AtOnce: true},
		{Name: "loading", Shape: engine.Diamond, Means: "a tablet server that is loading a tablet from GFS", AtOnce: true},
		{Name: "empty", Shape: engine.Dashed, Means: "a tablet server with no tablets assigned", AtOnce: true},
		{Name: "without lock", Label: "lock lost", Shape: engine.Octagon, Means: "a tablet server that has lost its Chubby lock and must not serve", AtOnce: true},
		{Name: "client", Shape: engine.Pill, Means: "reads and writes rows", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "OpenFile", Intent: engine.Ask, Means: "reads the root tablet's location from Chubby"},
		{Name: "File", Intent: engine.Yes, Means: "the root tablet's location"},
		{Name: "ReadMetadata", Intent: engine.Ask, Means: "looks up tablet locations in the root tablet or METADATA"},
		{Name: "Locations", Intent: engine.Yes, Means: "the tablet locations stored there"},
		{Name: "Read", Intent: engine.Ask, Means: "reads a row", Bulk: true},
		{Name: "Scan", Intent: engine.Ask, Means: "reads a range of rows", Bulk: true},
		{Name: "Write", Intent: engine.Data, Means: "a mutation of one row", Bulk: true},
		{Name: "Reply", Intent: engine.Yes, Means: "acknowledges a write, or returns the cells that were read", Bulk: true},
		{Name: "NotServing", Intent: engine.No, Means: "this server is not serving the tablet"},
		{Name: "KeepAlive", Intent: engine.Beat, Means: "a tablet server renews its Chubby lease"},
		{Name: "KeptAlive", Intent: engine.Yes, Means: "the lease is extended, and the server holds its lock"},
		{Name: "Gone", Intent: engine.No, Means: "the server's file has been deleted"},
		{Name: "Acquire", Intent: engine.Ask, Means: "the master tries to acquire a server's lock"},
		{Name: "Acquired", Intent: engine.Yes, Means: "whether the master acquired the lock"},
		{Name: "DeleteFile", Intent: engine.Order, Means: "deletes a server's file in Chubby"},
		{Name: "Deleted", Intent: engine.Ack, Means: "the server's file is deleted"},
		{Name: "WriteFile", Intent: engine.Data, Means: "records the root tablet's location in Chubby"},
		{Name: "FileWritten", Intent: engine.Ack, Means: "the root tablet's location is recorded"},
		{Name: "Poll", Intent: engine.Beat, Means: "the master checks the status of a server's lock"},
		{Name: "Status", Intent: engine.Tell, Means: "whether the server holds its lock, and which tablets it has"},
		{Name: "LoadTablet", Intent: engine.Order, Means: "assigns a tablet to a server"},
		{Name: "Loaded", Intent: engine.Ack, Means: "the server is serving the tablet"},
		{Name: "UnloadTablet", Intent: engine.Order, Means: "tells a server to flush a tablet and stop serving it"},
		{Name: "Unloaded", Intent: engine.Ack, Means: "the tablet is unloaded, and all its data is in GFS"},
		{Name: "SplitTablet", Intent: engine.Order, Means: "tells a server to split a tablet in two"},
		{Name: "AppendLog", Intent: engine.Data, Means: "appends a write to the commit log", Bulk: true},
		{Name: "Appended", Intent: engine.Ack, Means: "the write is in the commit log", Bulk: true},
		{Name: "WriteTable", Intent: engine.Data, Means: "writes an SSTable to GFS"},
		{Name: "TableWritten", Intent: engine.Ack, Means: "the SSTable is stored in GFS"},
		{Name: "ReadTablet", Intent: engine.Ask, Means: "reads a tablet's files from GFS"},
		{Name: "Files", Intent: engine.Yes, Means: "the tablet's SSTables and the log records to replay"},
		{Name: "CutTablet", Intent: engine.Order, Means: "records a tablet split in GFS"},
		{Name: "Cut", Intent: engine.Ack, Means: "the split is recorded"},
		{Name: "Seal", Intent: engine.Order, Means: "closes a commit log to further writes"},
		{Name: "Sealed", Intent: engine.Ack, Means: "the log is sealed, so its server process can never serve again"},
	}
}

// View shows the root tablet's location and the lock holders.
func (c *chubby) View(v *engine.View) {
	v.Status("chubby")
	v.Tier(1)
	if v.Brief() {
		return
	}
	row := v.Row(panelLocations)
	row.Name = "1 Chubby"
	row.Cell(rootTablet+" "+c.Root.Server.String(), 0, engine.Unmarked)
	for _, l := range c.Locks.Locks {
		if l.Holder != 0 {
			v.Fieldf("file "+l.Name, "locked by %", l.Holder)
		} else {
			v.Field("file "+l.Name, "not locked")
		}
	}
}

// View shows the tablets assigned to each server.
func (m *master) View(v *engine.View) {
	v.Status("master")
	v.Tier(1)
	if v.Brief() {
		return
	}
	rows := make([]*engine.Row, len(m.servers))
	for i, next := 1, m.tabletFrom(""); next != nil; i, next = i+1, m.tabletFrom(next.To) {
		for k, s := range m.servers {
			if next.at != s.Life || next.stage < recording {
				continue
			}
			if rows[k] == nil {
				rows[k] = v.Row(panelTablets)
				rows[k].Name = s.Server.String()
			}
			rows[k].Stretch(i, i+1, next.span(), engine.Unmarked)
		}
		if next.To == "" {
			return
		}
	}
}

// tabletFrom returns the user tablet that starts at a row, or nil.
func (m *master) tabletFrom(from string) *assignment {
	for i := range m.tablets {
		if a := &m.tablets[i]; a.From == from && sameTable(a.Name, lastTablet) {
			return a
		}
	}
	return nil
}

// span formats the tablet's row range.
func (t Tablet) span() string {
	switch {
	case t.From == "" && t.To == "":
		return "all rows"
	case t.From == "":
		return "before " + t.To
	case t.To == "":
		return t.From + " onward"
	}
	return t.From + " to " + t.To
}

// nameAndRows gives both the name that commands use and the range that the stage shows: "m (before m)".
func (t Tablet) nameAndRows() string {
	if !isUserTablet(t.Name) {
		return t.Name
	}
	return t.Name + " (" + t.span() + ")"
}

// View shows the commit logs.
func (g *gfs) View(v *engine.View) {
	v.Status("gfs")
	v.Tier(3)
	if v.Brief() {
		return
	}
	for _, l := range g.logs {
		row := v.Row(panelLogs)
		if row.Name = l.Of.String(); l.Sealed {
			row.Name += ", sealed"
		}
		for _, r := range l.Records {
			if g.needed(r) {
				row.Cell(cellText(r.Cell), 0, engine.Unmarked)
			}
		}
	}
}

// cellsShown limits the cells displayed per memtable or SSTable.
const cellsShown = 12

// View shows the server's tablets.
func (s *server) View(v *engine.View) {
	v.Tier(2)
	v.Status("serving")
	switch {
	case !s.lease.Holds():
		v.Status("without lock")
	case len(s.tablets) == 0:
		v.Status("empty")
	case slices.ContainsFunc(s.tablets, func(t tablet) bool { return t.Stage == loading }):
		v.Status("loading")
	}
	if v.Brief() {
		return
	}
	for i := range s.tablets {
		t := &s.tablets[i]
		if t.Stage == loading {
			continue
		}
		if level := slices.Index([]string{rootTablet, metadataTablet}, t.Name); level >= 0 {
			row := v.Row(panelLocations)
			row.Name = strconv.Itoa(level+2) + " " + t.Name
			for _, l := range locations(t.Name, t.store.Scan("", "")) {
				row.Cell(l.Tablet.Name+" "+l.At.Server.String(), 0, engine.Unmarked)
			}
			continue
		}
		showCells(v.Row(panelStores), s.ID.String()+" "+t.Name+", memtable", t, t.store.Memtable)
		for k, table := range t.store.Tables {
			showCells(v.Row(panelStores), s.ID.String()+" "+t.Name+", SSTable "+strconv.Itoa(len(t.store.Tables)-k), t, table.Cells)
		}
	}
}

func showCells(row *engine.Row, title string, t *tablet, cells []sstable.Cell) {
	row.Name = engine.Plain(title)
	for i, c := range cells {
		switch {
		case i == cellsShown:
			row.Cell("and "+strconv.Itoa(len(cells)-i)+" more", 0, engine.Unmarked)
			return
		case !t.has(c.Row):
		case c.Deleted:
			row.Cell(cellText(c), 0, engine.Undone)
		default:
			row.Cell(cellText(c), 0, engine.Unmarked)
		}
	}
}

// View shows the client's location cache.
func (c *client) View(v *engine.View) {
	v.Status("client")
	if v.Brief() || c.root == 0 && c.metadata == 0 && len(c.cache) == 0 {
		return
	}
	row := v.Row(panelLocations)
	if c.root != 0 {
		row.Cell(rootTablet+" "+c.root.String(), 0, engine.Unmarked)
	}
	if c.metadata != 0 {
		row.Cell(metadataTablet+" "+c.metadata.String(), 0, engine.Unmarked)
	}
	for _, l := range c.cache {
		row.Cell(l.Tablet.Name+" "+l.At.Server.String(), 0, engine.Unmarked)
	}
}
