package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A Hint is a write that a replica missed. It keeps its original timestamp, so that it cannot overwrite a later write.
type Hint struct {
	Req   Request // ID of the original write
	Cells []sstable.Cell
	Since int64 // creation time, by the coordinator's clock
}

// A queue holds the hints for one node, oldest first.
type queue struct {
	For   engine.NodeID
	Hints []Hint
}

// dispatch is the timer for replaying hints.
type dispatch struct{}

const (
	dispatchEvery = 10 * engine.Second // HintsDispatchTrigger
	hintBatchSize = 64                 // hints per batch (our choice)
)

// hint stores a hint for a replica, unless hinted handoff is disabled or it has been down for longer than the hint window.
func (n *node) hint(id engine.NodeID, req Request, cells []sstable.Cell, now engine.Time, out *engine.Out) {
	if !n.Params.HintedHandoff {
		out.Note("% stores no hint for %: hinted handoff is disabled.", n.ID, id)
		return
	}
	if e := n.endpoint(id); !e.Up && engine.Duration(now-e.Down) > n.Params.HintWindow {
		out.Note("% stores no hint for %, which has been down for longer than the hint window.", n.ID, id)
		return
	}
	at := 0
	for at < len(n.hints) && n.hints[at].For != id {
		at++
	}
	if at == len(n.hints) {
		n.hints = append(n.hints, queue{For: id})
	}
	if out.Explains() {
		out.Note("% stores a hint for %: %.", n.ID, id, rowPhrase(cells))
	}
	if len(n.hints[at].Hints) == 0 {
		out.Chapter("% stores a hint", n.ID)
	}
	h := Hint{Req: req, Cells: cells}
	if n.Params.Stamps == clock {
		h.Since = int64(now)
	}
	if !n.hasHints() {
		out.SetTimer(dispatch{}, dispatchEvery)
	}
	n.hints[at].Hints = append(n.hints[at].Hints, h)
	out.Append(diskHints+id.String(), h)
}

// hasHints reports whether any hints are pending.
func (n *node) hasHints() bool {
	return slices.ContainsFunc(n.hints, func(q queue) bool { return len(q.Hints) > 0 })
}

// hintsOn reads the hints for the given nodes from a disk.
func hintsOn(disk *engine.Disk, ids []engine.NodeID) (queues []queue) {
	for _, id := range ids {
		if hints := engine.Records[Hint](disk, diskHints+id.String()); len(hints) > 0 {
			queues = append(queues, queue{id, hints})
		}
	}
	return queues
}

func (n *node) loadHints(disk *engine.Disk, out *engine.Out) {
	n.hints = hintsOn(disk, n.Peers())
	if n.hasHints() {
		out.SetTimer(dispatch{}, dispatchEvery)
	}
}

// dispatch replays hints to every target that is up.
func (n *node) dispatch(now engine.Time, out *engine.Out) {
	for i := range n.hints {
		n.replayHints(&n.hints[i], now, out)
	}
	if n.hasHints() {
		out.SetTimer(dispatch{}, dispatchEvery)
	}
}

func (n *node) replayHints(q *queue, now engine.Time, out *engine.Out) {
	if len(q.Hints) == 0 || !n.alive(q.For) {
		return
	}
	some := slices.Clone(q.Hints[:min(hintBatchSize, len(q.Hints))])
	if n.Params.StampsHintsAnew {
		for i := range some {
			some[i].Cells = slices.Clone(some[i].Cells)
			for k := range some[i].Cells {
				some[i].Cells[k].Stamp = n.nextTimestamp(now, out)
			}
		}
	}
	out.Note("% replays % to % (hinted handoff).", n.ID, plural(len(some), "hint"), q.For)
	out.Chapter("% replays hints", n.ID)
	out.Send(q.For, Hints{some})
}

// applyHints applies replayed hints. It discards those older than gc-grace, which could resurrect deleted data.
func (n *node) applyHints(from engine.NodeID, hints []Hint, now engine.Time, out *engine.Out) {
	for _, h := range hints {
		if n.Params.gcGraceExpired(h.Since, now) && n.Params.Stamps == clock {
			out.Note("% discards a hint that is older than gc_grace_seconds.", n.ID)
			continue
		}
		if out.Explains() {
			out.Note("% applies a hint: %.", n.ID, rowPhrase(h.Cells))
		}
		n.apply(h.Cells, Write{from, h.Req}, now, out)
	}
	out.Send(from, HintsTaken{hints[len(hints)-1].Req})
}

// handleHintAck deletes the acknowledged hints and sends the next batch.
func (n *node) handleHintAck(from engine.NodeID, last Request, now engine.Time, out *engine.Out) {
	for i := range n.hints {
		q := &n.hints[i]
		if q.For != from {
			continue
		}
		if at := slices.IndexFunc(q.Hints, func(h Hint) bool { return h.Req == last }); at >= 0 {
			q.Hints = q.Hints[at+1:]
			out.DropFirst(diskHints+from.String(), at+1)
			out.Aside("% has % left for %.", n.ID, plural(len(q.Hints), "hint"), from)
			n.replayHints(q, now, out)
			if !n.hasHints() {
				out.CancelTimer(dispatch{})
			}
			return
		}
	}
	out.Aside("% ignores a duplicate hint acknowledgment.", n.ID)
}
