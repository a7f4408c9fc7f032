package anomaly

import "quorumlab/protocols/engine/say"

// A Kind is a set of phenomena. One cycle is usually several: a lost update is also G-single, G2-item and G2.
type Kind int

// The phenomena up to G2 are the columns of Hermitage's table. The rest are common names.
const (
	G0      Kind = 1 << iota // a cycle of ww edges
	G1a                      // a read of an aborted write
	G1b                      // a read of an intermediate write
	G1c                      // a cycle with no rw edge
	OTV                      // a transaction sees one write of another, and then misses one
	PMP                      // a search condition misses a write of a transaction that the reader also sees
	P4                       // a lost update: rw and ww on one row
	GSingle                  // a cycle with exactly one rw edge
	G2Item                   // a cycle with rw edges, none from a search condition
	G2                       // a cycle with rw edges
	DirtyRead
	NonRepeatableRead
	ReadSkew
	WriteSkew
	Phantom // a cycle through an rw edge from a search condition
	ReadOnlyAnomaly

	kinds = iota

	G1  = G1a | G1b | G1c
	Any = 1<<kinds - 1
)

// Names lists the words that Named accepts.
func Names() []string {
	return []string{"G0", "G1a", "G1b", "G1c", "OTV", "PMP", "P4", "G-single", "G2-item", "G2",
		"dirty-read", "non-repeatable-read", "read-skew", "write-skew", "phantom", "read-only-anomaly", "lost-update"}
}

// Named finds a phenomenon by name. It returns 0 for an unknown name.
func Named(name string) Kind {
	for i, n := range Names()[:kinds] {
		if n == name {
			return 1 << i
		}
	}
	if name == "lost-update" {
		return P4
	}
	return 0
}

// An Anomaly is a phenomenon with its witness. The zero value is none.
type Anomaly struct {
	Kind Kind
	// Cycle is the witness. For G1a and G1b it is a single wr edge.
	Cycle []Edge
}

// Title is the anomaly's common name and its most specific class: "write skew (G2-item)".
func (a Anomaly) Title() string {
	for _, t := range [...]struct {
		kind  Kind
		title string
	}{
		{G0, "dirty write (G0)"}, {G1a, "dirty read (G1a)"}, {G1b, "dirty read (G1b)"}, {G1c, "circular information flow (G1c)"},
		{P4, "lost update (P4)"}, {Phantom | GSingle, "phantom (G-single)"}, {NonRepeatableRead, "non-repeatable read (G-single)"},
		{GSingle, "read skew (G-single)"}, {Phantom, "phantom (G2)"}, {ReadOnlyAnomaly, "read-only anomaly (G2-item)"},
		{G2Item, "write skew (G2-item)"},
	} {
		if a.Kind&t.kind == t.kind {
			return t.title
		}
	}
	return ""
}

// Witness describes the cycle or the dirty read: "T1 -rw(bob)→ T2 -rw(alice)→ T1".
func (a Anomaly) Witness() (text string) {
	for _, e := range a.Cycle {
		switch {
		case a.Kind&G1a != 0:
			return say.Sprintf("%s read %s from %s, which aborted", e.To.String(), e.Key, e.From.String())
		case a.Kind&G1b != 0:
			return say.Sprintf("%s read %s from %s, which then changed it again", e.To.String(), e.Key, e.From.String())
		case text == "":
			text = e.From.String()
		}
		text += " -" + e.Dependency.String() + "(" + e.Key + ")→ " + e.To.String()
	}
	return text
}

// classify names a cycle.
func (g *Graph) classify(cycle []Edge) Anomaly {
	var count [RW + 1]int
	var anti, other Edge
	predicate, readOnly := false, false
	for _, e := range cycle {
		if count[e.Dependency]++; e.Dependency == RW {
			anti, predicate = e, predicate || e.Predicate
			readOnly = readOnly || len(g.txn(e.From).Writes) == 0
		} else {
			other = e
		}
	}
	a := Anomaly{Cycle: cycle}
	is := func(k Kind, condition bool) {
		if condition {
			a.Kind |= k
		}
	}
	single, pair := count[RW] == 1, len(cycle) == 2 && count[RW] == 1
	sameRow := pair && !predicate && anti.Key == other.Key && !other.Unique
	is(G0, count[WW] == len(cycle))
	is(G1c, count[RW] == 0)
	is(G2, count[RW] > 0)
	is(G2Item, count[RW] > 0 && !predicate)
	is(Phantom, predicate)
	is(GSingle, single)
	is(P4, sameRow && other.Dependency == WW)
	is(NonRepeatableRead, sameRow && other.Dependency == WR)
	is(ReadSkew, single && !predicate && !sameRow)
	is(OTV, pair && other.Dependency == WR && other.Read < anti.Read && !other.Unique)
	is(PMP, pair && other.Dependency == WR && other.Read > anti.Read && predicate && !other.Unique)
	is(ReadOnlyAnomaly, count[RW] > 1 && readOnly)
	is(WriteSkew, count[RW] > 1 && !readOnly)
	return a
}
