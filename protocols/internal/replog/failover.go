package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// A failover leads from the loss of a leader to the election of the next. Title, counter and steps all measure it from start to won.
//
// It starts at the first action after the old leader sent the last message that the winner handled: see
// [situation.clickAfter]. If a majority went on hearing the old leader for longer, or there is no winner yet, the majority's last
// message counts. Once a candidate has deposed the leader, that action must also account for the silence: it came before the next
// heartbeat was due, and is not about another server's link. Where there is no such action, or the old leader was deposed while it was
// still heard, the failover starts at the event that deposed it.
type failover struct {
	old, won engine.Moment // the two elections; won has not happened while there is no new leader
	start    engine.Moment
	byAction bool // start is an action

	down    engine.Moment // the old leader's first other status, which may come after won
	deposed engine.Moment // that, or if it is earlier, the status with which too many servers had left its epoch
	rival   engine.Moment // the candidacy whose epoch deposed it, if any did
}

func (f failover) took() engine.Duration { return cause.Between(f.start, f.won) }

// lastFailover returns the last complete failover. If an epoch has two leaders, the first of them ended it.
func (s *situation) lastFailover() failover {
	old, won := s.elections.Before(s.elected).Last(nil), s.elected
	if old.Happened() && old.N == won.N && old.Node != won.Node {
		old, won = s.elections.Before(old).Last(nil), old
	}
	return s.findFailover(old, won)
}

// findFailover describes how the leader that was elected at old has been replaced, or why it needs to be.
func (s *situation) findFailover(old, won engine.Moment) failover {
	if !old.Happened() {
		return failover{}
	}
	f := failover{old: old, won: won}
	f.down = s.Past.Statuses().From(after(old)).First(at(old.Node))
	until := after(cmp.Or(won, s.Past.Present()))
	f.deposed = cmp.Or(s.deposal(old, until), won)
	f.rival = s.candidacyBehind(f.deposed, old)

	end := cmp.Or(f.deposed, until)
	heard := s.lastHeard(f, end)
	click := s.clickAfter(heard, old.Node, func(m engine.Moment) bool {
		nodes := cause.Nodes(m)
		otherLink := len(nodes) == 2 && !slices.Contains(nodes, f.rival.Node) && !slices.Contains(nodes, won.Node)
		late := s.heartbeat > 0 && cause.Between(heard, m) > s.heartbeat
		return !f.rival.Happened() || !otherLink && !late
	})
	recent := 2 * cmp.Or(s.heartbeat, patience/2)
	stillHeard := f.down.N > old.N && (cause.Between(click, f.down) < recent || s.heartbeat == 0 && f.down.Event < until.Event)
	direct := s.Past.Heard(f.deposed.Node, f.rival.Node, after(f.deposed)).N == f.rival.Event
	switch {
	case click.Happened() && click.Event < end.Event && !stillHeard:
		f.start, f.byAction = click, true
	case f.rival.Event > old.Event && direct && cause.Between(f.rival, f.deposed) < recent:
		f.start = f.rival
	default:
		f.start = f.deposed
	}
	return f
}

// configured returns a server whose configuration says what a majority is, preferably a certain one. It returns nil if none has any.
func (s *situation) configured(preferred engine.NodeID) (found *server) {
	for _, x := range s.servers {
		if x.count(nil).Text != "" && x.countsVote(x.ID) && (found == nil || x.ID == preferred) {
			found = x
		}
	}
	return found
}

// deposal returns the status, before a moment, with which a leader stepped down or its epoch lost the majority.
func (s *situation) deposal(elected, until engine.Moment) engine.Moment {
	config := s.configured(elected.Node)
	var ahead []engine.NodeID
	stayed := func(id engine.NodeID) bool { return !slices.Contains(ahead, id) }
	for _, m := range s.Past.Statuses().Before(until) {
		later := m.Event > elected.Event
		switch i := slices.Index(ahead, m.Node); {
		case later && m.Node == elected.Node:
			return m
		case i >= 0 && m.N <= elected.N: // it has lost its disk
			ahead = slices.Delete(ahead, i, i+1)
		case i < 0 && m.N > elected.N:
			if ahead = append(ahead, m.Node); later && config != nil && !config.Count(stayed).Majority {
				return m
			}
		}
	}
	return engine.Moment{}
}

// lastHeard returns the old leader's last message before a moment, as [failover] defines it.
func (s *situation) lastHeard(f failover, before engine.Moment) engine.Moment {
	heard := func(id engine.NodeID) engine.Moment { return s.Past.Heard(id, f.old.Node, before) }
	last, config := heard(f.won.Node), s.configured(f.old.Node)
	if last.N < f.old.Event {
		last = engine.Moment{At: f.old.At, N: f.old.Event}
	}
	for _, x := range s.servers {
		m := heard(x.ID)
		heardSince := func(id engine.NodeID) bool { return id == f.old.Node || heard(id).N >= m.N }
		if m.N > last.N && config != nil && config.Count(heardSince).Majority {
			last = m
		}
	}
	return last
}

// candidacyBehind returns the candidacy whose epoch a server has at a status, if that is later than a leader's. Of several, it is the
// one whose candidate the server has just heard, or else the first that any server has heard.
func (s *situation) candidacyBehind(status, elected engine.Moment) engine.Moment {
	if status.N <= elected.N {
		return engine.Moment{}
	}
	candidacies, end := s.Past.Statuses().Before(after(status)), after(status)
	inEpoch := func(m engine.Moment) bool { return m.N == status.N && raisesEpoch(m) }
	direct := func(m engine.Moment) bool {
		return inEpoch(m) && (m.Event == status.Event || s.Past.Heard(status.Node, m.Node, end).Event == status.Event)
	}
	heard := func(m engine.Moment) bool {
		return inEpoch(m) && slices.ContainsFunc(s.servers, func(x *server) bool { return s.Past.Heard(x.ID, m.Node, end).N >= m.Event })
	}
	return cmp.Or(candidacies.First(direct), candidacies.First(heard), candidacies.First(inEpoch))
}

// becauseBegan adds the start of the failover.
func (s *situation) becauseBegan() {
	switch f, m := s.failover, s.failover.start; {
	case f.byAction:
		s.BecauseOf(m)
	case isCandidacy(m) && m.Node != f.old.Node:
		s.becauseCandidacy(m)
	case m.Event == f.down.Event:
		s.becauseSteppedDown()
	default:
		s.Because(m, "", "% moves on to % %, which leaves % without a majority", m.Node, s.Epoch, m.N, f.old.Node)
	}
}

func (s *situation) becauseSteppedDown() {
	if down := s.failover.down; down.N > s.failover.old.N && !isCandidacy(down) {
		s.Because(down, "", "% sees % % and steps down", down.Node, s.Epoch, down.N)
	} else {
		s.Because(down, "", "% steps down", down.Node)
	}
}

func (s *situation) becauseCandidacy(m engine.Moment) {
	if raisesEpoch(m) {
		s.Because(m, "", "% starts an election in % %", m.Node, s.Epoch, m.N)
	} else {
		s.Because(m, "", "% starts a pre-vote", m.Node)
	}
}
