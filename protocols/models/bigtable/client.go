package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A client runs one operation at a time. It caches tablet locations and discovers a stale entry only on a miss (§5.1).
type client struct {
	engine.Config[Params]
	cache    []Location // locations of user tablets
	metadata engine.NodeID
	root     engine.NodeID

	request    Request // For.Op is 0 when the client is idle
	target     engine.NodeID
	level      level          // the level that target was asked about
	fresh      bool           // the location was looked up during this operation
	timeouts   int            // during this operation
	roundTrips int            // needed to locate the last tablet
	lookups    int            // in memtables and SSTables, by the last read
	cells      []sstable.Cell // results of a scan so far
}

// A level is a level of the location hierarchy, from the top.
type level int

// The levels, each with what it returns.
const (
	atChubby   level = iota // the root tablet's location
	atRoot                  // METADATA's location
	atMetadata              // user tablets' locations
	atTablet                // rows
)

// retry is the client's request timeout.
type retry struct{}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if c.Params.Warm {
			all := initialLocations(&c.Birth, &c.Params)
			c.root, c.metadata, c.cache = all[0].At.Server, all[1].At.Server, all[2:]
		}
	case Write:
		c.begin(in.Op, Request{Do: write, Cell: sstable.Cell{Row: e.Row, Column: e.Column, Value: e.Value}}, out)
	case Delete:
		c.begin(in.Op, Request{Do: write, Cell: sstable.Cell{Row: e.Row, Column: e.Column, Deleted: true}}, out)
	case Read:
		c.begin(in.Op, Request{Do: read, Cell: sstable.Cell{Row: e.Row, Column: e.Column}}, out)
	case Scan:
		c.begin(in.Op, Request{Do: scan, Cell: sstable.Cell{Row: e.From}, To: e.To}, out)
	case File:
		if c.awaits(in.From, atChubby) {
			c.root, c.fresh = e.Root.Server, true
			c.narrateLookup(out)
			c.proceed(out)
		}
	case Locations:
		c.onLocations(in.From, e, out)
	case NotServing:
		c.onNotServing(in.From, e, out)
	case Reply:
		if c.request.For == e.For {
			c.onReply(e, out)
		}
	case retry:
		c.timeouts++
		out.NoteOne(c.timeouts == 1, "%'s request times out. It will look up the tablet's location and retry until it gets a response.", c.ID)
		c.invalidate()
		c.proceed(out)
	}
}

func (c *client) begin(op engine.OpID, r Request, out *engine.Out) {
	c.request, c.fresh, c.timeouts, c.roundTrips, c.lookups, c.cells = r, false, 0, 0, 0, nil
	c.request.For.Op = op
	c.proceed(out)
}

// awaits reports whether the client is waiting for a response from that node at that level.
func (c *client) awaits(from engine.NodeID, at level) bool {
	return c.request.For.Op != 0 && c.target == from && c.level == at
}

// proceed sends a request to the lowest level whose location is cached.
func (c *client) proceed(out *engine.Out) {
	out.SetTimer(retry{}, c.Params.Retry)
	at := slices.IndexFunc(c.cache, func(l Location) bool { return l.Tablet.has(c.request.Cell.Row) })
	switch {
	case at >= 0:
		c.level, c.target, c.request.Tablet = atTablet, c.cache[at].At.Server, c.cache[at].Tablet.Name
		out.Send(c.target, c.request)
		return
	case c.metadata != 0:
		c.level, c.target = atMetadata, c.metadata
		out.Send(c.target, ReadMetadata{Tablet: metadataTablet})
	case c.root != 0:
		c.level, c.target = atRoot, c.root
		out.Send(c.target, ReadMetadata{Tablet: rootTablet})
	default:
		c.level, c.target = atChubby, c.Of('k')[0]
		out.Send(c.target, OpenFile{})
	}
	c.roundTrips++
}

// onLocations caches METADATA's location, or every location that METADATA returned.
func (c *client) onLocations(from engine.NodeID, e Locations, out *engine.Out) {
	switch {
	case e.Of == rootTablet && c.awaits(from, atRoot) && len(e.All) > 0:
		c.metadata = e.All[0].At.Server
	case e.Of == metadataTablet && c.awaits(from, atMetadata):
		c.cache = e.All
	default:
		return
	}
	c.fresh = true
	c.narrateLookup(out)
	c.proceed(out)
}

// onNotServing handles a miss. If the cached location was stale, the client moves up one level. If it was just looked up, the tablet is moving
// between servers, and the client waits.
func (c *client) onNotServing(from engine.NodeID, e NotServing, out *engine.Out) {
	if c.request.For.Op == 0 || from != c.target || c.level == atChubby || c.level == atTablet && c.request.Tablet != e.Tablet {
		return
	}
	if c.level == atTablet {
		c.roundTrips++
	}
	if c.fresh {
		out.NoteOne(c.timeouts == 0, "% is not serving tablet % yet, so % waits before it retries.", from, e.Tablet, c.ID)
		return
	}
	out.Note("% no longer serves tablet %. % drops the stale location from its cache and looks one level up the hierarchy.", from, e.Tablet, c.ID)
	c.invalidate()
	c.proceed(out)
}

// invalidate drops the cached location that was just tried.
func (c *client) invalidate() {
	c.fresh = false
	switch c.level {
	case atTablet:
		c.cache = slices.DeleteFunc(slices.Clone(c.cache), func(l Location) bool { return l.Tablet.Name == c.request.Tablet })
	case atMetadata:
		c.metadata = 0
	case atRoot:
		c.root = 0
	}
}

// onReply completes the operation, or continues a scan in the next tablet.
func (c *client) onReply(e Reply, out *engine.Out) {
	c.lookups = max(c.lookups, e.Places)
	c.cells = append(slices.Clip(c.cells), e.Cells...)
	if at := slices.IndexFunc(c.cache, func(l Location) bool { return l.Tablet.Name == c.request.Tablet }); e.Do == scan && at >= 0 {
		if end := c.cache[at].Tablet.To; end != "" && (c.request.To == "" || end < c.request.To) {
			c.request.Cell.Row = end
			c.request.For.Part++
			c.proceed(out)
			return
		}
	}
	c.narrateResult(out)
	out.CancelTimer(retry{})
	op := c.request.For.Op
	switch cells := c.cells; e.Do {
	case write:
		out.Return(op, Written{})
	case read:
		out.Return(op, Row{cellTexts(cells, false)})
	case scan:
		out.Return(op, Rows{cellTexts(cells, true)})
	}
	c.request, c.cells = Request{}, nil
}

// cellTexts formats cells for a result.
func cellTexts(cells []sstable.Cell, rows bool) (all []string) {
	for _, c := range cells {
		text := c.Column + "=" + c.Value
		if rows {
			text = c.Row + " " + text
		}
		all = append(all, text)
	}
	return all
}
