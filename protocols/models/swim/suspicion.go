package swim

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A suspicion waits for a refutation. Each independent confirmation shortens its timeout.
type suspicion struct {
	Member engine.NodeID
	From   []engine.NodeID // the members that suspect it
	Wanted int             // confirmations, not counting the first accuser, that reduce the timeout to Least
	Due    int             // confirmations that suffice, given the time elapsed
	Least  engine.Duration
	Most   engine.Duration
}

// suspect starts a suspicion.
func (m *Member) suspect(n news, out *engine.Out) {
	s := suspicion{Member: n.About, From: []engine.NodeID{n.From}, Wanted: m.Params.wanted(len(m.list)), Least: m.Params.minSuspicion(len(m.list))}
	s.Most, s.Due = s.Least*engine.Duration(m.Params.SuspicionMax), s.Wanted+1
	m.suspicions = append(m.suspicions, s)
	out.SetTimer(suspicionTimeout{n.About}, s.after(s.Wanted))
}

// suspicion returns the suspicion of a member, or nil.
func (m *Member) suspicion(id engine.NodeID) *suspicion {
	for i := range m.suspicions {
		if m.suspicions[i].Member == id {
			return &m.suspicions[i]
		}
	}
	return nil
}

// clearSuspicion ends a suspicion, if there is one.
func (m *Member) clearSuspicion(id engine.NodeID, out *engine.Out) {
	if m.suspicion(id) != nil {
		m.suspicions = slices.DeleteFunc(m.suspicions, func(s suspicion) bool { return s.Member == id })
		out.CancelTimer(suspicionTimeout{id})
	}
}

// confirm records another member that suspects the subject, and reports whether the confirmation counts.
func (s *suspicion) confirm(from engine.NodeID) bool {
	if len(s.From) > s.Wanted || slices.Contains(s.From, from) {
		return false
	}
	s.From = append(slices.Clip(s.From), from)
	return true
}

// suspicionTimerFired lowers the number of confirmations needed, since more time has passed.
func (m *Member) suspicionTimerFired(id engine.NodeID, out *engine.Out) {
	s := m.suspicion(id)
	if s == nil {
		return
	}
	if s.Due--; s.Due > 0 {
		out.SetTimer(suspicionTimeout{id}, s.after(s.Due-1)-s.after(s.Due))
	}
	m.checkSuspicion(s, out)
}

// checkSuspicion declares a suspect dead if it has enough confirmations for the time elapsed.
func (m *Member) checkSuspicion(s *suspicion, out *engine.Out) {
	if len(s.From)-1 >= s.Due {
		out.NoteOne(m.few() || s.From[0] == m.ID, "% declares % dead: the suspicion timed out without a refutation.", m.ID, s.Member)
		if s.From[0] == m.ID {
			if m.hasChapters() {
				out.Chapter("% declares % dead", m.ID, s.Member)
			}
		}
		m.merge([]news{{s.Member, Dead, m.find(s.Member).Incarnation, m.ID}}, out)
	}
}

// after returns the suspicion timeout for a number of confirmations. It decreases logarithmically from Most, with none, to Least, with Wanted.
func (s *suspicion) after(confirmed int) engine.Duration {
	if s.Wanted == 0 {
		return s.Least
	}
	more := int64(s.Most-s.Least) * log2(confirmed+1) / log2(s.Wanted+1)
	return max(s.Least, (s.Most-engine.Duration(more))/engine.Millisecond*engine.Millisecond)
}

// wanted returns the number of confirmations that minimize the timeout, or 0 if the group is too small to provide them.
func (p *Params) wanted(members int) int {
	if k := p.SuspicionMult - 2; k > 0 && members-2 >= k {
		return k
	}
	return 0
}

// minSuspicion returns the minimum suspicion timeout.
func (p *Params) minSuspicion(members int) engine.Duration {
	thousandths := max(1000, (1000*log2(members)+log2(10)/1000)/log2(10))
	return engine.Duration(p.SuspicionMult) * engine.Duration(thousandths) * p.ProbeInterval / 1000
}

// log2 returns the binary logarithm of n, for n from 1 to 2¹⁵, in units of 2⁻²⁴. Squaring a number doubles its logarithm, so each squaring
// yields one more bit.
func log2(n int) int64 {
	const one = 1 << 31
	whole, x := int64(0), uint64(n)*one
	for x >= 2*one {
		x, whole = x/2, whole+1
	}
	for range 24 {
		x, whole = x*x/one, 2*whole
		if x >= 2*one {
			x, whole = x/2, whole+1
		}
	}
	return whole
}
