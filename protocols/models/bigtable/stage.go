package bigtable

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/sstable"
)

// The room that cards have.
const (
	tabletsPerServer = 2
	maxTabletLines   = 4 // in the master's and GFS's cards
	cellsPerLine     = 4
	rowKeyChars      = 5
)

// A tableScene draws the data path from the clients through the tablet servers to GFS, and Chubby and the master above it.
type tableScene struct {
	*engine.Scene
	files       *gfs
	tabletLines int
}

func drawStage(scene *engine.Scene) {
	params := scene.Params.(Params)
	s := tableScene{Scene: scene, files: new(gfs), tabletLines: min(max(2, len(params.borders())+1), maxTabletLines)}
	for _, g := range engine.Each[*gfs](&s.Global) {
		s.files = g
	}
	servers := s.Group("Tablet servers")
	servers.Columns = 3
	for _, k := range engine.Each[*chubby](&s.Global) {
		c := s.chubby(k)
		s.Link(servers.End(), c.End, engine.ControlLink, "locks")
		s.quietLinks(c, "client", "master")
	}
	for _, m := range engine.Each[*master](&s.Global) {
		c := s.master(m)
		s.Link(c.End, servers.End(), engine.ControlLink, "assigns")
		s.quietLinks(c, "gfs")
	}
	for _, n := range engine.Each[*client](&s.Global) {
		s.Link(s.client(n).End, servers.End(), engine.DataLink, "rows")
	}
	for _, n := range engine.Each[*server](&s.Global) {
		s.server(n).In(servers)
	}
	for id := range engine.Each[*gfs](&s.Global) {
		c := s.storage(id)
		s.Link(servers.End(), c.End, engine.BulkLink, "log")
	}
	s.Legend(engine.Sample(engine.Unmarked), "row in a memtable; color is the tablet").Ink = 2
	s.Legend(engine.Sample(engine.Committed), "in GFS; ×4 is an SSTable with 4 cells").Ink = 2
	if all := s.OfRole("server"); len(all) > 1 {
		s.Thumbnail = []engine.End{engine.At(all[1])}
	}
}

func (s *tableScene) quietLinks(c *engine.Card, roles ...string) {
	for _, role := range roles {
		for _, id := range s.OfRole(role) {
			s.Link(engine.At(id), c.End, engine.ControlLink, "").State = engine.QuietLink
		}
	}
}

// isUserTablet reports whether a tablet holds the table's rows, as opposed to tablet locations.
func isUserTablet(name string) bool { return sameTable(name, lastTablet) }

// color returns the color of the user tablet that has a row. A tablet keeps its color when it moves.
func (s *tableScene) color(row string) int64 {
	for i := range s.files.tablets {
		if t := s.files.tablets[i].Tablet; isUserTablet(t.Name) && t.has(row) {
			return int64(i) // from 2, because the root and METADATA tablets come first
		}
	}
	return 0
}

func (s *tableScene) chubby(k *chubby) *engine.Card {
	c := s.Card(k.ID, "Chubby", engine.LockIcon, 1)
	c.Control = true
	servers := s.OfRole("server")
	line := c.Blocks(1, max(1, len(servers))).Line("server locks")
	for _, id := range servers {
		if k.Locks.Lives(id) {
			line.Cell(id.String()).Mark = engine.Committed
		}
	}
	c.Fact("root tablet", "%", k.Root.Server)
	return c
}

func (s *tableScene) master(m *master) *engine.Card {
	c := s.Card(m.ID, "Master", engine.ControllerIcon, 1)
	c.Control = true
	table := c.Table(s.tabletLines, engine.Column{Name: "tablet", Chars: 10}, engine.Column{Name: "server", Chars: 14})
	table.Text = "recovering"
	for _, a := range inRowOrder(m.tablets, func(a *assignment) Tablet { return a.Tablet }) {
		row := table.Row(a.span(), a.at.Server.String())
		row.Cells[0].Mark, row.Cells[0].Epoch = engine.Committed, s.color(a.From)
		doubt := [...]string{unloading: "unloading", assigning: "loading", assigned: ""}[a.stage]
		if process := m.server(a.at); process != nil && (process.state != alive || process.missed > 1) {
			doubt = "silent"
		}
		switch cell := &row.Cells[1]; {
		case a.stage == unassigned:
			cell.Text, cell.Mark = "unassigned", engine.Doubtful
		case doubt != "":
			cell.Text, cell.Mark = cell.Text+", "+doubt, engine.Doubtful
		}
	}
	return c
}

// inRowOrder returns the items that stand for user tablets, sorted by their first row.
func inRowOrder[T any](items []T, tablet func(*T) Tablet) (sorted []*T) {
	for i := range items {
		if t := tablet(&items[i]); isUserTablet(t.Name) {
			at := len(sorted)
			for at > 0 && tablet(sorted[at-1]).From > t.From {
				at--
			}
			sorted = slices.Insert(sorted, at, &items[i])
		}
	}
	return sorted
}

func (s *tableScene) client(n *client) *engine.Card {
	c := s.Card(n.ID, "Client", engine.ClientIcon, 0)
	c.Facts().Chars = 8
	switch {
	case n.request.For.Op == 0:
		c.Activity("", "idle").Fact("row", "none")
		return c
	case n.timeouts > 0:
		c.Activity(engine.Diamond, "retrying")
	case n.level == atTablet:
		c.Activity("", "% %", [...]string{read: "reads from", scan: "scans", write: "writes to"}[n.request.Do], n.target)
	default:
		c.Activity("", "asks %", [...]string{atChubby: "Chubby", atRoot: "root tablet", atMetadata: "METADATA"}[n.level])
	}
	c.Fact("row", "%", n.request.Cell.Row)
	return c
}

// server shows the memtables of a server's user tablets, and then the locations in its root and METADATA tablets.
func (s *tableScene) server(n *server) *engine.Card {
	c := s.Card(n.ID, "Tablet server", engine.ServerIcon, 1).NodeStatus()
	down := s.Member(n.ID).Down
	if down {
		c.Status("", "memtables are gone")
	}
	blocks := c.Blocks(tabletsPerServer, cellsPerLine)
	blocks.Chars = rowKeyChars
	for _, t := range inRowOrder(n.tablets, func(t *tablet) Tablet { return t.Tablet }) {
		if t.Stage == loading { // its row range is not known yet
			blocks.Line("loading a tablet")
			continue
		}
		if l := blocks.Line(t.span() + ": memtable"); !down {
			s.rows(l, t.store.Memtable, engine.Unmarked)
		}
	}
	for _, name := range []string{rootTablet, metadataTablet} {
		if t := n.tablet(name); t != nil {
			l := blocks.Line("root tablet")
			if name == metadataTablet {
				l.Name = "METADATA"
			}
			if down {
				continue
			}
			for _, at := range locations(name, t.store.Scan("", "")) {
				if cell := l.Cell("→ " + at.At.Server.String()); name == metadataTablet {
					cell.Epoch = s.color(at.Tablet.From)
				}
			}
		}
	}
	return c
}

// rows adds the row keys of cells to a line, and counts those that don't fit.
func (s *tableScene) rows(l *engine.Line, cells []sstable.Cell, mark engine.Mark) {
	for i, c := range cells {
		if i == cellsPerLine-1 && len(cells) > cellsPerLine {
			l.Cell("+" + strconv.Itoa(len(cells)-i))
			return
		}
		text := c.Row
		if c.Deleted {
			text = "−" + text
		}
		cell := l.Cell(text)
		cell.Mark, cell.Epoch = mark, s.color(c.Row)
	}
}

// storage shows each server's logged rows that are in no SSTable yet, and each tablet's SSTables with their sizes.
func (s *tableScene) storage(id engine.NodeID) *engine.Card {
	c := s.Card(id, "GFS", engine.DatabaseIcon, 2)
	servers := s.OfRole("server")
	logs := c.Blocks(max(1, len(servers)), cellsPerLine)
	logs.Chars = rowKeyChars
	for _, server := range servers {
		var cells []sstable.Cell
		sealed := false
		for _, log := range s.files.logs {
			if log.Of.Server != server {
				continue
			}
			sealed = log.Sealed
			for _, r := range log.Records {
				if isUserTablet(r.Tablet) && s.files.needed(r) {
					cells = append(cells, r.Cell)
				}
			}
		}
		l := logs.Line("commit log of " + server.String())
		if sealed {
			l.Name += ", sealed"
		}
		s.rows(l, cells, engine.Committed)
	}
	tables := c.Blocks(s.tabletLines, cellsPerLine)
	tables.Chars = rowKeyChars
	for _, k := range inRowOrder(s.files.tablets, func(k *Stored) Tablet { return k.Tablet }) {
		l := tables.Line(k.Tablet.span() + ": " + say.Count(len(k.Tables), "SSTable", "SSTables"))
		for _, t := range k.Tables[:min(len(k.Tables), cellsPerLine)] {
			cell := l.Cell("×" + strconv.Itoa(len(t.Cells)))
			cell.Mark, cell.Epoch = engine.Committed, s.color(k.Tablet.From)
		}
	}
	return c
}
