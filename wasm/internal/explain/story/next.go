package story

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/sandbox"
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
	if t.final.Ending == nil {
		o.Recover = t.recovery()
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

// recovery returns the repair that ends every fault that lasts, or nil if none does. An incident comes first if it does as much, and is
// the only choice for a fault that only the protocol knows, such as a host that a command has made fail.
func (t *Teller) recovery() *Recovery {
	w, run := t.seek(t.Last), t.inquiry().run
	undo, snapshot := run.Undo(w), w.Snapshot(nil)
	for _, i := range Repairs(w) {
		in := &w.Protocol().Sandbox.Incidents[i]
		lines := in.Lines(snapshot)
		if !slices.ContainsFunc(undo.Lines, func(line string) bool { return !slices.Contains(lines, line) }) {
			r := &Recovery{Incident: i, Title: in.Title, Icon: in.Icon}
			clientDown := slices.ContainsFunc(snapshot.Members, func(m engine.Member) bool { return m.Down && m.Role == "client" })
			if clientDown && in.Icon == "restart" && undo.Icon == "restart" { // its title would speak of servers
				r.Title = t.names.Replace(undo.Title)
			}
			return r
		}
	}
	if len(undo.Lines) == 0 {
		return nil
	}
	return &Recovery{Incident: -1, Title: t.names.Replace(undo.Title), Icon: undo.Icon, Lines: undo.Lines}
}

// A Recovery would end a run's faults.
type Recovery struct {
	Incident    int // its index in the sandbox, or -1
	Title, Icon string
	Lines       []string // the actions, if it is no incident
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
	t.verdicts[k] = Examine(w).Verdict()
	return t.verdicts[k]
}
