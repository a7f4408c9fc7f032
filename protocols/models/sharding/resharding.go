package sharding

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A change is a resharding in progress. It migrates one Way at a time.
type change struct {
	Op    engine.OpID
	Next  Map
	Ways  []Way // remaining; the first is in progress
	Steps int   // completed steps of Ways[0]
}

// resend is the retransmission timer of the router and the shards.
type resend struct{}

// An instruction is one SetSlot step and the shard that it goes to.
type instruction struct {
	State State
	To    engine.NodeID
}

// steps returns the migration steps in the order of the CLUSTER SETSLOT manual, "Redis Cluster live resharding explained".
func (w Way) steps(p *Params) [5]instruction {
	s := [5]instruction{{importing, w.To}, {migrating, w.From}, {sending, w.From}, {node, w.To}, {node, w.From}}
	if p.MigratingFirst {
		s[0], s[1] = s[1], s[0]
	}
	if p.SourceFirst {
		s[3], s[4] = s[4], s[3]
	}
	return s
}

// handedOver reports whether the destination owns the keys of w. The source may not know it yet.
func (c *change) handedOver(w Way) bool {
	for i := range c.Ways {
		if c.Ways[i] == w {
			return i == 0 && c.Steps > 3
		}
	}
	return true
}

// command starts a change to the shard map.
func (r *router) command(op engine.OpID, what any, out *engine.Out) {
	if r.Change != nil || len(r.jobs)+len(r.Open) > 0 {
		out.Note("% rejects the command because another migration or a multi-key operation is in progress.", r.ID)
		out.Return(op, TryAgain{})
		return
	}
	next, why := r.nextMap(what)
	if next == nil {
		out.Note("% rejects the command: %.", r.ID, why)
		out.Return(op, Impossible{why})
		return
	}
	r.Change = &change{Op: op, Next: *next, Ways: r.Now.ways(next)}
	out.Remember(memoStarted, "", int64(next.Version))
	if len(r.Change.Ways) > 0 {
		out.Chapter("Keys start to migrate")
	}
	if n := len(r.Change.Ways); n > 1 {
		out.Note("% starts resharding. It migrates keys between % pairs of shards, one pair at a time.", r.ID, n)
	}
	r.advance(out)
}

// advance sends the next migration step, or completes the change.
func (r *router) advance(out *engine.Out) {
	c := r.Change
	if len(c.Ways) > 0 {
		out.Persist(onDiskAtlas, r.atlas)
		r.sendStep(out)
		return
	}
	r.Now, r.Change = c.Next, nil
	out.Persist(onDiskAtlas, r.atlas)
	out.CancelTimer(resend{})
	out.Broadcast(r.Shards, Update{r.Now})
	out.Note("% publishes version % of the shard map.", r.ID, r.Now.Version)
	out.Chapter("Shard map % is live", r.Now.Version)
	out.Remember(memoPublished, "", int64(r.Now.Version))
	out.Return(c.Op, Done{})
}

// sendStep sends the current migration step to its shard.
func (r *router) sendStep(out *engine.Out) {
	if c := r.Change; c != nil {
		s := c.Ways[0].steps(&r.Params)[c.Steps]
		out.Send(s.To, SetSlot{s.State, c.Ways[0], r.Now, c.Next})
		out.SetTimer(resend{}, r.Params.Retry)
	}
}

// onOK handles a shard's acknowledgment of the current step.
func (r *router) onOK(e OK, from engine.NodeID, out *engine.Out) {
	c := r.Change
	if c == nil || e.Version != c.Next.Version || e.Way != c.Ways[0] || (instruction{e.State, from}) != e.Way.steps(&r.Params)[c.Steps] {
		out.Aside("% ignores a duplicate or stale OK.", r.ID)
		return
	}
	if c.Steps++; c.Steps == len(e.Way.steps(&r.Params)) {
		c.Ways, c.Steps = c.Ways[1:], 0
	}
	r.advance(out)
}

// meet adds a shard to the cluster. It owns no keys until a move or rebalance.
func (r *router) meet(id engine.NodeID, out *engine.Out) {
	if at, known := slices.BinarySearch(r.Shards, id); !known {
		r.Shards = order.Insert(slices.Clone(r.Shards), at, id)
		out.Persist(onDiskAtlas, r.atlas)
		out.Note("% adds % to the cluster as an empty shard.", r.ID, id)
	}
	out.Send(id, Update{r.Now})
}
