package engine

// A Service is how the clients have fared up to a snapshot.
type Service struct {
	Totals

	// Failing says that an outage continues: an operation has failed within the window, or one has become overdue in it, or one is
	// overdue and no later one has been acknowledged. An operation is overdue when it has been open for a whole window.
	Failing bool

	FirstFailure, LastFailure Moment // when an operation failed
	LastSuccess               Moment // when one was acknowledged

	// LongestWait is the longest time from a call until that operation or a later one was acknowledged, or until now if none has been.
	// That is the longest outage. It ends as soon as any client is served, so one operation may have waited longer.
	LongestWait Duration
	// Slowest is the longest time that one operation has taken, or has been open.
	Slowest Duration
}

// Service sums up the operations that match, or all if match is nil. window should be longer than the time between two calls of a
// healthy run, and than one of its operations takes.
func (s *Snapshot) Service(window Duration, match func(Op) bool) (v Service) {
	served, anyServed := s.Now, false // the earliest acknowledgment among the operations seen so far, which are the later ones
	for id := OpID(s.History.Count()); id > 0; id-- {
		op := s.History.Op(id)
		if match != nil && !match(op) {
			continue
		}
		called, ended := s.Past.Called(id), s.Past.Returned(id)
		switch v.Sent++; {
		case op.Acknowledged():
			v.Acknowledged++
			served, anyServed = min(served, ended.At), true
			if ended.Event > v.LastSuccess.Event {
				v.LastSuccess = ended
			}
		case op.Failed():
			v.Failed++
			v.Failing = v.Failing || s.Since(ended) < window
			if ended.Event > v.LastFailure.Event {
				v.LastFailure = ended
			}
			if !v.FirstFailure.Happened() || ended.Event < v.FirstFailure.Event {
				v.FirstFailure = ended
			}
		default:
			v.Open++
			age := s.Since(called)
			v.Failing = v.Failing || age >= window && (age < 2*window || !anyServed)
		}
		v.Slowest = max(v.Slowest, s.Since(called)-s.Since(ended))
		v.LongestWait = max(v.LongestWait, Duration(served-called.At))
	}
	return v
}

// Since returns the time from a moment until now, or 0 if it has not happened.
func (s *Snapshot) Since(m Moment) Duration {
	if !m.Happened() {
		return 0
	}
	return Duration(s.Now - m.At)
}
