package replog

import "quorumlab/protocols/engine"

// The topics of decisions that a person made against the protocol.
const (
	topicBreach   = "log-breach"
	topicDeferral = "log-deferral"
)

// BrokeRule records that a person has made a server break a safety rule. did completes "n2": "voted twice in term 1".
func BrokeRule(out *engine.Out, did string) { out.Remember(topicBreach, did, 0) }

// Deferred records that a person has put off a commit.
func Deferred(out *engine.Out) { out.Remember(topicDeferral, "", 0) }

// explainBreach explains a run in which a server has broken a safety rule. The other explanations assume that leaders were elected and
// that commits had a majority, so none of them applies.
func (s *situation) explainBreach() {
	breaches := s.Past.Remembered(topicBreach)
	last := breaches[len(breaches)-1]
	for _, m := range breaches[max(0, len(breaches)-2):] {
		s.Because(m, logOf(m.Node), "% %", m.Node, m.Text)
	}
	violation := s.Violations.Last(nil)
	verdict := engine.Broken
	switch {
	case violation.Happened():
		s.Explain("%.", violation.Text)
		s.Because(violation, "", "The run violates %", violation.Name)
	case len(s.Lost) > 0:
		s.Explain("An acknowledged write is missing from the most up-to-date log.")
		s.Because(s.Onset(), "", "A server that lacks the write can be elected")
	default:
		verdict = engine.Degraded
		s.Explain("That breaks a safety rule, although no invariant has been violated so far.")
		s.becauseNow("", "No acknowledged write has been lost")
	}
	s.Conclude(verdict, "Rule broken", "% %", last.Node, last.Text)
}
