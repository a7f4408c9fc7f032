package composed

import (
	"slices"
	"strconv"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

const (
	verdictSlice = 4000 // events for one request, so that an edit is not kept waiting
	trialsKept   = 2    // the design's, and one with a broken box
)

// verdicts has the unfinished runs, the most recently used last. A run that is no longer asked about is soon dropped.
type verdicts struct{ trials []trial }

type trial struct {
	text string
	*inspect.Trial
}

// answer answers `verdict`, whose body is a system's text. Until the run has ended, the response is {"more":true}.
// web/src/design/verdict/verdict.ts has the type of the last response.
func (all *verdicts) answer(_ []string, text string) ([]byte, error) {
	t, err := all.take(text)
	if err != nil {
		return nil, err
	}
	v, err := t.Step(verdictSlice)
	if err != nil {
		return nil, err
	}
	if v == nil {
		all.trials = append(slices.Delete(all.trials, 0, max(0, len(all.trials)+1-trialsKept)), trial{text, t})
		return more().Members(), nil
	}
	return append(totalsOf(v.Results), pairs(
		"expectations", listOf(v.Expectations, func(e inspect.Expectation) any {
			return pairs("line", int64(e.Line), "text", e.Text, "met", e.Met, "got", e.Got, "unmeasured", e.Unmeasured)
		}),
		"stopped", v.Stopped, "lapses", listOf(v.Lapses, asString), "charged", int64(v.Charged), "refunded", int64(v.Refunded), "backlog", v.Backlog,
		"routes", listOf(v.Routes, func(r inspect.Route) any {
			return pairs("name", r.Name, "sent", int64(r.Sent), "confirmed", int64(r.Confirmed))
		}),
		"chart", pairs("width", int64(v.Chart.Width), "auditAt", int64(v.Chart.AuditAt), "end", int64(v.Chart.End), "bars", listOf(v.Chart.Bars, func(b inspect.Bar) any {
			return pairs("ok", int64(b.OK), "slow", int64(b.Slow), "failed", int64(b.Failed), "harmed", int64(b.Harmed), "first", b.First)
		})),
	)...).Members(), nil
}

// take removes a text's run from those that are kept, or else starts one.
func (all *verdicts) take(text string) (*inspect.Trial, error) {
	if i := slices.IndexFunc(all.trials, func(t trial) bool { return t.text == text }); i >= 0 {
		t := all.trials[i]
		all.trials = slices.Delete(all.trials, i, i+1)
		return t.Trial, nil
	}
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		return nil, err
	}
	return inspect.NewTrial(script)
}

// breaks answers `breaks` with the faults that can be applied to the system in the body, and `breaks I` with the text of one.
func breaks(args []string, text string) ([]byte, error) {
	all, err := exercise.Breaks(text)
	if err != nil {
		return nil, err
	}
	if len(args) == 0 {
		return pairs("breaks", listOf(all, func(b exercise.Break) any { return pairs("box", b.Box, "title", b.Title) })).Members(), nil
	}
	i, err := strconv.Atoi(args[0])
	if err != nil || i < 0 || i >= len(all) {
		return nil, say.Errorf("breaks: expected a number below %d", len(all))
	}
	broken, err := all[i].Text()
	return pairs("text", broken).Members(), err
}
