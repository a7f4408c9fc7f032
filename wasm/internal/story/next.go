package story

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/sandbox"
)

// Repairs returns the indexes of the sandbox's incidents that end a fault and apply in a world.
func Repairs(w *sim.World) (applying []int) {
	incidents := sandbox.Of(w.Protocol()).Incidents
	if w.Ending() != nil || len(incidents) == 0 {
		return nil
	}
	snapshot := w.Snapshot(nil)
	for i := range incidents {
		if in := &incidents[i]; in.Repairs && len(in.Lines(snapshot)) > 0 {
			applying = append(applying, i)
		}
	}
	return applying
}

// suggest adds the sandbox's next steps to an outcome: a repair, and the latest fault under other protocols.
func (t *Teller) suggest(o *Outcome) {
	if !t.Sandbox {
		return
	}
	p := t.head.Protocol()
	if applying := Repairs(t.seek(t.Last)); len(applying) > 0 && t.final.Ending == nil {
		i := applying[max(0, slices.IndexFunc(applying, func(i int) bool { return t.addresses(&p.Sandbox.Incidents[i]) }))]
		o.Recover = &Recovery{Incident: i, Title: p.Sandbox.Incidents[i].Title}
	}
	for _, m := range t.Marks {
		if in := scenario.FindIncident(p, m.Incident); in != nil && !in.Repairs && m.Count > 0 && m.Event <= t.Last {
			o.Compared, o.Compare = "Same fault", in.Compare
			if in.Icon == "crash" {
				o.Compared = "Same crash"
			}
		}
	}
}

// addresses reports whether a repair is for a kind of fault that the answer gives as a reason.
func (t *Teller) addresses(repair *engine.Incident) bool {
	faults := map[string][]string{"heal": {"cut", "isolate", "partition"}, "restart": {"crash"}}[repair.Icon]
	return t.final.Answer != nil && slices.ContainsFunc(t.final.Answer.Why, func(r engine.Reason) bool { return engine.Is(faults...)(r.Moment) })
}

// A Recovery is an incident that would end a run's fault.
type Recovery struct {
	Incident int // its index in the sandbox
	Title    string
}

// question returns the headline that the incident at an event sets, or "".
func (t *Teller) question(c *Chapter) string {
	for _, m := range t.Marks {
		if in := scenario.FindIncident(t.head.Protocol(), m.Incident); in != nil && m.Count > 0 && m.At.At == c.At {
			if in.Question == "" && !in.Repairs {
				return t.head.Protocol().Sandbox.Question
			}
			return in.Question
		}
	}
	return ""
}

// judge gives a sandbox's chapters their questions, and the verdicts at their ends. It reports whether the budget has sufficed.
func (t *Teller) judge(chapters []Chapter) bool {
	for i := 1; i < len(chapters) && t.Sandbox; i++ {
		c := &chapters[i]
		if c.Question, c.Verdict = t.question(c), t.final.Verdict(); i+1 < len(chapters) {
			c.Verdict = t.verdictAt(chapters[i+1].Event - 1)
		}
	}
	return t.budget != exhausted
}

// verdictAt returns the verdict after event k. Like an audit, it is cached.
func (t *Teller) verdictAt(k sim.EventID) engine.Verdict {
	if v, ok := t.verdicts[k]; ok {
		return v
	}
	if t.budget <= 0 {
		t.budget = exhausted
		return engine.Good
	}
	w := t.seek(k)
	t.budget -= seekCost + int(t.head.Count())/64 + len(w.Ops())/8
	t.verdicts[k] = Examine(w, false).Verdict()
	return t.verdicts[k]
}
