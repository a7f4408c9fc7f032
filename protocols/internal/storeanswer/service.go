package storeanswer

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// examine finds out whether one client is sending requests, and whether they are failing.
func (s *Store) examine(client engine.NodeID) {
	var latest, oldestOpen, ended engine.Op // a client serves its commands in order, so later open ones only wait for their turn
	for op := range s.Recent(s.History.Count()) {
		if op.Client != client {
			continue
		}
		if latest.ID == 0 {
			latest = op
		}
		end := s.Past.Returned(op.ID)
		if ended.ID != 0 && end.Happened() && s.Since(end) >= s.patience {
			break
		}
		switch {
		case !end.Happened() && ended.ID == 0 && s.counts(op):
			oldestOpen = op
		case end.Happened() && (ended.ID == 0 || !s.stillFails(ended)):
			ended = op
		}
	}
	switch {
	case latest.ID == 0:
	case !cause.Runs(&s.Snapshot, client) || cause.Abandoned(&s.Snapshot, latest):
		s.silent = append(s.silent, client)
	case s.Since(s.Past.Called(oldestOpen.ID)) >= s.patience:
		s.sending, s.Stuck = true, oldestOpen
	case s.stillFails(ended) && !s.Failing():
		s.sending, s.Stuck = true, ended
	default:
		s.sending = true
	}
}

// stillFails reports whether a request has failed, unless the cluster has changed since and has then served the same client.
func (s *Store) stillFails(op engine.Op) bool {
	if !op.Failed() || !s.counts(op) {
		return false
	}
	change, served := cause.LastChange(s.Past), s.Last(func(later engine.Op) bool { return later.Client == op.Client })
	return change.Event < s.Past.Returned(op.ID).Event || served.ID == 0 || s.Past.Returned(served.ID).Event < change.Event
}

// Failing reports whether an outage continues.
func (s *Store) Failing() bool { return s.Stuck.ID != 0 }

// CountFailed adds a counter for the requests that have failed.
func (s *Store) CountFailed() {
	c := s.Count("Failed requests", "%", s.Clients.Failed).When(s.Failing() && s.Clients.Failed > 0, engine.Degraded)
	if s.Clients.Sent > 0 {
		c.Noting("of %", s.Clients.Sent)
	}
}

// CountWait adds a counter for the longest time that a request has taken.
func (s *Store) CountWait() {
	s.Count("Longest wait", "%", s.Clients.Slowest).When(s.Failing(), engine.Degraded)
}

// Unavailable concludes that the store is failing its clients. why is a step about the present, or is empty.
func (s *Store) Unavailable(label, why, format string, args ...any) {
	s.Conclude(engine.Degraded, label, format, args...)
	s.becauseTried(s.Stuck)
	if why != "" {
		s.Because(s.Past.Present(), engine.At(append(nodesIn(why), s.Stuck.Client)[0]), "%", why)
	}
	if !s.Stuck.Failed() {
		waited := s.Since(s.Past.Called(s.Stuck.ID))
		s.Explain("%'s % has been waiting for %.", s.Stuck.Client, s.Name(s.Stuck), waited)
		s.Because(s.Past.Present(), engine.At(s.Stuck.Client), "% still has no response after %", s.Stuck.Client, waited)
	}
	if s.Clients.Failed > 0 && !s.severalFaults() {
		s.Explain("% failed, out of %.", say.Count(s.Clients.Failed, "request has", "requests have"), s.Clients.Sent)
	}
	s.Explain("No acknowledged write is lost.")
}

// becauseTried adds a request's call and its end, if it has one, as steps.
func (s *Store) becauseTried(op engine.Op) {
	called, ended := s.Past.Called(op.ID), s.Past.Returned(op.ID)
	s.Because(called, "", "% starts its %", op.Client, s.Name(op))
	after := "at once"
	if took := cause.Between(called, ended); took > 0 {
		after = engine.Sprint("after %", took.Rounded())
	}
	switch {
	case op.Acknowledged():
		s.Because(ended, "", "% gets its response %", op.Client, after)
	case op.Unsure && s.Writes(op):
		s.Because(ended, "", "%'s request fails %, and % can't tell whether it took effect", op.Client, after, op.Client)
	case op.Unsure:
		s.Because(ended, "", "%'s request fails %", op.Client, after)
	case op.Refused():
		s.Because(ended, "", "%'s request fails (%)", op.Client, strings.TrimPrefix(engine.TextOf(op.Out), "refused: "))
	}
}

// Idle concludes that no client is sending requests any more. It returns false if one is, or if none ever has.
func (s *Store) Idle() bool {
	if s.sending || len(s.silent) == 0 {
		return false
	}
	s.Conclude(engine.Good, "Idle", "No client is sending requests, and no acknowledged write is lost")
	if cause.LastFault(s.Past).Event > s.Clients.LastSuccess.Event && !s.intact() {
		s.Conclude(engine.Degraded, "Untested", "No client is sending requests, and none has succeeded since a fault")
	}
	s.explainSilence()
	s.BecauseServed(s.Last(s.counts))
	s.Because(s.Past.Present(), engine.At(s.silent[0]), "No request follows from %", prose.Nodes(s.silent))
	return true
}

// intact reports whether all servers run, and reach each other.
func (s *Store) intact() bool {
	servers := s.Select(func(m engine.Member) bool { return !m.Outside })
	return !slices.ContainsFunc(servers, func(id engine.NodeID) bool {
		return cause.Absence(&s.Snapshot, id) != "" || len(s.Reachable(id, servers...)) < len(servers)
	})
}

func (s *Store) explainSilence() {
	for _, id := range s.silent {
		if how := s.Absence(id); how != "" {
			s.Explain("% %, so it sends nothing.", id, how)
		} else {
			s.Explain("% has sent nothing since it restarted.", id)
		}
	}
}

// Recovered concludes that requests succeed again, after one has failed or was overdue. It returns false if none was.
func (s *Store) Recovered() bool {
	if s.Clients.Failed == 0 && s.Clients.Slowest < s.patience {
		return false
	}
	var first engine.Op // of the latest requests in a row that failed or were overdue
	for op := range s.Recent(s.History.Count()) {
		overdue := cause.Between(s.Past.Called(op.ID), s.Past.Returned(op.ID)) >= s.patience
		if (op.Failed() || overdue) && s.counts(op) {
			first = op
		} else if first.ID != 0 && op.Client == first.Client && cause.Between(s.Past.Called(op.ID), s.Past.Called(first.ID)) >= s.patience {
			break
		}
	}
	if first.ID == 0 || s.Past.Returned(first.ID).Event > s.Clients.LastSuccess.Event {
		return false
	}
	s.Conclude(engine.Good, "Recovered", "Requests succeed again, and no acknowledged write was lost")
	s.Cost()
	s.becauseTried(first)
	s.BecauseServed(s.Last(func(op engine.Op) bool { return op.ID > first.ID && op.Client == first.Client }))
	return true
}

// Cost adds to the detail what the clients have noticed, and which of them have stopped.
func (s *Store) Cost() {
	switch failed := say.Count(s.Clients.Failed, "request", "requests"); {
	case s.Clients.Failed > 0 && s.severalFaults():
		s.Explain("Counting all of this run's faults, % failed.", failed)
	case s.Clients.Failed > 0:
		s.Explain("% failed, and the slowest took %.", failed, s.Clients.Slowest)
	case s.Clients.Acknowledged == 0:
	case s.severalFaults():
		s.Explain("No request failed.")
	default:
		s.Explain("No request failed, and the slowest took %.", s.Clients.Slowest)
	}
	s.explainSilence()
}

// severalFaults reports whether faults have struck at different times. A total may then come from one that the card does not name.
func (s *Store) severalFaults() bool {
	return s.Past.Actions().First(cause.IsFault).At != cause.LastFault(s.Past).At
}

// Reachable returns those of some nodes from which a node can get a response.
func (s *Store) Reachable(from engine.NodeID, ids ...engine.NodeID) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id engine.NodeID) bool { return !cause.Reaches(&s.Snapshot, from, id) })
}

// Absence says why a node hears from none of some peers: it "is down", "is paused" or "is cut off". It is empty if none of that holds.
func (s *Store) Absence(id engine.NodeID, peers ...engine.NodeID) string {
	switch m := s.Member(id); {
	case m.Paused:
		return "is paused"
	case m.Down || m.ID == 0:
		return "is down"
	case cause.CutOff(&s.Snapshot, id, peers):
		return "is cut off"
	}
	return ""
}

// Obstacles says which of some nodes can't respond to a node, and why: "n1 is down and c1 can't reach n2". It is empty if all can.
func (s *Store) Obstacles(from engine.NodeID, ids ...engine.NodeID) string {
	var down, paused, cut []engine.NodeID
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		switch m := s.Member(id); {
		case m.Down:
			down = append(down, id)
		case m.Paused:
			paused = append(paused, id)
		case cause.Severed(&s.Snapshot, from, id):
			cut = append(cut, id)
		}
	}
	var clauses []string
	if down != nil {
		clauses = append(clauses, prose.NodesThat(down, "is", "are")+" down")
	}
	if paused != nil {
		clauses = append(clauses, prose.NodesThat(paused, "is", "are")+" paused")
	}
	if cut != nil {
		clauses = append(clauses, from.String()+" can't reach "+prose.Nodes(cut))
	}
	return strings.Join(clauses, ", and ")
}

// But joins a rule and the result of [Store.Obstacles] into a sentence. It is empty if there is no obstacle.
func But(rule, obstacles string) string {
	if obstacles == "" {
		return ""
	}
	return rule + ", but " + obstacles
}

// After says how long it took until an event, from when a node fell silent to a watcher: " after 2 s". noticed is when the watcher acted
// on that. The result is empty if no action accounts for the silence.
func (s *Store) After(watcher, silent engine.NodeID, noticed, event engine.Moment) string {
	if since := cause.FellSilent(s.Past, watcher, silent, noticed); since.Happened() {
		return " after " + engine.Sprint("%", cause.Between(since, event).Rounded())
	}
	return ""
}
