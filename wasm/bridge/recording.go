package bridge

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// needsCode reports whether a request changes a session's run or makes other runs, which a recording does not allow.
func needsCode(verb string) bool {
	switch verb {
	case "act", "branch", "name", "incident", "vary", "fix", "challenge", "judge", "survey":
		return true
	}
	return false
}

// declareRecording writes what is known of a recording before it plays.
func (d *doc) declareRecording(r *engine.Recorded) {
	if r == nil {
		return
	}
	d.key("recording")
	d.open('{')
	d.kstr("seed", strconv.FormatUint(r.Seed, 10))
	d.kint("end", int64(r.End))
	d.kstr("verdict", r.Verdict.String())
	d.kstr("title", r.Result.Name)
	d.kstr("text", r.Result.Text)
	d.kopt("detail", r.Detail)
	if r.Result.Happened() {
		d.kint("event", r.Result.Event)
		d.kint("t", int64(r.Result.At))
	}
	d.close('}')
}

// recordedChecks writes a recording's checks as invariants after event k. One that fails later gets no check mark.
func (d *doc) recordedChecks(r *engine.Recorded, k sim.EventID) {
	for i := 0; r != nil && i < len(r.Checks); i++ {
		c := &r.Checks[i]
		later := c.Event > int64(k)
		violated := c.Verdict == engine.Broken && !later
		d.open('{')
		d.kstr("name", c.Name)
		d.kstr("title", c.Title)
		d.kbool("ok", !violated)
		d.ktrue("unjudged", later || c.Verdict == engine.Degraded)
		if later {
			d.kstr("says", "fails later in this run")
		} else {
			d.kstr("says", c.Says)
		}
		if violated {
			d.kint("event", c.Event)
		}
		if violated && len(c.Ops) > 0 {
			d.kints("ops", c.Ops)
		}
		d.close('}')
	}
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
