package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A client runs one operation at a time. It caches chunk locations and contacts the master only on a miss or a failure.
type client struct {
	engine.Config[Params]
	known   []Locations
	op      engine.OpID // the pending operation, or 0
	appends bool        // it is a record append
	reads   bool
	from    engine.NodeID // the preferred chunkserver for a read
	parts   []part        // one per chunk
	records []record      // its latest acknowledged appends
}

// A record is the location of an acknowledged append.
type record struct {
	Op             engine.OpID
	Chunk, At, Len int
}

// maxRecords is the number of appends that a client remembers.
const maxRecords = 4

// Client timers.
type (
	retry  struct{ Part int }  // a request timed out
	forget struct{ Chunk int } // a chunk's cached locations expire
)

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Write:
		c.begin(in.Op, partsOf(e.At, cellsOf(in.Op, e.Text, e.Len, false)), out)
	case Append:
		c.appends = true
		c.begin(in.Op, []part{{Cells: cellsOf(in.Op, e.Text, e.Len, true)}}, out)
	case Read:
		c.reads, c.from = true, e.From
		c.begin(in.Op, partsOf(e.At, make([]Cell, e.Len)), out)
	case Locations:
		c.learn(e, out)
	case Pushed:
		if p := c.part(e.Try, pushing); p != nil {
			p.Stage = writing
			out.Send(p.Primary, WriteRequest{e.Try, p.Chunk, p.Version, p.At, c.appends})
			out.SetTimer(retry{e.Try.Part}, 2*c.Params.Timeout)
		}
	case Reply:
		c.handleReply(e, out)
	case Data:
		if p := c.part(e.Try, reading); p != nil {
			copy(p.Cells, e.Replica.Cells[p.At:])
			out.NoteOne(c.op < 20, "% reads % from %.", c.ID, textOf(p.Cells), in.From)
			c.end(e.Try.Part, out)
		}
	case retry:
		c.retry(e.Part, out)
	case forget:
		c.forget(e.Chunk)
	}
}

func (c *client) begin(op engine.OpID, parts []part, out *engine.Out) {
	c.op, c.parts = op, parts
	if len(parts) > 1 && !c.reads {
		out.Note("%'s write straddles a chunk boundary, so the client splits it in two.", c.ID)
	}
	for i := range parts {
		c.proceed(i, out)
	}
}

// part returns the part that t belongs to, or nil unless t is its current attempt and it is at the given stage.
func (c *client) part(t Try, at stage) *part {
	if c.op == 0 || t.Op != c.op || c.parts[t.Part].Try != t.N || c.parts[t.Part].Stage != at {
		return nil
	}
	return &c.parts[t.Part]
}

// learn caches a chunk's locations and resumes the parts that were waiting for them.
func (c *client) learn(l Locations, out *engine.Out) {
	c.forget(l.Chunk)
	if len(l.Replicas) > 0 {
		c.known = append(c.known, l)
		out.SetTimer(forget{l.Chunk}, c.Params.Cache)
	}
	for i := 0; i < len(c.parts); i++ { // c.parts is cleared when the last part ends
		p := &c.parts[i]
		switch {
		case p.Stage != locating:
		case c.find(p) != nil:
			c.proceed(i, out)
		case c.reads && p.Chunk == l.Chunk && l.Version == 0: // the file has no such chunk
			c.end(i, out)
		}
	}
}

func (c *client) forget(chunk int) {
	c.known = slices.DeleteFunc(slices.Clone(c.known), func(l Locations) bool { return l.Chunk == chunk })
}

// find returns the cached locations for a part. An append uses the last chunk that the client knows of.
func (c *client) find(p *part) *Locations {
	var found *Locations
	for i := range c.known {
		l := &c.known[i]
		switch {
		case !c.reads && l.Primary == 0 || l.Chunk < p.Chunk || l.Chunk > p.Chunk && !c.appends:
		case found == nil || l.Chunk > found.Chunk:
			found = l
		}
	}
	return found
}

// handleReply handles a chunkserver's reply for a part.
func (c *client) handleReply(e Reply, out *engine.Out) {
	i, p := e.Try.Part, c.part(e.Try, writing)
	if c.reads {
		p = c.part(e.Try, reading)
	}
	switch {
	case p == nil:
	case e.Outcome == done:
		if p.At = e.At; c.appends {
			c.records = append(c.records[max(0, len(c.records)-maxRecords+1):], record{c.op, p.Chunk, p.At, len(p.Cells)})
		}
		c.end(i, out)
	case e.Outcome == full:
		p.Chunk++
		c.proceed(i, out)
	case e.Outcome == denied && !c.reads:
		c.relocate(i, out)
	default:
		c.fail(i, out)
	}
}

// end completes a part, and the operation once all parts are complete.
func (c *client) end(i int, out *engine.Out) {
	c.parts[i].Stage = ended
	out.CancelTimer(retry{i})
	if slices.ContainsFunc(c.parts, func(p part) bool { return p.Stage != ended }) {
		return
	}
	switch first := &c.parts[0]; {
	case c.reads:
		c.finish(c.contents(out), out)
	case c.appends:
		c.finish(Appended{first.Chunk*perChunk + first.At}, out)
	default:
		c.finish(Written{}, out)
	}
}

func (c *client) finish(result any, out *engine.Out) {
	for i := range c.parts {
		out.CancelTimer(retry{i})
	}
	out.Return(c.op, result)
	c.op, c.parts, c.appends, c.reads, c.from = 0, nil, false, false, 0
}
