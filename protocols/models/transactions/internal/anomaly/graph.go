package anomaly

import "slices"

const (
	// Recent is how many ended transactions a graph keeps for display, even if no future cycle can reach them.
	Recent = 8
	// capacity bounds a graph. Only a chain of that many overlapping transactions reaches it.
	capacity = 512
)

// A Graph checks a history as it grows. It is plain data, and the zero value is an empty history.
type Graph struct {
	Txns  []Txn  // ended transactions that are recent or that a future cycle may pass through, in the order in which they ended
	Edges []Edge // between the committed ones

	Total     int        // transactions whose end revealed an anomaly
	Counts    [kinds]int // the same by phenomenon; see Count
	Last      Anomaly
	Violation Anomaly // the first anomaly that the isolation levels rule out
}

// Count is the number of transactions whose end revealed the phenomenon, or any anomaly if k is Any.
func (g *Graph) Count(k Kind) int {
	for i, n := range g.Counts {
		if k == 1<<i {
			return n
		}
	}
	return g.Total
}

// Add takes each transaction as it ends, aborted ones too. It returns the anomaly that this reveals, if any.
func (g *Graph) Add(ended Txn) Anomaly {
	g.Txns = append(g.Txns, ended)
	t := &g.Txns[len(g.Txns)-1]
	var found []Anomaly
	var violation Anomaly
	relate := func(reader, writer *Txn) {
		if reader.State != Committed {
			return
		}
		edges, dirty := dependencies(g.Edges, reader, writer)
		if writer.State == Committed {
			g.Edges = edges
		}
		if dirty.Kind != 0 {
			found = append(found, dirty)
		}
		if dirty.Kind&reader.Forbids != 0 {
			violation = dirty
		}
	}
	for i := range len(g.Txns) - 1 {
		relate(t, &g.Txns[i])
		relate(&g.Txns[i], t)
	}
	if cycles := g.cycles(t.ID); cycles != nil {
		found = append(found, cycles...)
		if violation.Kind == 0 {
			violation = g.forbidden(t)
		}
	}
	if g.Violation.Kind == 0 {
		g.Violation = violation
	}
	g.prune(t.Horizon)
	if found == nil {
		return Anomaly{}
	}
	g.Total++
	for i := range g.Counts {
		if slices.ContainsFunc(found, func(a Anomaly) bool { return a.Kind&(1<<i) != 0 }) {
			g.Counts[i]++
		}
	}
	g.Last = found[0]
	return g.Last
}

func (g *Graph) txn(x XID) *Txn {
	for i := range g.Txns {
		if g.Txns[i].ID == x {
			return &g.Txns[i]
		}
	}
	return nil
}

// prune forgets transactions that no future cycle can pass through. A running transaction can only precede one that ended after it began,
// so such a cycle enters the graph after the horizon.
func (g *Graph) prune(horizon int) {
	first := 0
	for first < len(g.Txns)-Recent && g.Txns[first].Ended <= horizon {
		first++
	}
	if first == 0 {
		return
	}
	low, high := g.Txns[0].ID, g.Txns[0].ID
	for i := range g.Txns {
		low, high = min(low, g.Txns[i].ID), max(high, g.Txns[i].ID)
	}
	old := make([]bool, high-low+1)
	for i := range first {
		old[g.Txns[i].ID-low] = true
	}
	for reached := len(g.Txns) < capacity; reached; {
		reached = false
		for _, e := range slices.Backward(g.Edges) { // paths lead from the newest transactions to the oldest
			if old[e.To-low] && !old[e.From-low] {
				old[e.To-low], reached = false, true
			}
		}
	}
	g.Txns = slices.DeleteFunc(g.Txns, func(t Txn) bool { return old[t.ID-low] })
	g.Edges = slices.DeleteFunc(g.Edges, func(e Edge) bool { return old[e.From-low] || old[e.To-low] })
}

// A View is the part of a history that is worth drawing.
type View struct {
	Txns  []Txn // by ID
	Edges []Edge
	// Anomaly is the last one, if all of its transactions are in the view.
	Anomaly Anomaly
}

// View returns the running transactions and those that ended last, n in all, with every dependency between them. The edges of a running
// or aborted transaction are those that it would have if it committed.
func (g *Graph) View(running []Txn, n int) (v View) {
	v.Txns = append(v.Txns, g.Txns[len(g.Txns)-min(len(g.Txns), max(n-len(running), 0)):]...)
	v.Txns = append(v.Txns, running...)
	for i := range v.Txns {
		for j := i; j > 0 && v.Txns[j].ID < v.Txns[j-1].ID; j-- {
			v.Txns[j], v.Txns[j-1] = v.Txns[j-1], v.Txns[j]
		}
	}
	for i := range v.Txns {
		for j := range v.Txns {
			if i != j {
				v.Edges, _ = dependencies(v.Edges, &v.Txns[i], &v.Txns[j])
			}
		}
	}
	if !slices.ContainsFunc(g.Last.Cycle, func(e Edge) bool { return !slices.Contains(v.Edges, e) }) {
		v.Anomaly = g.Last
	}
	return v
}
