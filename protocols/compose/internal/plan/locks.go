package plan

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
)

// Acquires reports whether a step is a call that takes a lock, and so returns a fencing token.
func (s *Step) Acquires() bool {
	return s.Verb == design.Call && s.Part.Kind.Locks != nil && slices.Contains(s.Part.Kind.Locks.Acquire, s.Command[0].Value)
}

// Releases reports whether a step is a call that gives up a lock.
func (s *Step) Releases() bool {
	return s.Verb == design.Call && s.Part.Kind.Locks != nil && slices.Contains(s.Part.Kind.Locks.Release, s.Command[0].Value)
}
