package twophase

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// tell sends Commit to all whose Ack is missing, and will again.
func (c *coordinator) tell(t *tx, out *engine.Out) {
	var room [bank.ParticipantsMax]engine.NodeID
	out.Broadcast(c.missing(room[:0], t), bank.Commit{ID: t.ID, Tx: t.Name})
	out.SetTimer(resend{t.ID}, c.Params.Resend)
}

// missing appends to ids whose vote, or Ack, has not come.
func (c *coordinator) missing(ids []engine.NodeID, t *tx) []engine.NodeID {
	var room [bank.ParticipantsMax]engine.NodeID
	for i, id := range bank.Participants(room[:0], t.Moves) {
		if t.Missing&(1<<i) != 0 {
			ids = append(ids, id)
		}
	}
	return ids
}

// ack counts an Ack. When all have come nobody will ever ask, and the transaction is forgotten.
func (c *coordinator) ack(from engine.NodeID, e Ack, out *engine.Out) {
	i, ok := c.find(e.ID)
	if !ok || !c.txs[i].Committed {
		out.Aside("% ignores a late Ack for %.", c.ID, e.Tx)
		return
	}
	t := &c.txs[i]
	var room [bank.ParticipantsMax]engine.NodeID
	if t.Missing &^= bank.BitOf(bank.Participants(room[:0], t.Moves), from); t.Missing != 0 {
		out.Aside("% receives %'s Ack for %.", c.ID, from, e.Tx)
		return
	}
	out.Note("% has every Ack for %. It logs an end record and forgets the transaction.", c.ID, e.Tx)
	out.CancelTimer(resend{t.ID})
	c.write(bank.Record{Kind: bank.Ending, ID: e.ID, Tx: e.Tx}, out)
}

// resend sends Commit again.
func (c *coordinator) resend(id bank.ID, out *engine.Out) {
	i, ok := c.find(id)
	if !ok {
		return
	}
	t := &c.txs[i]
	switch {
	case !out.Explains():
	case t.Resent:
		out.Aside("% still has no Ack from % for %.", c.ID, bank.NamesOf(c.missing(nil, t)), t.Name)
	default:
		out.Note("% has no Ack from % for %. It resends Commit until every participant acknowledges.", c.ID, bank.NamesOf(c.missing(nil, t)), t.Name)
	}
	t.Resent = true
	c.tell(t, out)
}

// inquire answers a participant in doubt.
func (c *coordinator) inquire(from engine.NodeID, e Inquire, out *engine.Out) {
	i, open := c.find(e.ID)
	k, known := c.known.Find(e.ID)
	switch {
	case open && !c.txs[i].Committed:
		out.Note("% asks about %, but % is still waiting for votes.", from, e.Tx, c.ID)
		return
	case open || known && c.known[k].Committed:
		out.Note("% tells % that % committed.", c.ID, from, e.Tx)
		out.Send(from, bank.Commit{ID: e.ID, Tx: e.Tx})
		return
	case known || slices.ContainsFunc(c.log, func(r bank.Record) bool { return r.ID == e.ID && r.Kind == bank.Aborting }):
		out.Note("% tells % that % aborted.", c.ID, from, e.Tx)
	case e.ID.By == c.ID:
		out.Note("% has no record of %. Under presumed abort, it tells % that the transaction aborted.", c.ID, e.Tx, from)
		out.Chapter("% presumes abort", c.ID)
	default:
		out.Note("% has no record of %. It logs an abort, in case the initial vote is still in flight, and tells %.", c.ID, e.Tx, from)
		c.write(bank.Record{Kind: bank.Aborting, ID: e.ID, Tx: e.Tx}, out)
	}
	out.Send(from, bank.Abort{ID: e.ID, Tx: e.Tx})
}
