package search

import (
	"slices"

	"quorumlab/protocols/engine"
)

// An engine that sends unsynced messages exposes writes that a crash can still lose, and with a slow disk that may be several
// batches. So each step that writes gets one more outcome, in which its batch stays unsynced ("rests"). From then on nothing
// reaches the disk, only unsynced messages leave the node, and it eventually crashes. The crash budget is charged up front. A batch
// that is merely synced late needs no separate case, because messages can be delayed anyway.

// rests returns the local states after a step whose batch stays unsynced.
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

// immediate returns the changes that don't wait for a disk sync.
func immediate(ds []deed) []deed {
	return slices.DeleteFunc(slices.Clone(ds), func(d deed) bool { return d.kind != deedInvoke && !d.atOnce })
}

// restartUnsynced restarts the search with unsynced batches enabled, after the first unsynced send is seen.
func (s *Search) restartUnsynced() {
	o := s.options
	again := &Search{protocol: s.protocol, options: o, visited: newVisited(), sole: s.sole, synchronous: s.synchronous, resting: true}
	if err := again.begin(); err != nil {
		panic(err) // the same options worked before
	}
	s.takenOver(again)
}

// takenOver delegates the rest of the search to another one.
func (s *Search) takenOver(by *Search) {
	s.work.Store(s.cost()) // the workers have a part of it
	s.again, s.workers, s.visited, s.level, s.next = by, nil, nil, nil, nil
}
