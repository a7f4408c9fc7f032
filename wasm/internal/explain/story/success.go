package story

import (
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

// success returns the outcome of a run without harm or violation, in general terms. It claims only what was measured.
func (t *Teller) success() *Outcome {
	f, p, s := t.final, t.head.Protocol(), t.final.Score
	checked, kept := len(p.Invariants)+len(p.Monitors)+len(p.Final) > 0, false
	var absent, sentences []string
	for _, h := range f.Harms {
		if h.Unmeasured == "" && s.Acknowledged > 0 {
			absent, kept = append(absent, h.Kind.Title()), kept || h.Kind == sim.LostWrites
		}
	}
	o := &Outcome{Title: "The run is complete"}
	switch trouble := s.trouble(); {
	case trouble != "" && kept:
		o.Title = "No write was lost, but " + trouble
	case trouble != "":
		o.Title = trouble
	case s.Rejected > 0:
		o.Title = say.Count(s.Rejected, "request was", "requests were") + " rejected by design"
	case kept:
		o.Title = "No acknowledged write was lost"
	case s.Sent > 0 && s.Acknowledged == s.Sent:
		o.Title = "Every operation was acknowledged"
	case s.Sent > 0 && s.Acknowledged == 0:
		o.Title = "No operation has completed"
	case checked:
		o.Title = "No invariant was violated"
	}
	sentences = append(sentences, s.sentence())
	for _, h := range f.unsettled {
		switch n := len(h.Found); {
		case n == 0:
		case h.Kind == sim.StillWaiting:
			sentences = append(sentences, say.Count(n, "acknowledged write is", "acknowledged writes are")+" still waiting to be processed.")
		default:
			sentences = append(sentences, say.Count(n, "write", "writes")+" failed, but took effect anyway.")
		}
	}
	if len(absent) > 0 {
		sentences = append(sentences, "There were no "+phrase.List(absent, "or")+".")
	}
	switch {
	case p.System != nil && s.trouble() != "": // its parts' invariants say nothing about availability
	case f.unchecked > 0:
		sentences = append(sentences, "No invariant was violated, but "+say.Count(f.unchecked, "was", "were")+" not checked.")
	case checked && f.linearizable:
		sentences = append(sentences, "Every invariant held, and the history is linearizable.")
	case checked:
		sentences = append(sentences, "Every invariant held.")
	case f.linearizable:
		sentences = append(sentences, "The history is linearizable.")
	}
	o.Text = strings.Join(sentences, " ")
	return o
}

// trouble returns a clause about failures, stuck operations, or more open ones than a healthy cluster has in flight. It returns "" if
// there are none. A rejection is not a failure.
func (s Score) trouble() string {
	open, failed := s.Sent-s.Acknowledged-s.Failed, s.Failed-s.Rejected
	switch {
	case open > max(2, failed, s.Sent/5):
		return say.Sprintf("%d operations are waiting", open)
	case failed > 0:
		return say.Count(failed, "operation", "operations") + " failed"
	case s.Stuck > 0:
		return say.Count(s.Stuck, "operation", "operations") + " got no response"
	}
	return ""
}

// sentence says what became of the operations.
func (s Score) sentence() string {
	if s.Sent == 0 {
		return "There were no client operations."
	}
	var parts []string
	for _, state := range []struct {
		count     int
		one, more string
	}{
		{s.Acknowledged, "was acknowledged", "were acknowledged"},
		{s.Rejected, "was rejected", "were rejected"},
		{s.Failed - s.Rejected, "failed", "failed"},
		{s.Sent - s.Acknowledged - s.Failed, "has no response yet", "have no response yet"},
	} {
		switch {
		case state.count == 0:
		case s.Sent == 1:
			return "The only operation " + state.one + "."
		case s.Acknowledged+s.Failed == 0:
			return say.Sprintf("None of the %d operations has a response yet.", s.Sent)
		case s.Sent == 2 && state.count == 2:
			return "Both operations " + state.more + "."
		case s.Sent == state.count:
			return say.Sprintf("All %d operations %s.", s.Sent, state.more)
		default:
			parts = append(parts, say.Count(state.count, state.one, state.more))
		}
	}
	return say.Sprintf("Of %d operations, %s.", s.Sent, phrase.List(parts, "and"))
}
