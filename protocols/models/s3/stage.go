package s3

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/storecard"
)

// The colors of shards.
const (
	dataInk   = 2
	parityInk = 6
)

// The index's card shows objectsOnStage of the first objectsCompared objects.
const (
	objectsOnStage  = 2
	objectsCompared = 50
)

// A bucketScene draws the data path from clients through front ends to disks, with the witness and the index above it.
type bucketScene struct {
	*engine.Scene
	params Params
	index  *index
	stores map[engine.NodeID]*shardStore // without disks that were destroyed
	zones  []*engine.Group
}

func stage(scene *engine.Scene) {
	s := bucketScene{Scene: scene, params: scene.Params.(Params), index: &index{}, stores: map[engine.NodeID]*shardStore{}}
	if x, ok := engine.Find[*index](&s.Global, theIndex()); ok && !storecard.Wiped(&s.Snapshot, x.ID) {
		s.index = x
	}
	for id, d := range engine.Each[*disk](&s.Global) {
		if !storecard.Wiped(&s.Snapshot, id) {
			s.stores[id] = &d.shardStore
		}
	}
	fronts := s.Group("Front ends")
	for id, n := range engine.Each[*client](&s.Global) {
		c := storecard.Client(scene, id)
		storecard.Request(scene, c, id, n.op, describe)
		s.Link(c.End, fronts.End(), engine.DataLink, "")
	}
	for _, f := range engine.Each[*front](&s.Global) {
		s.front(f).In(fronts)
	}
	for _, d := range engine.Each[*disk](&s.Global) {
		s.disk(d).In(s.zone(d.Region))
	}
	for id, w := range engine.Each[*witness](&s.Global) {
		c := s.Card(id, "Witness", engine.EyeIcon, 1)
		c.Control = true
		if open := c.Fact("writes in flight", "%", len(w.open)); len(w.open) > 0 {
			open.Mark = engine.Doubtful
		}
		if l := s.Link(fronts.End(), c.End, engine.ControlLink, ""); s.params.Consistency == eventual {
			l.State = engine.IdleLink
		}
	}
	for i, zone := range s.zones {
		s.Link(fronts.End(), zone.End(), engine.BulkLink, "shards")
		for _, other := range s.zones[i:] {
			s.Link(zone.End(), other.End(), engine.PeerLink, "").State = engine.QuietLink
		}
	}
	for _, id := range s.OfRole("index") {
		c := s.objects(id)
		s.Link(fronts.End(), c.End, engine.ControlLink, "metadata")
		for _, zone := range s.zones {
			s.Link(c.End, zone.End(), engine.ControlLink, "").State = engine.QuietLink
		}
		s.Thumbnail = []engine.End{c.End}
	}
	s.Legend(engine.Sample(engine.Committed), "data shard").Ink = dataInk
	s.Legend(engine.Sample(engine.Committed), "parity shard").Ink = parityInk
	s.Legend(engine.Sample(engine.Doubtful), "down, stale or being rebuilt")
	s.Legend(engine.Sample(engine.Lost), "missing or corrupt")
}

// zone returns the group for a region's disks. Its name tells the page that the stage draws the region, so no map is needed.
func (s *bucketScene) zone(region string) *engine.Group {
	name := "Disks"
	if region != "" {
		name = "Zone " + region
	}
	g := s.Group(name)
	if g.Columns == 0 {
		g.Columns, s.zones = 3, append(s.zones, g)
	}
	return g
}

// front adds a front end's card, with its cache entry for the key that was requested last.
func (s *bucketScene) front(f *front) *engine.Card {
	c := s.Card(f.ID, "Front end", engine.ProxyIcon, 1)
	c.Busy, c.Facts().Chars = len(f.requests), 9
	key := ""
	for op := range s.Recent(objectsCompared) {
		if key = keyOf(op.In); key != "" {
			break
		}
	}
	entry, has := f.cache[Question{Name: key}]
	if !has || s.Member(f.ID).Down {
		c.Fact("cache", storecard.None)
		return c
	}
	text := key
	if !entry.Answer.Entry.exists() {
		text += ": 404"
	}
	current := s.index.entry(key)
	if cell := c.Fact("cache", "%", text); current.exists() != entry.Answer.Entry.exists() || current.exists() && current.Write != entry.Answer.Entry.Write {
		cell.Mark = engine.Doubtful
	}
	return c
}

func shardInk(n, data int) int64 {
	if n < data {
		return dataInk
	}
	return parityInk
}

// disk adds a disk's card, with its two latest shards. One that it is rebuilding counts as the latest.
func (s *bucketScene) disk(d *disk) *engine.Card {
	const width, keyChars = 2, 3
	c := s.Card(d.ID, "Disk", engine.DatabaseIcon, 2)
	row := c.Table(1, slices.Repeat([]engine.Column{{Chars: keyChars + 2}}, width)...).Row()
	add := func(key string, n int) *engine.Cell {
		letters := []rune(key)
		return row.Cell(pieceName(string(letters[:min(len(letters), keyChars)]), n))
	}
	var held []storedShard
	if store := s.stores[d.ID]; store != nil {
		held = store.pieces
	}
	var rebuilds []rebuild
	if !s.Member(d.ID).Down {
		rebuilds = d.rebuilds[:min(len(d.rebuilds), 1)]
	}
	for i := max(0, len(held)+len(rebuilds)-width); i < len(held); i++ {
		p, data := &held[i], s.params.Data
		if e := s.index.entry(p.Key); e.Write == p.Write {
			data = e.Data
		}
		cell := add(p.Key, p.N)
		if cell.Mark, cell.Epoch = engine.Committed, shardInk(p.N, data); !p.intact() {
			cell.Mark = engine.Lost
		}
	}
	for i := range rebuilds {
		add(rebuilds[i].Entry.Key, rebuilds[i].N).Mark = engine.Doubtful
	}
	if len(row.Cells) == 0 {
		row.Cell("empty")
	}
	return c
}

// shards returns a cell for each of an object's shards, named after its disk, and how many of them are intact.
func (s *bucketScene) shards(e *Entry) (cells []engine.Cell, intact int) {
	for n, at := range e.At {
		cell := engine.Cell{Text: at.String(), Mark: engine.Lost, Epoch: shardInk(n, e.Data), At: n}
		if store := s.stores[at]; store != nil {
			if p := store.find(e.Write, n); p != nil && p.intact() {
				intact++
				if cell.Mark = engine.Committed; s.Member(at).Down {
					cell.Mark = engine.Doubtful
				}
			}
		}
		cells = append(cells, cell)
	}
	return cells, intact
}

// objects adds the index's card, with the shard locations of some objects. Those that have lost shards come first.
func (s *bucketScene) objects(id engine.NodeID) *engine.Card {
	c := s.Card(id, "Index", engine.ControllerIcon, 2)
	c.Control = true
	blocks := c.Blocks(objectsOnStage, s.params.Data+s.params.Parity)
	blocks.Chars, blocks.Text = len("d"+strconv.Itoa(len(s.OfRole("disk")))), "no objects"
	var damaged, whole []*engine.Line
	lost := 0
	for _, e := range s.index.entries[:min(len(s.index.entries), objectsCompared)] {
		cells, intact := s.shards(e)
		line := blocks.Line(e.Key)
		line.Cells, line.Note = cells, engine.Sprint("has %, needs %", intact, e.Data)
		blocks.Width = max(blocks.Width, len(cells))
		if intact < e.Data {
			lost++
		}
		if intact < len(cells) {
			damaged = append(damaged, line)
		} else {
			whole = append(whole, line)
		}
	}
	blocks.Lines = slices.Concat(damaged, whole)[:min(len(blocks.Lines), objectsOnStage)]
	switch {
	case lost > 0:
		return c.Status(engine.Octagon, "% lost", say.Count(lost, "object", "objects"))
	case len(s.index.missing) > 0:
		return c.Status(engine.Diamond, "% to repair", say.Count(len(s.index.missing), "shard", "shards"))
	}
	return c.Status("", "%", say.Count(len(s.index.entries), "object", "objects"))
}

// keyOf returns the key of a client's command, or "" if it has none.
func keyOf(command any) string {
	switch c := command.(type) {
	case Put:
		return c.Key
	case Get:
		return c.Key
	case Delete:
		return c.Key
	}
	return ""
}

func describe(op engine.Op) (request, response string) {
	reply := Reply{Result: op.Out}
	if response = reply.Label(); response == "" {
		response = reply.Kind()
	}
	return Ask{What: op.In}.Kind() + " " + keyOf(op.In), response
}
