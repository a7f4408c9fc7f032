// Package storeanswer has the counters and conclusions that the answers of replicated key-value stores share.
package storeanswer

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// A Store is an answer together with how the store's clients have fared.
type Store struct {
	*engine.Answer
	Clients engine.Service
	Stuck   engine.Op // a request that shows an outage to continue; it has no ID if there is none

	// Name names a request: "write of v4". The default derives it from the accesses.
	Name func(engine.Op) string

	patience engine.Duration
	accesses func(in, out any) []engine.Access
	declined func(out any) bool
	silent   []engine.NodeID // the clients that have stopped, or have sent nothing since they restarted
	sending  bool            // another client has sent requests
}

// New examines a run. A request that is open for patience is overdue. declined, if not nil, matches the refusals that are a normal
// response and no sign of an outage.
func New(a *engine.Answer, patience engine.Duration, accesses func(in, out any) []engine.Access, declined func(out any) bool) *Store {
	s := &Store{Answer: a, patience: patience, accesses: accesses, declined: declined}
	s.Name, s.Clients = s.nameByAccess, cause.Service(&a.Snapshot, patience, s.counts).Service
	for _, id := range a.OfRole("client") {
		s.examine(id)
	}
	return s
}

// counts reports whether an operation is a client's request that says something about the store's health.
func (s *Store) counts(op engine.Op) bool {
	return op.Client.Letter() == 'c' && (s.declined == nil || !s.declined(op.Out)) && !cause.Abandoned(&s.Snapshot, op)
}

const servedTopic = "served"

// Respond records that a node responds to a client's request in this step. replicas lists those that the response rests on, in prose,
// or is empty.
func Respond(out *engine.Out, client engine.NodeID, replicas string) {
	out.Remember(servedTopic, replicas, int64(client))
}

// Response returns the step that responded to an acknowledged request. Its Text is what [Respond] was told about the replicas.
func (s *Store) Response(op engine.Op) engine.Moment {
	returned := s.Past.Returned(op.ID)
	returned.Event++ // a client may record the response itself
	return s.Past.Remembered(servedTopic).Before(returned).From(s.Past.Called(op.ID)).Last(func(m engine.Moment) bool {
		return m.N == int64(op.Client)
	})
}

// accessesOf describes an operation. For a refused one, that is what it would have done.
func (s *Store) accessesOf(op engine.Op) []engine.Access {
	if op.Refused() {
		return s.accesses(op.In, nil)
	}
	return s.accesses(op.In, op.Out)
}

// Access returns an operation's first access to a key, if it has one.
func (s *Store) Access(op engine.Op) (first engine.Access, ok bool) {
	all := s.accessesOf(op)
	if i := slices.IndexFunc(all, func(a engine.Access) bool { return !a.Prefix }); i >= 0 {
		return all[i], true
	}
	if len(all) == 0 {
		return first, false
	}
	return all[0], true
}

// Key returns the key, or the row, that an operation accesses.
func (s *Store) Key(op engine.Op) string {
	a, _ := s.Access(op)
	row, _, _ := strings.Cut(a.Key, "\x00")
	return row
}

// LatestKey returns the key of the latest request that has one.
func (s *Store) LatestKey() string {
	for op := range s.Recent(s.History.Count()) {
		if key := s.Key(op); key != "" {
			return key
		}
	}
	return ""
}

// Writes reports whether an operation is a write.
func (s *Store) Writes(op engine.Op) bool {
	a, ok := s.Access(op)
	return ok && a.Kind == engine.WriteAccess
}

// Values returns what an operation wrote or read.
func (s *Store) Values(op engine.Op) (values []string) {
	for _, a := range s.accessesOf(op) {
		if a.Value != "" {
			values = append(values, a.Value)
		}
	}
	return values
}

func (s *Store) nameByAccess(op engine.Op) string {
	key, values := s.Key(op), s.Values(op)
	switch {
	case !s.Writes(op) && key == "":
		return "read"
	case !s.Writes(op):
		return "read of " + key
	case len(values) == 0:
		return "delete of " + cmp.Or(key, "the value")
	case key == "":
		return "write of " + values[0]
	}
	return "write of " + key + "=" + values[0]
}

// Last returns the latest acknowledged operation that matches. The result has no ID if there is none.
func (s *Store) Last(match func(engine.Op) bool) engine.Op {
	for op := range s.Recent(s.History.Count()) {
		if op.Acknowledged() && match(op) {
			return op
		}
	}
	return engine.Op{}
}
