package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A write is the coordinator's state for one write. It lasts until all replicas have responded or it times out.
type write struct {
	Req       Request
	Client    engine.NodeID
	No        int
	Cells     []sstable.Cell
	Counted   []engine.NodeID
	Majority  []engine.NodeID
	Need, Got int
	Waits     []engine.NodeID // replicas that have not responded
}

// write timestamps a cell and sends it to all replicas. The consistency level only sets how many acks the client waits for.
func (n *node) write(client engine.NodeID, no int, c sstable.Cell, level string, now engine.Time, out *engine.Out) {
	p := n.writePlan(c.Row, level)
	if n.countUp(p.Counted) < p.Need {
		n.sendUnavailable(client, no, level, &p, out)
		return
	}
	c.Stamp = n.nextTimestamp(now, out)
	w := write{Req: n.request(), Client: client, No: no, Cells: []sstable.Cell{c}, Counted: p.Counted, Majority: p.Majority, Need: p.Need}
	if out.Explains() {
		if to := names(n.byProximity(p.Replicas)); to == n.ID.String() {
			out.Note("% is the only replica of %, so it writes % locally.", n.ID, c.Row, rowPhrase(w.Cells))
		} else {
			out.Note("% writes % to %, and waits for %.", n.ID, rowPhrase(w.Cells), to, plural(p.Need, "ack"))
		}
	}
	for _, id := range p.Replicas {
		switch {
		case id == n.ID:
			n.apply(w.Cells, Write{n.ID, w.Req}, now, out)
			if slices.Contains(p.Counted, id) {
				w.Got++
			}
		case n.alive(id):
			out.Send(id, Mutation{w.Req, w.Cells})
			w.Waits = append(w.Waits, id)
		default:
			n.hint(id, w.Req, w.Cells, now, out)
		}
	}
	if w.Got >= w.Need {
		n.ackWrite(&w, out)
	}
	if len(w.Waits) > 0 {
		n.writes = append(n.writes, w)
		out.SetTimer(timeout{w.Req.N}, n.Params.WriteTimeout)
	}
}

// handleWriteAck records a replica's acknowledgment.
func (n *node) handleWriteAck(from engine.NodeID, req Request, out *engine.Out) {
	at := slices.IndexFunc(n.writes, func(w write) bool { return w.Req == req })
	if at < 0 {
		out.Aside("% ignores a late write acknowledgment.", n.ID)
		return
	}
	w := &n.writes[at]
	i := slices.Index(w.Waits, from)
	if i < 0 {
		out.Aside("% ignores a duplicate write acknowledgment.", n.ID)
		return
	}
	w.Waits = slices.Delete(w.Waits, i, i+1)
	if slices.Contains(w.Counted, from) {
		if w.Got++; w.Got == w.Need {
			n.ackWrite(w, out)
		}
	}
	if len(w.Waits) == 0 {
		out.CancelTimer(timeout{req.N})
		n.writes = slices.Delete(n.writes, at, at+1)
	}
}

// ackWrite acknowledges a write that has met its consistency level.
func (n *node) ackWrite(w *write, out *engine.Out) {
	if out.Explains() {
		out.Note("% has %, which meets the consistency level, and acknowledges %'s write to %.", n.ID, plural(w.Got, "ack"), w.Client, w.Cells[0].Row)
	}
	if w.Majority != nil {
		out.Observe(Written{w.Majority, w.Cells})
	}
	w.rememberReplicas(n, out)
	out.Send(w.Client, Answer{w.No, Applied{}, w.Cells[0].Stamp})
}

// writeTimedOut stores hints for the replicas that did not respond, and returns WriteTimeout if the consistency level was not met.
func (n *node) writeTimedOut(at int, now engine.Time, out *engine.Out) {
	w := n.writes[at]
	n.writes = slices.Delete(n.writes, at, at+1)
	for _, id := range w.Waits {
		n.hint(id, w.Req, w.Cells, now, out)
	}
	if w.Got < w.Need {
		out.Note("% returns WriteTimeout to % with % of %. The write may still take effect.", n.ID, w.Client, w.Got, plural(w.Need, "ack"))
		out.Send(w.Client, Answer{No: w.No, Result: WriteTimeout{w.Got, w.Need}})
	}
}
