package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A mutation has been applied by the primary and awaits the secondaries' replies.
type mutation struct {
	Mutate
	client  engine.NodeID
	missing []engine.NodeID
}

// late is the timeout for the secondaries' replies. OK is false.
type late Mutated

// pushedData is buffered data with its sender: the client or the previous replica in the chain.
type pushedData struct {
	Push
	from engine.NodeID
}

// push buffers data until the write request arrives, and forwards it along the chain (§3.2).
func (s *chunkserver) push(from engine.NodeID, e Push, out *engine.Out) {
	s.buffer = slices.DeleteFunc(slices.Clone(s.buffer), func(p pushedData) bool {
		return p.Client == e.Client && (p.Try.Op != e.Try.Op || p.Try.Part == e.Try.Part) // abandoned by the client
	})
	s.buffer = append(s.buffer, pushedData{e, from})
	if len(e.Chain) == 0 {
		out.Send(from, Pushed{e.Try})
		return
	}
	next := e.Chain[0]
	e.Chain = e.Chain[1:]
	out.Send(next, e)
}

// pushed returns the position of an attempt's data in the buffer, or -1.
func (s *chunkserver) pushed(t Try) int {
	return slices.IndexFunc(s.buffer, func(p pushedData) bool { return p.Try == t })
}

// mutate assigns a serial number, applies the mutation and forwards it to the secondaries (§3.1, steps 4 and 5).
func (s *chunkserver) mutate(from engine.NodeID, e WriteRequest, out *engine.Out) {
	c, at := s.chunk(e.Chunk), s.pushed(e.Try)
	switch {
	case !s.leads(e.Chunk) || e.Version != c.Version:
		out.Note("% rejects the write: it holds no lease on chunk % at version %.", s.ID, e.Chunk, e.Version)
		out.Send(from, Reply{Try: e.Try, Outcome: denied})
		return
	case at < 0:
		out.Send(from, Reply{Try: e.Try, Outcome: failed})
		return
	}
	m := Mutate{Try: e.Try, Chunk: e.Chunk, Version: c.Version, Serial: c.serial + 1, At: e.At}
	if e.Append {
		m.At = c.end()
		m.Pads = m.At+len(s.buffer[at].Cells) > perChunk && (!s.Params.NoPadding || m.At == perChunk)
	}
	if out.Explains() {
		s.narrate(c, &m, s.buffer[at].Cells, out)
	}
	if !m.Pads {
		out.Remember(memoWritten, "", int64(m.Try.Op))
	}
	s.apply(m, out)
	s.changed = true
	s.pending = append(s.pending, mutation{m, from, c.secondaries})
	out.Broadcast(c.secondaries, m)
	out.SetTimer(late{m.Chunk, m.Version, m.Serial, false}, s.Params.Timeout)
	if len(c.secondaries) == 0 {
		s.handleAck(0, Mutated{m.Chunk, m.Version, m.Serial, true}, out)
	}
}

// narrate describes a mutation and any data that it overwrites.
func (s *chunkserver) narrate(c *localChunk, m *Mutate, cells []Cell, out *engine.Out) {
	few := m.Serial < 20
	if m.Pads {
		out.NoteOne(few, "Chunk % has no room for %, so % pads it. The client must retry on the next chunk.", m.Chunk, textOf(cells), s.ID)
		return
	}
	over := c.Cells[m.At:min(m.At+len(cells), perChunk)]
	cells = cells[:len(over)] // shorter only if the record is truncated
	if slices.ContainsFunc(over, func(x Cell) bool { return x.Text != "" }) {
		out.NoteOne(few, "% overwrites % with % as mutation % of chunk %.", s.ID, textOf(over), textOf(cells), m.Serial, m.Chunk)
		if len(cells) < cells[0].Of {
			out.NoteOne(few, "The rest of % is in another chunk, whose mutations are ordered independently.", cells[0].Text)
		}
	} else {
		out.NoteOne(few, "% writes % as mutation % of chunk %.", s.ID, textOf(cells), m.Serial, m.Chunk)
	}
}

// narratedAtSecondaries is how many of a primary's first mutations are also narrated at its secondaries.
const narratedAtSecondaries = 3

// follow applies a mutation on a secondary, in serial number order.
func (s *chunkserver) follow(from engine.NodeID, e Mutate, out *engine.Out) {
	c := s.chunk(e.Chunk)
	ok := e.Version == c.Version && e.Serial > c.serial && (e.Pads || s.pushed(e.Try) >= 0)
	if ok {
		if e.Serial <= narratedAtSecondaries {
			out.Note("%, a secondary, applies mutation % of chunk %.", s.ID, e.Serial, e.Chunk)
		}
		s.apply(e, out)
	}
	out.Send(from, Mutated{e.Chunk, e.Version, e.Serial, ok})
}

// apply writes a mutation. Its data must be in the buffer, unless it only pads.
func (s *chunkserver) apply(m Mutate, out *engine.Out) {
	c := s.chunk(m.Chunk)
	c.serial = m.Serial
	if m.Pads {
		for i := c.end(); i < perChunk; i++ {
			c.Cells[i] = Cell{Text: padding}
		}
	} else {
		at := s.pushed(m.Try)
		copy(c.Cells[m.At:], s.buffer[at].Cells)
		s.buffer = slices.Delete(slices.Clone(s.buffer), at, at+1)
	}
	s.write(m.Chunk, out)
}

// handleAck handles a secondary's reply or a timeout. The mutation succeeds only if every replica applied it (§3.1, step 7).
func (s *chunkserver) handleAck(from engine.NodeID, e Mutated, out *engine.Out) {
	at := slices.IndexFunc(s.pending, func(m mutation) bool { return m.Chunk == e.Chunk && m.Version == e.Version && m.Serial == e.Serial })
	if at < 0 {
		return
	}
	m := s.pending[at]
	if m.missing = without(m.missing, from); e.OK && len(m.missing) > 0 {
		s.pending = slices.Clone(s.pending)
		s.pending[at] = m
		return
	}
	r := Reply{Try: m.Try, At: m.At}
	switch {
	case !e.OK:
		r.Outcome = failed
		out.Note("% returns an error: a secondary did not confirm mutation % of chunk %. The region may be inconsistent.", s.ID, m.Serial, m.Chunk)
		out.Chapter("A mutation fails")
		out.Remember(memoFailed, "", int64(m.Try.Op))
	case m.Pads:
		r.Outcome = full
	}
	out.Send(m.client, r)
	out.CancelTimer(late{m.Chunk, m.Version, m.Serial, false})
	s.pending = slices.Delete(slices.Clone(s.pending), at, at+1)
}
