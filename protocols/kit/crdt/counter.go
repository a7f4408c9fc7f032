package crdt

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Part is one replica's count.
type Part struct {
	At engine.NodeID
	N  int
}

// A GCounter is a grow-only counter: one part per replica, sorted by replica.
type GCounter []Part

// Add adds n to a replica's count. n must not be negative.
func (c GCounter) Add(at engine.NodeID, n int) GCounter {
	for _, p := range c {
		if p.At == at {
			n += p.N
		}
	}
	return c.Merge(GCounter{{at, n}})
}

// Value returns the sum of all replicas' counts.
func (c GCounter) Value() (sum int) {
	for _, p := range c {
		sum += p.N
	}
	return sum
}

// Merge takes the maximum of each replica's count, so merging the same state twice has no further effect.
func (c GCounter) Merge(o GCounter) GCounter {
	m := append(GCounter(nil), c...)
	for _, p := range o {
		i := 0
		for i < len(m) && m[i].At < p.At {
			i++
		}
		if i < len(m) && m[i].At == p.At {
			m[i].N = max(m[i].N, p.N)
		} else {
			m = order.Insert(m, i, p)
		}
	}
	return m
}

// A PNCounter is a counter that supports increments and decrements.
type PNCounter struct{ Up, Down GCounter }

// Add adds n at a replica. n may be negative.
func (c PNCounter) Add(at engine.NodeID, n int) PNCounter {
	if n < 0 {
		return PNCounter{c.Up, c.Down.Add(at, -n)}
	}
	return PNCounter{c.Up.Add(at, n), c.Down}
}

// Value returns increments minus decrements. It can be negative even if no replica saw a negative value before merging.
func (c PNCounter) Value() int { return c.Up.Value() - c.Down.Value() }

// Merge merges increments and decrements separately.
func (c PNCounter) Merge(o PNCounter) PNCounter {
	return PNCounter{c.Up.Merge(o.Up), c.Down.Merge(o.Down)}
}
