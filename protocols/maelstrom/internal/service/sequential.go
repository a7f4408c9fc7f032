package service

import (
	"math/rand/v2"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// statesKept is how many of its latest states seq-kv can answer from.
const statesKept = 32

// sequential is seq-kv. Its states are numbered from 0, which is empty.
type sequential struct {
	random   *rand.Rand
	latest   int
	versions map[string][]version // by key, oldest first; at most statesKept of each
	seen     map[string]int       // by caller, the state that answered it last; it never decreases
}

// A version is the value of a key from a state on.
type version struct {
	state int
	value value
}

func (s *sequential) Handle(caller string, request trace.Object) trace.Object {
	key := keyOf(request)
	oldest := max(s.seen[caller], s.latest-statesKept+1)
	state := oldest + s.random.IntN(s.latest-oldest+1)
	current := s.valueAt(key, state)
	if response, next := apply(request, current); next == current {
		s.seen[caller] = state
		return response
	}

	// A request that would change an old state runs on the latest one instead.
	response, next := apply(request, s.valueAt(key, s.latest))
	s.latest++
	s.seen[caller] = s.latest
	versions := append(s.versions[key], version{s.latest, next})
	s.versions[key] = versions[max(0, len(versions)-statesKept):]
	return response
}

func (s *sequential) valueAt(key string, state int) value {
	for _, v := range slices.Backward(s.versions[key]) {
		if v.state <= state {
			return v.value
		}
	}
	return missing
}
