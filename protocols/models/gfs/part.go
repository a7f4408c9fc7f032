package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A part is the portion of an operation that falls in one chunk.
type part struct {
	Chunk, At int
	Cells     []Cell // the data to write, or the data read
	Stage     stage
	Try       int // number of the latest attempt
	Fails     int // failed attempts
	Not       int // the chunk version with which it last failed

	// The cached metadata with which the data was pushed.
	Primary engine.NodeID
	Version int
}

// A stage is a part's progress.
type stage int

// After locating, a mutation goes through pushing and writing, and a read through reading.
const (
	locating stage = iota
	pushing
	writing
	reading
	ended
)

// partsOf splits cells at chunk boundaries.
func partsOf(at int, cells []Cell) (parts []part) {
	for len(cells) > 0 {
		n := min(len(cells), perChunk-at%perChunk)
		parts = append(parts, part{Chunk: at / perChunk, At: at % perChunk, Cells: cells[:n:n]})
		at, cells = at+n, cells[n:]
	}
	return parts
}

// proceed starts an attempt: it pushes the part's data or reads from a replica. On a cache miss it asks the master first.
func (c *client) proceed(i int, out *engine.Out) {
	p := &c.parts[i]
	l := c.find(p)
	p.Try++
	try := Try{c.op, i, p.Try}
	out.SetTimer(retry{i}, 2*c.Params.Timeout)
	switch {
	case l == nil:
		p.Stage = locating
		out.Send(c.Of('m')[0], Locate{p.Chunk, !c.reads, c.appends, p.Not})
	case c.reads:
		p.Stage, p.Version = reading, l.Version
		from := c.readReplica(p, l)
		if c.from != 0 && from != c.from {
			out.Note("% knows of no replica on %, so it reads from %.", c.ID, c.from, from)
		}
		out.Send(from, ReadRequest{try, p.Chunk, p.Version})
	default:
		p.Stage, p.Chunk, p.Version, p.Primary = pushing, l.Chunk, l.Version, l.Primary
		out.Send(l.Replicas[0], Push{try, c.ID, p.Cells, l.Replicas[1:]})
	}
}

// readReplica returns the replica from which a part is read: the preferred one if it has the chunk, and otherwise another after each failure.
func (c *client) readReplica(p *part, l *Locations) engine.NodeID {
	if slices.Contains(l.Replicas, c.from) {
		return c.from
	}
	return l.Replicas[(c.ID.Index()-1+p.Fails)%len(l.Replicas)]
}

// relocate discards the cached locations and restarts a part.
func (c *client) relocate(i int, out *engine.Out) {
	p := &c.parts[i]
	p.Not = p.Version
	c.forget(p.Chunk)
	c.proceed(i, out)
}

// fail retries a part after an error. The last attempt starts over from the master (§3.1, step 7).
func (c *client) fail(i int, out *engine.Out) {
	c.parts[i].Fails++
	switch left := c.Params.Attempts - c.parts[i].Fails; {
	case left <= 0:
		c.giveUp(out)
	case left == 1:
		out.Note("% refreshes the chunk's locations from the master before its last attempt.", c.ID)
		c.relocate(i, out)
	default:
		out.Note("% retries after the error.", c.ID)
		c.proceed(i, out)
	}
}

// retry handles a timeout. A writer waits for the master indefinitely, because the chunk may not have a primary yet.
func (c *client) retry(i int, out *engine.Out) {
	p := &c.parts[i]
	if p.Stage == locating && !c.reads {
		c.proceed(i, out)
		return
	}
	if p.Fails++; p.Fails >= c.Params.Attempts {
		c.giveUp(out)
		return
	}
	out.Note("% times out and asks the master for the chunk's current locations.", c.ID)
	c.relocate(i, out)
}

func (c *client) giveUp(out *engine.Out) {
	if c.reads {
		out.Note("% gives up on the read after its last attempt.", c.ID)
	} else {
		out.Note("% gives up. Its data may be on some replicas and not on others.", c.ID)
	}
	c.finish(Failed{}, out)
}

// contents assembles the result of a read.
func (c *client) contents(out *engine.Out) Contents {
	var cells []Cell
	for _, p := range c.parts {
		cells = append(cells, p.Cells...)
	}
	var r Contents
	for _, cell := range cells {
		r.Cells = append(r.Cells, cell.String())
	}
	if mingled(cells) {
		out.Note("% has read an undefined region, with fragments of several writes: %.", c.ID, textOf(cells))
	}
	return r
}
