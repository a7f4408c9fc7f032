package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

const (
	graphVertices = 4 // one for each session
	maxEdgeLabel  = 12
)

// drawGraph shows the dependencies between the latest transactions. During a deadlock it shows the waits-for graph instead.
func (s *server) drawGraph(card *engine.Card) {
	view, w := withoutSetup(s.graph.View(s.db.Running(), graphVertices)), card.Graph("", graphVertices)
	for _, t := range view.Txns {
		vertex := w.Line(vertexName(t.ID))
		vertex.Epoch = inkOf(t.Session)
		vertex.Mark = [...]engine.Mark{anomaly.Running: engine.Unmarked, anomaly.Committed: engine.Committed, anomaly.Aborted: engine.Undone}[t.State]
		vertex.Note = [...]string{anomaly.Running: "running", anomaly.Committed: "committed", anomaly.Aborted: "aborted"}[t.State]
		if s.db.IsPrepared(t.ID) {
			vertex.Note = "prepared"
		}
	}
	// The first edge between two transactions stands for all, so those of the cycle come first.
	connect := func(from, to db.XID, label string, inCycle bool) {
		index := func(x db.XID) int { return slices.IndexFunc(view.Txns, func(t anomaly.Txn) bool { return t.ID == x }) }
		edge := engine.Edge{From: index(from), To: index(to), Label: shorten(engine.Plain(label), maxEdgeLabel)}
		if slices.ContainsFunc(w.Edges, func(e engine.Edge) bool { return e.From == edge.From && e.To == edge.To }) {
			return
		}
		if inCycle {
			w.Cycle = append(w.Cycle, len(w.Edges))
		}
		w.Edges = append(w.Edges, edge)
	}
	for _, x := range s.db.Waiters {
		if cycle := s.db.WaitCycle(x); cycle != nil {
			card.Title, w.Text = "Waits-for graph", "deadlock"
			for i, waiter := range cycle {
				connect(waiter, cycle[(i+1)%len(cycle)], edgeLabel("wants", s.db.Txn(waiter).WaitKey), true)
			}
			return
		}
	}
	witness := view.Anomaly.Cycle // of a dirty read, a single edge
	var removed db.XID            // an aborted transaction whose edges no longer count
	for i, e := range slices.Concat(witness, view.Edges) {
		aborted := slices.IndexFunc(view.Txns, func(t anomaly.Txn) bool { return t.State == anomaly.Aborted && (t.ID == e.From || t.ID == e.To) })
		if aborted >= 0 && i >= len(witness) {
			removed = max(removed, view.Txns[aborted].ID)
			continue
		}
		connect(e.From, e.To, edgeLabel(e.Dependency.String(), e.Key), i < len(witness) && len(witness) > 1)
	}
	switch {
	case view.Anomaly.Kind != 0:
		w.Text = view.Anomaly.Title()
	case s.graph.Last.Kind != 0:
		w.Text = "earlier: " + s.graph.Last.Title()
	case removed != 0:
		w.Text = removed.String() + " aborted: its edges are gone"
	case len(view.Txns) == 0:
		w.Text = "no transactions yet"
	default:
		w.Text = "no anomaly has committed"
	}
}

// withoutSetup leaves out the first transactions if they only created and filled tables, and had committed when the others began. Like T0,
// they precede everything.
func withoutSetup(v anomaly.View) anomaly.View {
	for len(v.Txns) > 1 {
		t := &v.Txns[0]
		preset := func(w anomaly.Write) bool { return !w.DDL && !strings.HasPrefix(w.Key, sql.Created) }
		if t.State != anomaly.Committed || t.Ended > v.Txns[1].Began || t.Writes == nil || slices.ContainsFunc(t.Writes, preset) ||
			slices.ContainsFunc(t.Reads, func(r anomaly.Read) bool { return !r.Unique }) {
			break
		}
		v.Edges, v.Txns = slices.DeleteFunc(v.Edges, func(e anomaly.Edge) bool { return e.From == t.ID || e.To == t.ID }), v.Txns[1:]
	}
	return v
}

// edgeLabel leaves out the row's table if there is no room for it.
func edgeLabel(verb, row string) string {
	if _, key, found := strings.Cut(row, "/"); found && len(verb)+1+len(row) > maxEdgeLabel {
		row = key
	}
	return verb + " " + row
}

// vertexName fits a transaction's name into four characters.
func vertexName(x db.XID) string {
	name := x.String()
	if len(name) > 4 {
		return "…" + name[len(name)-3:]
	}
	return name
}
