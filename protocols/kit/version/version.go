package version

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Dot is a write's ID: the node that accepted it and that node's counter, from 1.
type Dot struct {
	Node engine.NodeID
	N    int
}

// Compare orders dots by node, then by counter.
func (d Dot) Compare(e Dot) int { return cmp.Or(cmp.Compare(d.Node, e.Node), cmp.Compare(d.N, e.N)) }

// String formats the dot as [n1,2].
func (d Dot) String() string { return say.Sprintf("[%v,%d]", d.Node, d.N) }

// A Run is a contiguous range of one node's writes, from From to To inclusive.
type Run struct {
	Node     engine.NodeID
	From, To int
}

// A Context is a causal context: a set of writes. Without gaps it is a version vector, with one run per node that starts at 1. Invariant:
// runs are sorted, and runs of the same node are separated by a gap.
type Context []Run

// Has reports whether d is in the set.
func (c Context) Has(d Dot) bool {
	for _, r := range c {
		if r.Node == d.Node && r.From <= d.N && d.N <= r.To {
			return true
		}
	}
	return false
}

// Next returns the ID of a node's next write, which follows all of that node's writes in the set.
func (c Context) Next(id engine.NodeID) Dot {
	last := 0
	for _, r := range c {
		if r.Node == id {
			last = r.To
		}
	}
	return Dot{id, last + 1}
}

// With returns the set with d added.
func (c Context) With(d Dot) Context { return c.with(Run{d.Node, d.N, d.N}) }

// with returns the set with r added, coalescing adjacent and overlapping runs.
func (c Context) with(r Run) Context {
	all := make(Context, 0, len(c)+1)
	for _, x := range c {
		switch {
		case x.Node == r.Node && x.From <= r.To+1 && r.From <= x.To+1:
			r.From, r.To = min(r.From, x.From), max(r.To, x.To)
			continue
		case r.To > 0 && (x.Node > r.Node || x.Node == r.Node && x.From > r.To):
			all = append(all, r)
			r.To = 0 // r has been inserted
		}
		all = append(all, x)
	}
	if r.To > 0 {
		all = append(all, r)
	}
	return all
}

// Merge returns the union of the two sets.
func (c Context) Merge(o Context) Context {
	for _, r := range o {
		c = c.with(r)
	}
	return c
}

// Covers reports whether o is a subset of c.
func (c Context) Covers(o Context) bool { return c.Equal(c.Merge(o)) }

// Equal reports whether the two sets are equal.
func (c Context) Equal(o Context) bool {
	for i := range c {
		if len(c) != len(o) || c[i] != o[i] {
			return false
		}
	}
	return len(c) == len(o)
}

// String formats a version vector as (node, counter) pairs: [n1,2][n2,1]. A run that doesn't start at 1 is shown as a range: [n1,4..6].
func (c Context) String() (all string) {
	for _, r := range c {
		if r.From > 1 {
			all += say.Sprintf("[%v,%d..%d]", r.Node, r.From, r.To)
		} else {
			all += Dot{r.Node, r.To}.String()
		}
	}
	return all
}
