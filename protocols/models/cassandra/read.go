package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A read is the coordinator's state for one read. It contacts as few replicas as the consistency level allows: one for the data and the
// others for digests. On a mismatch it fetches and merges the full rows, and repairs stale replicas before it responds.
type read struct {
	Req      Request
	Client   engine.NodeID
	No       int
	Key      string
	Majority []engine.NodeID
	Stage    stage
	Replicas []replica      // the replicas contacted
	Row      []sstable.Cell // the merged result
}

// A replica is the state of one replica in a read.
type replica struct {
	Node   engine.NodeID
	Heard  bool // it has responded to the latest request
	Digest uint64
	Whole  bool // it has returned the full row
	Cells  []sstable.Cell
}

// A stage is what a read is waiting for.
type stage int

const (
	digests stage = iota // one full row, and digests
	rows                 // full rows, after a digest mismatch
	repairs              // read repair acks
)

// responses returns the number of replicas that have responded.
func (r *read) responses() (count int) {
	for _, a := range r.Replicas {
		if a.Heard {
			count++
		}
	}
	return count
}

// read starts to coordinate a read.
func (n *node) read(client engine.NodeID, no int, key, level string, now engine.Time, out *engine.Out) {
	p := n.plan(key, level)
	ask := slices.DeleteFunc(n.byProximity(p.Counted), func(id engine.NodeID) bool { return !n.alive(id) })
	if len(ask) < p.Need {
		n.sendUnavailable(client, no, level, &p, out)
		return
	}
	ask = ask[:p.Need]
	if out.Explains() {
		out.Note("% reads % from %.", n.ID, key, names(ask))
	}
	r := read{Req: n.request(), Client: client, No: no, Key: key, Majority: p.Majority}
	out.Observe(Began{N: r.Req.N, Key: key, Of: p.Majority})
	for i, id := range ask {
		a := replica{Node: id}
		if id == n.ID {
			a.setRow(n.readRow(key, now, out))
		} else {
			out.Send(id, Read{r.Req, key, i > 0})
		}
		r.Replicas = append(r.Replicas, a)
	}
	n.reads = append(n.reads, r)
	out.SetTimer(timeout{r.Req.N}, n.Params.ReadTimeout)
	n.proceed(len(n.reads)-1, now, out)
}

func (a *replica) setRow(row []sstable.Cell) {
	a.Heard, a.Whole, a.Digest, a.Cells = true, true, digest(row), row
}

// serveRead responds to a coordinator with the local row or its digest.
func (n *node) serveRead(from engine.NodeID, e Read, now engine.Time, out *engine.Out) {
	row := n.readRow(e.Key, now, out)
	m := Found{Req: e.Req, Digest: digest(row)}
	if !e.Digest {
		m.Whole, m.Cells = true, row
	}
	out.Aside("% responds to %'s read of %.", n.ID, from, e.Key)
	out.Send(from, m)
}

// handleReadResponse records a replica's row or digest.
func (n *node) handleReadResponse(from engine.NodeID, e Found, now engine.Time, out *engine.Out) {
	if at, a := n.awaited(from, e.Req); a != nil && (n.reads[at].Stage == digests || n.reads[at].Stage == rows && e.Whole) {
		a.Heard, a.Whole, a.Digest, a.Cells = true, e.Whole, e.Digest, e.Cells
		n.proceed(at, now, out)
		return
	}
	out.Aside("% ignores a late read response.", n.ID)
}

// handleReadRepairAck records that a replica has been repaired.
func (n *node) handleReadRepairAck(from engine.NodeID, req Request, now engine.Time, out *engine.Out) {
	if at, a := n.awaited(from, req); a != nil && n.reads[at].Stage == repairs {
		a.Heard = true
		n.proceed(at, now, out)
		return
	}
	out.Aside("% ignores a late read repair response.", n.ID)
}

// awaited returns the index of a read and the sender's entry in it. The entry is nil if no response from it is outstanding.
func (n *node) awaited(from engine.NodeID, req Request) (at int, a *replica) {
	for at := range n.reads {
		for i := range n.reads[at].Replicas {
			if a := &n.reads[at].Replicas[i]; n.reads[at].Req == req && a.Node == from && !a.Heard {
				return at, a
			}
		}
	}
	return 0, nil
}

// proceed moves a read to its next stage once all contacted replicas have responded.
func (n *node) proceed(at int, now engine.Time, out *engine.Out) {
	r := &n.reads[at]
	if r.responses() < len(r.Replicas) {
		return
	}
	switch r.Stage {
	case digests:
		if slices.ContainsFunc(r.Replicas, func(a replica) bool { return a.Digest != r.Replicas[0].Digest }) {
			n.requestFullRows(at, now, out)
			return
		}
		for _, a := range r.Replicas {
			if a.Whole {
				r.Row = a.Cells
			}
		}
	case rows:
		for _, a := range r.Replicas {
			r.Row = merge(r.Row, a.Cells)
		}
		if n.Params.ReadRepair == blocking && n.readRepair(r, now, out) && !n.Params.RepairsLater {
			return
		}
	}
	n.finishRead(at, out)
}

// requestFullRows requests the full row from the replicas that sent only a digest.
func (n *node) requestFullRows(at int, now engine.Time, out *engine.Out) {
	r := &n.reads[at]
	r.Stage = rows
	for i := range r.Replicas {
		if a := &r.Replicas[i]; !a.Whole {
			a.Heard = false
			out.Send(a.Node, Read{r.Req, r.Key, false})
		}
	}
	out.Note("% detects a digest mismatch for % and requests the full data.", n.ID, r.Key)
	n.proceed(at, now, out)
}

// firstRequests is how many of a coordinator's requests can begin a chapter with a read repair. Under load, repairs are routine.
const firstRequests = 6

// readRepair sends each stale replica its missing cells, and reports whether the read must wait for remote acks.
func (n *node) readRepair(r *read, now engine.Time, out *engine.Out) (waits bool) {
	r.Stage = repairs
	var behind []engine.NodeID
	for i := range r.Replicas {
		a := &r.Replicas[i]
		lacks := missing(r.Row, a.Cells)
		if len(lacks) == 0 {
			continue
		}
		behind = append(behind, a.Node)
		if a.Node == n.ID {
			n.apply(lacks, Write{}, now, out)
			continue
		}
		a.Heard, waits = false, true
		out.Send(a.Node, ReadRepair{r.Req, lacks})
	}
	if out.Explains() && len(behind) > 0 {
		out.Note("% starts a read repair, writing % to %.", n.ID, rowPhrase(r.Row), names(behind))
		if n.requests <= firstRequests {
			out.Chapter("Read repair")
		}
	}
	return waits
}

// finishRead returns the live cells to the client.
func (n *node) finishRead(at int, out *engine.Out) {
	r := &n.reads[at]
	var shown Rows
	for _, c := range live(r.Row) {
		shown.Columns, shown.Values = append(shown.Columns, c.Column), append(shown.Values, c.Value)
	}
	if out.Explains() {
		out.Note("% returns the result of the read to %: %.", n.ID, r.Client, shown.Text())
	}
	out.Observe(Ended{r.Req.N, r.Row, n.Params.ReadRepair == blocking})
	r.rememberReplicas(out)
	out.Send(r.Client, Answer{No: r.No, Result: shown})
	n.endRead(at, out)
}

func (n *node) endRead(at int, out *engine.Out) {
	out.CancelTimer(timeout{n.reads[at].Req.N})
	n.reads = slices.Delete(n.reads, at, at+1)
}
