package history

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// sequentialMost is the maximum number of operations that [Sequential] checks.
const sequentialMost = 12

// stepsSequential is the step budget. Twelve concurrent writes take about 150,000.
const stepsSequential = 250_000

// Sequential reports whether a history is sequentially consistent (Lamport: How to Make a Multiprocessor Computer That Correctly
// Executes Multiprocess Programs, 1979): whether all responses fit one order of the operations that preserves each client's own
// order. Real-time order between clients doesn't matter, so reads may be stale.
//
// Unlike linearizability, it is not compositional: two registers can each be sequentially consistent while the pair is not. Nor is
// a violation permanent: a read of a value that was never written becomes valid once a client writes it.
//
// There is no efficient check. If there are more than sequentialMost operations or too many orderings, unjudged explains why
// there is no verdict.
func Sequential(m *engine.Model, ops []Op) (so bool, unjudged string) {
	if len(ops) > sequentialMost {
		return false, say.Sprintf("not checked: the history has %d operations, and the checker's limit is %d", len(ops), sequentialMost)
	}
	s := newOrdering(m, ops)
	so = s.advance(0, s.begin)
	if !so && s.steps >= stepsSequential {
		return false, "not checked: too many possible orderings"
	}
	return so, ""
}

// An ordering is a depth-first search for such an order. Sets of operations are bitmasks by history index.
type ordering struct {
	states
	part   []int    // each operation's partition
	before []uint16 // the operations that must precede each one
	must   uint16   // completed operations, which must all be ordered; pending ones are optional
	begin  string
	tried  map[tried]bool
	steps  int
}

// A tried is a memoization key: the operations ordered so far, and each partition's resulting state in three bytes.
type tried struct {
	placed uint16
	states string
}

func newOrdering(m *engine.Model, ops []Op) *ordering {
	s := &ordering{states: states{model: m, ops: ops}, part: make([]int, len(ops)), before: make([]uint16, len(ops)), tried: map[tried]bool{}}
	of := parts(m, ops)
	for p, places := range of {
		for _, i := range places {
			s.part[i] = p
		}
	}
	for i := range ops {
		if !ops[i].isOpen() {
			s.must |= 1 << i
		}
		for j := range ops {
			if ops[j].Client == ops[i].Client && ops[j].Return < ops[i].Call {
				s.before[i] |= 1 << j
			}
		}
	}
	s.begin = string(make([]byte, 3*len(of)))
	s.number(m.Init())
	return s
}

// advance reports whether the remaining operations can be ordered after those in placed.
func (s *ordering) advance(placed uint16, at string) bool {
	if placed&s.must == s.must {
		return true
	}
	here := tried{placed, at}
	if s.tried[here] {
		return false
	}
	s.tried[here] = true
	for i := range s.ops {
		if placed&(1<<i) != 0 || s.before[i]&^placed != 0 {
			continue
		}
		if s.steps++; s.steps >= stepsSequential {
			return false
		}
		p := 3 * s.part[i]
		next := s.step(int32(at[p])<<16|int32(at[p+1])<<8|int32(at[p+2]), int32(i))
		if next == none {
			continue
		}
		if s.advance(placed|1<<i, at[:p]+string([]byte{byte(next >> 16), byte(next >> 8), byte(next)})+at[p+3:]) {
			return true
		}
	}
	return false
}
