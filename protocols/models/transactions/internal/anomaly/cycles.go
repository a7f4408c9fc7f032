package anomaly

import "slices"

// A shape restricts a cycle's rw edges.
type shape struct {
	class     Kind // what every cycle of the shape is
	last      Dependency
	single    bool // exactly one rw edge
	itemsOnly bool // no rw edge from a search condition
}

// shapes are in the order in which their cycles are preferred as a witness.
var shapes = [...]shape{
	{class: G0, last: WW},
	{class: G1c, last: WR},
	{class: GSingle, last: RW, single: true, itemsOnly: true},
	{class: GSingle, last: RW, single: true},
	{class: G2Item, last: RW, itemsOnly: true},
	{class: G2, last: RW},
}

// shortest returns a shortest cycle of the shape that starts at x and uses only the allowed edges, or nil.
func shortest(edges []Edge, x XID, s shape, allowed func(Edge) bool) []Edge {
	type step struct {
		at     XID
		anti   bool // the path has an rw edge
		via    Edge
		parent int
	}
	queue := []step{{at: x}}
	for i := 0; i < len(queue); i++ {
		from := queue[i]
		for _, e := range edges {
			anti := e.Dependency == RW
			if e.From != from.at || e.Dependency > s.last || anti && (s.single && from.anti || s.itemsOnly && e.Predicate) || !allowed(e) {
				continue
			}
			next := step{e.To, from.anti || anti, e, i}
			if e.To == x && next.anti == (s.last == RW) {
				cycle := []Edge{e}
				for ; i > 0; i = queue[i].parent {
					cycle = append(cycle, queue[i].via)
				}
				slices.Reverse(cycle)
				return cycle
			}
			onPath := e.To == x
			for j := i; j > 0; j = queue[j].parent {
				onPath = onPath || queue[j].at == e.To
			}
			if !onPath && !slices.ContainsFunc(queue, func(q step) bool { return q.at == next.at && q.anti == next.anti }) {
				queue = append(queue, next)
			}
		}
	}
	return nil
}

// cycles returns anomalies whose cycles pass through x, the best witness first. It includes every cycle of two transactions, since those
// have the most specific names.
func (g *Graph) cycles(x XID) (found []Anomaly) {
	if !slices.ContainsFunc(g.Edges, func(e Edge) bool { return e.From == x }) {
		return nil
	}
	for _, s := range shapes {
		if cycle := shortest(g.Edges, x, s, func(Edge) bool { return true }); cycle != nil {
			found = append(found, g.classify(cycle))
		}
	}
	for _, out := range g.Edges {
		if out.From != x {
			continue
		}
		for _, in := range g.Edges {
			if in.From != out.To || in.To != x {
				continue
			}
			found = append(found, g.classify([]Edge{out, in}))
			if last := len(found) - 1; found[last].Kind&P4 != 0 {
				found[0], found[last] = found[last], found[0]
			}
		}
	}
	return found
}

// forbidden returns a cycle through t that the levels of all its transactions rule out. A level guarantees nothing about a cycle that
// passes through a transaction at a weaker one.
func (g *Graph) forbidden(t *Txn) Anomaly {
	for _, s := range shapes {
		if t.Forbids&s.class == 0 {
			continue
		}
		cycle := shortest(g.Edges, t.ID, s, func(e Edge) bool {
			if e.Indirect { // it may pass over a transaction at a weaker level
				return false
			}
			if e.Dependency == RW && !e.Predicate && g.txn(e.From).Reads[e.Read].Unlocked {
				return false
			}
			if e.Dependency == WR && g.txn(e.To).Reads[e.Read].Unlocked {
				return false
			}
			// PostgreSQL checks uniqueness outside the snapshot, so that even snapshot isolation has G-single cycles through such a check.
			return g.txn(e.To).Forbids&s.class != 0 && !(e.Unique && s.single)
		})
		if cycle != nil {
			return g.classify(cycle)
		}
	}
	return Anomaly{}
}
