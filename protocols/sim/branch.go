package sim

import (
	"math"
	"slices"

	"quorumlab/protocols/engine"
)

// Before returns a separate world that has not had the action with an index yet, for a rerun that differs from there on. It starts at
// the latest checkpoint before that action, so the caller must first apply the actions from [World.Actions] up to it. It has the run's
// past, and is valid until the recording is rewound.
func (r *Recording) Before(action int) (*World, error) {
	if r.every == math.MaxUint32 {
		return r.begin(r.options)
	}
	p := r.points[0]
	for _, later := range r.points[1:] {
		if later.next <= action {
			p = later
		}
	}
	w := p.world.Checkpoint()
	w.trace = r.head.trace.branch(p.mark)
	return w, nil
}

// branch returns a trace that begins like this one, up to a mark. The two share the chunks that are full.
func (t *Trace) branch(m Mark) *Trace {
	b := &Trace{events: slices.Clone(t.events), effects: slices.Clone(t.effects), arena: slices.Clone(t.arena)}
	b.rewind(m)
	ownLast(b.events)
	ownLast(b.effects)
	if n := len(b.arena); n > 0 {
		b.arena[n-1] = slices.Clip(b.arena[n-1])
	}
	b.listings = map[listingKey]*listing{}
	for key, l := range t.listings { // order: each is copied alike
		b.listings[key] = l.upTo(EventID(m.Events))
	}
	return b
}

// ownLast replaces the last chunk with a copy, which can be written to.
func ownLast[Chunk any](chunks []*Chunk) {
	if n := len(chunks); n > 0 {
		chunks[n-1] = new(*chunks[n-1])
	}
}

// upTo returns a copy of a listing that has read no further than an event.
func (l *listing) upTo(k EventID) *listing {
	c := &listing{read: min(l.read, k), moments: l.moments.Before(engine.Moment{Event: int64(k) + 1}), latest: map[engine.NodeID]int{}}
	if len(l.latest) > 0 {
		for i, m := range c.moments {
			c.latest[m.Node] = i
		}
	}
	if l.heard != nil {
		c.heard = map[[2]engine.NodeID][]EventID{}
	}
	for pair, events := range l.heard { // order: each is copied alike
		n, _ := slices.BinarySearch(events, k+1)
		c.heard[pair] = events[:n:n]
	}
	return c
}
