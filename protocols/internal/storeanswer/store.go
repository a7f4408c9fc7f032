// Package storeanswer has the counters and conclusions that the answers of replicated key-value stores share.
package storeanswer

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// A Store is an answer together with how the store's clients have fared.
type Store struct {
	*engine.Answer
	Clients engine.Service
	Fault   engine.Moment // the latest fault, or the first of several that struck together
	Stuck   engine.Op     // a request that shows an outage to continue; it has no ID if there is none

	// Involved lists the nodes that the stuck request or the lost write depends on, so that a fault elsewhere is not blamed. nil means all.
	Involved []engine.NodeID

	// Name names a request: "write of v4". The default derives it from the accesses.
	Name     func(engine.Op) string
	accesses func(in, out any) []engine.Access
}

// New examines a run. A request that is open for patience is overdue. declined, if not nil, matches the refusals that are a normal
// response and no sign of an outage.
func New(a *engine.Answer, patience engine.Duration, accesses func(in, out any) []engine.Access, declined func(out any) bool) *Store {
	counts := func(op engine.Op) bool {
		return op.Client.Letter() == 'c' && (declined == nil || !declined(op.Out)) && !cause.Abandoned(&a.Snapshot, op)
	}
	s := &Store{Answer: a, Clients: a.Service(patience, counts), accesses: accesses}
	s.Name, s.Fault = s.nameByAccess, s.FaultBefore(engine.Moment{})
	repair := a.Past.Actions().Last(engine.IsRepair)
	var movedOn []engine.NodeID // the clients of which a later request has ended
	for op := range a.Recent(a.History.Count()) {
		if op.Client.Letter() != 'c' {
			continue
		}
		client, ended, latest := a.Member(op.Client), a.Past.Returned(op.ID), !slices.Contains(movedOn, op.Client)
		repaired := repair.Event > ended.Event && s.Clients.LastSuccess.Event > repair.Event
		overdue := !ended.Happened() && latest && a.Since(a.Past.Called(op.ID)) >= patience
		failing := op.Failed() && !repaired && (latest || a.Since(ended) < patience)
		if (overdue || failing) && counts(op) && client.ID != 0 && !client.Down {
			s.Stuck = op
			break
		}
		if ended.Happened() && latest {
			movedOn = append(movedOn, op.Client)
		}
	}
	return s
}

// FaultBefore returns the latest fault before a moment, or before now if that has not happened. Of several at one time, it is the first.
func (s *Store) FaultBefore(m engine.Moment) engine.Moment {
	actions := s.Past.Actions()
	if m.Happened() {
		actions = actions.Before(m)
	}
	last := actions.Last(cause.IsFault)
	return actions.First(func(m engine.Moment) bool { return m.At == last.At && cause.IsFault(m) })
}

// FaultOf returns the fault that keeps a node out of service or out of reach, or else the latest fault.
func (s *Store) FaultOf(id engine.NodeID) engine.Moment {
	return cmp.Or(cause.OfSymptom(s.Past.Actions(), engine.Moment{}, id), s.Fault)
}

// Repair returns the action that ended the latest fault. A restart at the fault's own time is part of that fault.
func (s *Store) Repair() engine.Moment {
	if m := cause.Repair(s.Past.Actions(), s.Fault); m.At > s.Fault.At {
		return m
	}
	return engine.Moment{}
}

// Down returns the members of a role that have crashed or are paused.
func (s *Store) Down(role string) []engine.NodeID {
	return s.Select(func(m engine.Member) bool { return m.Role == role && (m.Down || m.Paused) })
}

// Failing reports whether an outage continues.
func (s *Store) Failing() bool { return s.Stuck.ID != 0 }

// CountFailed adds a counter for the requests that have failed.
func (s *Store) CountFailed() {
	s.Count("Failed requests", "%", s.Clients.Failed).Noting("of %", s.Clients.Sent).When(s.Failing(), engine.Degraded)
}

// CountWait adds a counter for the longest time that a request has taken.
func (s *Store) CountWait() {
	s.Count("Longest wait", "%", s.Clients.Slowest).When(s.Failing(), engine.Degraded)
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

// Unavailable concludes that the store is failing its clients. It adds three steps.
func (s *Store) Unavailable(format string, args ...any) {
	op := s.Stuck
	s.Conclude(engine.Degraded, "Unavailable", format, args...)
	fault, involved := cause.OfFailure(&s.Snapshot, op), append(slices.Clip(s.Involved), op.Client)
	if s.Involved != nil && cause.Standing(s.Past.Actions(), involved...).From(fault).First(nil).Event != fault.Event {
		fault = cmp.Or(cause.OfSymptom(s.Past.Actions(), fault, involved...), fault)
	}
	s.BecauseOf(fault)
	s.Because(s.Past.Called(op.ID), "", "% starts its %", op.Client, s.Name(op))
	access, known := s.Access(op)
	switch ended := s.Past.Returned(op.ID); {
	case !ended.Happened():
		waited := s.Since(s.Past.Called(op.ID))
		s.Explain("%'s % has been waiting for %.", op.Client, s.Name(op), waited)
		s.Because(s.Past.Present(), engine.At(op.Client), "% still has no response after %", op.Client, waited)
	case op.Unsure && known && access.Kind != engine.WriteAccess:
		s.Because(ended, "", "The request fails")
	case op.Unsure:
		s.Because(ended, "", "The request fails, and % can't tell whether it took effect", op.Client)
	default:
		s.Because(ended, "", "The request fails (%)", strings.TrimPrefix(engine.TextOf(op.Out), "refused: "))
	}
	if s.Clients.Failed > 0 {
		s.Explain("% failed, out of %.", say.Count(s.Clients.Failed, "request has", "requests have"), s.Clients.Sent)
	}
	if len(s.Lost) == 0 {
		s.Explain("No acknowledged write is lost.")
	}
}

// Cost adds to the detail what the clients have noticed.
func (s *Store) Cost() {
	if s.Clients.Failed > 0 {
		s.Explain("% failed, and the slowest took %.", say.Count(s.Clients.Failed, "request", "requests"), s.Clients.Slowest)
	} else {
		s.Explain("No request failed, and the slowest took %.", s.Clients.Slowest)
	}
}
