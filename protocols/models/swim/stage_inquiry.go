package swim

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// An inquiry follows one incarnation of a member through the failure detector. Any of its moments may not have happened.
type inquiry struct {
	member                                engine.NodeID // 0 until a probe has failed
	relayed, suspected, declared, refuted engine.Moment
}

// inquiryOf follows the member that the most others doubt, or else the one whose probe failed last.
func inquiryOf(s *engine.Scene, seen map[engine.NodeID]opinions) inquiry {
	suspicions, declarations := s.Past.Remembered(memoSuspected), s.Past.Remembered(memoDeclared)
	accusations := suspicions
	if !s.Params.(Params).Suspicion {
		accusations = declarations
	}
	last, most := accusations.Last(nil), 0
	for _, id := range s.IDs {
		if doubters := seen[id][Suspect] + seen[id][Dead]; doubters > most {
			last, most = accusations.Last(cause.About(id)), doubters
		}
	}
	fault := cause.LastFault(s.Past)
	relayed := s.Past.Remembered(memoRelayed).From(fault).First(nil)
	if relayed.Happened() && most == 0 && last.Event <= fault.Event {
		return inquiry{member: cause.Subject(relayed), relayed: relayed}
	}
	if !last.Happened() {
		return inquiry{}
	}
	q := inquiry{member: cause.Subject(last)}
	// A restart can reuse an incarnation number.
	restart := s.Past.Actions().Before(last).Last(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == q.member })
	q.suspected = suspicions.From(restart).First(sameIncarnation(last))
	q.declared = declarations.From(restart).First(sameIncarnation(last))
	q.refuted = s.Past.Remembered(memoRefuted).From(q.accused()).First(cause.About(q.member))
	return q
}

// accused returns the end of the first probe that got no ack.
func (q *inquiry) accused() engine.Moment { return cmp.Or(q.suspected, q.declared) }

// The columns of an inquiry's grid.
const (
	probeColumn = iota
	suspicionColumn
	timeoutColumn
	refutationColumn
)

// draw adds a card that sets the member's real state above what the others concluded, step by step.
func (q *inquiry) draw(s *engine.Scene) {
	c, name := s.Inset("detector", "Failure detector", engine.EyeIcon, 1), "Member"
	if q.member != 0 {
		name = q.member.String()
		c.Title = engine.Sprint("Is % dead?", q.member)
	}
	const chars = 11
	grid := c.Grid(2, engine.Column{Name: "probe", Chars: chars}, engine.Column{Name: "gossip", Chars: chars},
		engine.Column{Name: "timeout", Chars: chars}, engine.Column{Name: "refutation", Chars: chars})
	grid.Tall = true
	truth, belief := grid.Line(name), grid.Line("Others")
	truth.Role, belief.Role = "really", "conclude"
	for range grid.Columns {
		truth.Chip(engine.Missing, "")
		belief.Chip(engine.Missing, "")
	}
	prober, previous := cmp.Or(q.relayed, q.accused()).Node, -1
	step := func(column int, at engine.Moment, mark engine.Mark, text, note string) {
		if !at.Happened() {
			return
		}
		*truth.Chips[column] = q.truth(s, at, prober)
		*belief.Chips[column] = engine.Chip{Text: text, Note: note, Mark: mark}
		truth.Chips[column].At, belief.Chips[column].At = column, column
		if previous == column-1 && previous >= 0 {
			grid.Arrows = append(grid.Arrows, engine.Arrow{FromLine: 1, FromColumn: previous, ToLine: 1, ToColumn: column})
		}
		previous = column
	}
	probe, probers := q.failedProbe(s)
	step(probeColumn, q.relayed, engine.Committed, "alive", "relayed ack")
	step(probeColumn, probe, engine.Doubtful, "no ack", probers)
	step(suspicionColumn, q.suspected, engine.Caution, "suspect", engine.Sprint("says %", q.suspected.Node))
	step(timeoutColumn, q.declared, engine.Undone, "dead", engine.Sprint("says %", q.declared.Node))
	step(refutationColumn, q.refuted, engine.Committed, "refuted", engine.Sprint("incarnation %", q.refuted.N))
	q.drawResult(s, c)
}

// failedProbe returns the ping that led to the accusation, and says who tried to reach the member.
func (q *inquiry) failedProbe(s *engine.Scene) (probe engine.Moment, probers string) {
	end := q.accused()
	if !end.Happened() {
		return probe, ""
	}
	// A later ping is one that it relayed for another member.
	latest := end.At - engine.Time(s.Params.(Params).ProbeInterval)
	probe = s.Past.Sent(ping{}).Before(end).Last(func(m engine.Moment) bool {
		return m.Node == end.Node && m.Peer == q.member && m.At <= latest
	})
	probe = cmp.Or(probe, end)
	helpers := 0
	for _, m := range s.Past.Sent(indirectPing{}).From(probe).Before(end) {
		if m.Node == end.Node {
			helpers++
		}
	}
	if helpers == 0 {
		return probe, engine.Sprint("to %", end.Node)
	}
	return probe, engine.Sprint("%, %", end.Node, say.Count(helpers, "helper", "helpers"))
}

// truth returns the member's real state at a moment.
func (q *inquiry) truth(s *engine.Scene, at engine.Moment, prober engine.NodeID) engine.Chip {
	actions := s.Past.Actions().Before(at)
	chip := engine.Chip{Text: "running", Mark: engine.Committed, Note: engine.Sprint("at %", engine.Duration(at.At))}
	switch outage := cause.Outage(actions, q.member); {
	case outage.Name == "pause":
		chip.Text, chip.Mark = "paused", engine.Outlined
	case outage.Happened():
		chip.Text, chip.Mark = "down", engine.Undone
	case cause.Cut(actions, prober, q.member).Happened():
		chip.Text, chip.Mark = engine.Sprint("cut from %", prober), engine.Outlined
	}
	return chip
}

// drawResult says whether the others were right.
func (q *inquiry) drawResult(s *engine.Scene, c *engine.Card) {
	outage := cause.Outage(s.Past.Actions().Before(q.declared), q.member)
	mark, text, note := engine.Unmarked, "", ""
	switch {
	case q.member == 0:
		text = "No member has been suspected"
	case q.relayed.Happened():
		text = engine.Sprint("% reached % through a helper", q.relayed.Node, q.member)
	case q.declared.Happened() && outage.Happened() && outage.Name != "pause":
		text, note = engine.Sprint("% was down", q.member), "rightly declared dead"
	case q.declared.Happened() && q.suspected.Happened():
		mark, note = engine.Caution, "false positive"
		text = engine.Sprint("No refutation arrived within %", cause.Between(q.suspected, q.declared))
	case q.declared.Happened():
		mark, text, note = engine.Caution, "One failed probe was enough", "false positive"
	case q.refuted.Happened():
		text = engine.Sprint("% refuted the suspicion after %", q.member, cause.Between(q.suspected, q.refuted))
	default:
		mark, text = engine.Doubtful, engine.Sprint("% must refute before the timeout", q.member)
	}
	c.Footer(mark, "", text, note)
}

// opinionOf says what one member has to do with the inquiry.
func (q *inquiry) opinionOf(m *Member) string {
	switch e := m.find(q.member); {
	case e == nil:
		return ""
	case m.ID == q.member:
		return engine.Sprint("incarnation %", e.Incarnation)
	case m.ID == q.declared.Node && e.State == Alive:
		return engine.Sprint("called % dead", q.member)
	default:
		return engine.Sprint("sees % %", q.member, e.State.String())
	}
}
