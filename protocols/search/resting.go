package search

import (
	"slices"

	"quorumlab/protocols/engine"
)

// An engine that sends unsynced lets others act on what a crash may still take from it, and not only on the last batch: a slow
// disk may have none of the last ones. So for such an engine each step that writes comes out in one way more: its batch rests.
// From then on nothing reaches the disk, only what is sent unsynced leaves the node, and sooner or later it falls; the crash is
// paid for at once. A batch that reaches the disk late is no case of its own, since messages may be late anyhow.

// rests are the states after a step whose batch rests.
func (m *memo) rests(after local, effects []engine.Effect, batch []int) (all []local) {
	if !m.resting || !m.crashes || len(batch) == 0 {
		return nil
	}
	after.rests = batchLost
	all = append(all, after)
	if len(batch) > 1 && !m.protocol.Assumes.WholeBatches {
		after.rests, after.disk = batchTorn, m.written(after.disk, effects, batch[:len(batch)/2])
		all = append(all, after)
	}
	return all
}

// immediate are those deeds that wait for no disk.
func immediate(ds []deed) []deed {
	return slices.DeleteFunc(slices.Clone(ds), func(d deed) bool { return d.kind != deedInvoke && !d.atOnce })
}

// goOn goes on as a search that lets batches rest, from the start: something was sent unsynced.
func (s *Search) goOn() {
	o := s.options
	again := &Search{protocol: s.protocol, options: o, visited: newVisited(), sole: s.sole, synchronous: s.synchronous, resting: true}
	if err := again.begin(); err != nil {
		panic(err) // it could be begun before
	}
	s.takenOver(again)
}

// takenOver leaves the rest to another search.
func (s *Search) takenOver(by *Search) {
	s.again, s.workers, s.visited, s.level, s.next = by, nil, nil, nil, nil
}
