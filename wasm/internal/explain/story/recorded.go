package story

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// recorded tells a recording in its own words, which have the user's names and payloads and must not be reworded.
func (t *Teller) recorded(r *engine.Recorded) Story {
	s := Story{Ticks: t.ticks(nil)}
	for _, m := range r.Chapters {
		c := Chapter{Event: sim.EventID(m.Event), At: m.At, Title: m.Text, Icon: m.Name}
		if c.Event > t.Last {
			break
		}
		if c.Caption = t.narration(c.Event, ""); m.Event == r.Result.Event {
			c.Caption, c.Verdict = r.Result.Text, r.Verdict
		}
		s.Chapters = append(s.Chapters, c)
	}
	if !t.Complete {
		return s
	}
	a := AnswerOf(t.seek(t.Last), nil)
	s.Outcome = &Outcome{Kind: [...]string{"ok", "failed", "violated"}[a.Verdict], Verdict: a.Verdict, Label: a.Label, Title: a.Title,
		Text: a.Detail, Counters: a.Counters, Why: sim.EventID(r.Result.Event)}
	for _, why := range a.Why {
		s.Outcome.Steps = append(s.Outcome.Steps, Step{Event: sim.EventID(why.Moment.Event), At: why.Moment.At, Text: why.Text, Pins: why.Pins})
	}
	return s
}
