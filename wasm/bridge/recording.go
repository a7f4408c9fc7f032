package bridge

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// declareRecording returns what is known of a recording before it plays.
func declareRecording(p *engine.Protocol) *schema.Recording {
	r := p.Recorded
	if r == nil {
		return nil
	}
	at, cited := scenario.RecordedEvidence(p)
	out := &schema.Recording{Seed: strconv.FormatUint(r.Seed, 10), End: r.End, Verdict: schema.Verdict(r.Verdict.String()),
		Title: r.Result.Name, Text: r.Result.Text, Detail: r.Detail, Cited: cited}
	if at.Happened() {
		out.Event, out.T = &at.Event, &at.At
	}
	return out
}

// recordedChecks returns a recording's checks as invariants after event k. One that fails later gets no check mark.
func recordedChecks(r *engine.Recorded, k sim.EventID) (list []schema.Invariant) {
	for i := 0; r != nil && i < len(r.Checks); i++ {
		c := &r.Checks[i]
		later := c.Event > int64(k)
		violated := c.Verdict == engine.Broken && !later
		out := schema.Invariant{Name: c.Name, Title: c.Title, OK: !violated, Unjudged: later || c.Verdict == engine.Degraded, Says: c.Says}
		if later {
			out.Says = "fails later in this run"
		}
		if violated {
			out.Event = new(sim.EventID(c.Event))
		}
		if violated && len(c.Ops) > 0 {
			out.Ops = c.Ops
		}
		list = append(list, out)
	}
	return list
}

// violationAt returns the violation that event k shows, or nil. A recording can go on after its failure, so it need not have ended.
func violationAt(w *sim.World, k sim.EventID) *sim.Ending {
	if r := w.Protocol().Recorded; r != nil && r.Verdict == engine.Broken && r.Result.Event == int64(k) {
		return &sim.Ending{Name: r.Result.Name, Text: r.Result.Text, Stack: r.Detail}
	}
	if end := w.Ending(); end != nil && end.Reason == sim.Violation && end.Event == k {
		return end
	}
	return nil
}
