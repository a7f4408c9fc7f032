package gfs

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// chunkLines is the number of chunks that a card has room for. Cards show the last ones.
const chunkLines = 2

// A fileScene draws the data path from the clients along the chunkservers, and the master above it.
type fileScene struct {
	*engine.Scene
	chunks []chunk                     // the master's metadata
	harmed map[engine.OpID]engine.Mark // writes and records that are lost or duplicated
}

func drawStage(scene *engine.Scene) {
	s := fileScene{Scene: scene, harmed: map[engine.OpID]engine.Mark{}}
	for _, h := range s.Duplicated {
		s.harmed[h.Op] = engine.Doubtful
	}
	for _, h := range s.Lost {
		s.harmed[h.Op] = engine.Lost
	}
	servers := s.Group("Chunkservers")
	servers.Note, servers.Columns = "64 MB chunks, 8 MB per cell", 4
	if n := len(s.OfRole("chunkserver")); n > 4 {
		servers.Columns = 3
	}
	for _, m := range engine.Each[*master](&s.Global) {
		s.chunks = m.chunks
		s.Link(s.master(m).End, servers.End(), engine.ControlLink, "leases, heartbeats")
	}
	label := "chunk locations"
	for _, n := range engine.Each[*client](&s.Global) {
		c := s.client(n)
		for _, m := range s.OfRole("master") {
			s.Link(c.End, engine.At(m), engine.ControlLink, label)
		}
		label = ""
		s.dataPath(n, servers)
	}
	for _, n := range engine.Each[*chunkserver](&s.Global) {
		s.chunkserver(n).In(servers)
	}
	s.Link(servers.End(), servers.End(), engine.DataLink, "").State = engine.QuietLink
	s.Legend(engine.Sample(engine.BulkLink), "data")
	s.Legend(engine.Sample(engine.ControlLink), "metadata")
	s.Legend(engine.Sample(engine.Double), "primary: holds the lease")
	s.Legend(engine.Sample(engine.Doubtful), "stale or duplicate")
	for i, id := range s.OfRole("chunkserver") {
		if i < 2 {
			s.Thumbnail = append(s.Thumbnail, engine.At(id))
		}
	}
}

// chunkColor returns the color of a chunk. It skips the first, which resembles the mark of stale data.
func chunkColor(k int) int64 { return int64(2 + k%5) }

func (s *fileScene) master(m *master) *engine.Card {
	c := s.Card(m.ID, "Master", engine.ControllerIcon, 1).Status("", "metadata only")
	c.Control = true
	want := m.Params.Replicas
	table := c.Table(chunkLines, engine.Column{Name: "chunk", Chars: 5}, engine.Column{Name: "version", Chars: 7},
		engine.Column{Name: "replicas", Chars: max(8, 3*want)}, engine.Column{Name: "lease", Chars: 5})
	table.Text = "no chunks yet"
	for k := max(0, len(m.chunks)-chunkLines); k < len(m.chunks); k++ {
		chunk := &m.chunks[k]
		row := table.Row(strconv.Itoa(k), strconv.Itoa(chunk.Version), "none", "none")
		row.Cells[0].Mark, row.Cells[0].Epoch = engine.Committed, chunkColor(k)
		if len(chunk.has) > 0 {
			row.Cells[2].Text = string(engine.AppendIDs(nil, chunk.has, ' '))
		}
		if chunk.Version > 0 && len(chunk.has) < want {
			row.Cells[2].Mark = engine.Doubtful
		}
		if chunk.Primary != 0 {
			row.Cells[3].Text = chunk.Primary.String()
		}
		if chunk.blocked {
			row.Cells[3].Mark = engine.Doubtful
		}
	}
	return c
}

// activePart returns the first part of a client's operation that has not ended, or nil.
func (c *client) activePart() *part {
	if at := slices.IndexFunc(c.parts, func(p part) bool { return p.Stage != ended }); at >= 0 {
		return &c.parts[at]
	}
	return nil
}

func (s *fileScene) client(n *client) *engine.Card {
	c := s.Card(n.ID, "Client", engine.ClientIcon, 0)
	c.Facts().Chars = 8
	if len(n.known) == 0 {
		c.Fact("cached", "nothing")
	} else {
		c.Fact("cached", "%", chunkName(n.known[len(n.known)-1].Chunk))
	}
	p := n.activePart()
	if p == nil {
		c.Activity("", "idle").Fact("data", "none")
		return c
	}
	c.Activity("", "% chunk %", [...]string{locating: "locates", pushing: "pushes to", writing: "writes", reading: "reads"}[p.Stage], p.Chunk)
	switch {
	case n.reads:
		c.Fact("data", "% MB", len(p.Cells)*64/perChunk)
	case len(p.Cells) > 2:
		c.Fact("data", "%–%", p.Cells[0].String(), p.Cells[len(p.Cells)-1].String())
	default:
		c.Fact("data", "%", textOf(p.Cells))
	}
	return c
}

// dataPath links a client to the chain of replicas along which it pushes data, or last did. A reader is linked to the replica that it reads.
func (s *fileScene) dataPath(n *client, servers *engine.Group) {
	p := n.activePart()
	var l *Locations
	if p != nil {
		l = n.find(p)
	}
	if l == nil && len(n.known) > 0 {
		l = &n.known[len(n.known)-1]
	}
	from := engine.At(n.ID)
	all := s.Link(from, servers.End(), engine.BulkLink, "data")
	switch {
	case l == nil:
		all.State = engine.IdleLink
	case p != nil && n.reads:
		all.State = engine.QuietLink
		if id := n.readReplica(p, l); s.Member(id).ID != 0 {
			s.Link(engine.At(id), from, engine.BulkLink, "data")
		}
	case l.Primary == 0: // it has only read this chunk
		all.State = engine.IdleLink
	default:
		all.State = engine.QuietLink
		label := "data"
		for _, id := range l.Replicas {
			to := engine.At(id)
			if s.Member(id).ID == 0 {
				break
			}
			if !slices.ContainsFunc(s.Links, func(l *engine.Link) bool { return l.From == from && l.To == to }) {
				s.Link(from, to, engine.BulkLink, label)
			}
			from, label = to, "push"
		}
	}
}

func (s *fileScene) chunkserver(n *chunkserver) *engine.Card {
	c := s.Card(n.ID, "Chunkserver", engine.DatabaseIcon, 1)
	blocks := c.Blocks(chunkLines, perChunk)
	var shown []int
	for k := len(n.chunks) - 1; k >= 0 && len(shown) < chunkLines; k-- {
		if n.chunks[k].Version > 0 {
			shown = slices.Insert(shown, 0, k)
		}
	}
	for _, k := range shown {
		l := blocks.Line(chunkName(k))
		stale := k < len(s.chunks) && n.chunks[k].Version < s.chunks[k].Version
		switch {
		case stale:
			l.Role, l.Shape = "stale", engine.Diamond
		case n.isPrimary(k) && !s.Member(n.ID).Down:
			l.Role, l.Shape = "primary", engine.Double
		default:
			l.Role, l.Shape = "secondary", engine.Circle
		}
		for _, data := range n.chunks[k].Cells[:n.chunks[k].end()] {
			cell := l.Cell(data.String())
			switch {
			case data.Op == 0: // padding or a hole
			case s.harmed[data.Op] != engine.Unmarked:
				cell.Mark = s.harmed[data.Op]
			case stale:
				cell.Mark = engine.Doubtful
			default:
				cell.Mark, cell.Epoch = engine.Committed, chunkColor(k)
			}
		}
	}
	return c
}
