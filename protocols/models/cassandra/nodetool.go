package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/sstable"
)

// nodetool handles operator commands and the messages and timers that they cause.
func (n *node) nodetool(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Flush:
		n.flush(in.Now, out)
		out.Return(in.Op, Finished{})
	case Compact:
		all := make([]int, len(n.store.Tables))
		for i := range all {
			all[i] = i
		}
		if e.Newest > 0 {
			all = all[:min(e.Newest, len(all))]
		}
		if len(all) == 0 {
			out.Note("% has no SSTables to compact.", n.ID)
		} else {
			n.compact(all, in.Now, out)
			n.store.save(out)
		}
		out.Return(in.Op, Finished{})
	case Repair:
		n.repair(in.Op, out, in.Now)
	case Decommission:
		n.decommission(in.Op, out)

	case Validate:
		out.Note("% builds Merkle trees for %'s repair.", n.ID, in.From)
		out.Send(in.From, Validated{e.Req, n.trees(e.Ranges, in.Now)})
	case Validated:
		n.validated(in.From, e, out)
	case Sync:
		n.stream(e.To, in.From, e.Req, e.Ranges, out)
	case Stream:
		n.handleStream(in.From, e, in.Now, out)
	case Received:
		n.received(e, out)
	case stream:
		n.streamToNewReplicas(out)
	case session:
		n.endRepair(Unsupported{"repair failed: a replica did not respond"}, out)
	}
}

// stream sends the rows in some ranges to a node, which acknowledges them to the initiator, by.
func (n *node) stream(to, by engine.NodeID, req Request, ranges []hashring.Range, out *engine.Out) {
	var cells []sstable.Cell
	rows := 0
	for _, row := range n.rows() {
		at := hashring.Murmur3(row[0].Row)
		if slices.ContainsFunc(ranges, func(r hashring.Range) bool { return r.Has(at) }) {
			cells = append(cells, row...)
			rows++
		}
	}
	out.Note("% streams % to %.", n.ID, plural(rows, "row"), to)
	out.Send(to, Stream{req, by, cells})
}

func (n *node) handleStream(from engine.NodeID, e Stream, now engine.Time, out *engine.Out) {
	if e.Req != (Request{}) { // otherwise it is a late response to a node replacement
		n.applyStreamed(e.Cells, now, out)
		out.Send(e.By, Received{e.Req, from, n.ID})
	}
}

// applyStreamed applies those of the sorted cells that the node does not have yet.
func (n *node) applyStreamed(cells []sstable.Cell, now engine.Time, out *engine.Out) {
	for _, row := range split(cells) {
		had := n.row(row[0].Row)
		if news := missing(merge(had, row), had); len(news) > 0 {
			out.Note("% applies streamed data that it was missing: %.", n.ID, rowPhrase(news))
			n.apply(news, Write{}, now, out)
		}
	}
}
