package composed

import (
	"slices"
	"strconv"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/schema"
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

func (all *verdicts) Verdict(r *schema.Request) (*schema.VerdictResponse, error) {
	t, err := all.take(r.Body)
	if err != nil {
		return nil, err
	}
	v, err := t.Step(verdictSlice)
	if err != nil {
		return nil, err
	}
	if v == nil {
		all.trials = append(slices.Delete(all.trials, 0, max(0, len(all.trials)+1-trialsKept)), trial{r.Body, t})
		return &schema.VerdictResponse{Unfinished: more()}, nil
	}
	return &schema.VerdictResponse{Verdict: verdictOf(v)}, nil
}

func verdictOf(v *inspect.Verdict) *schema.DesignVerdict {
	expectations := schema.Map(v.Expectations, func(e inspect.Expectation) schema.DesignExpectation { return schema.DesignExpectation(e) })
	routes := schema.Map(v.Routes, func(r inspect.Route) schema.RouteTotals { return schema.RouteTotals(r) })
	bars := schema.Map(v.Chart.Bars, func(b inspect.Bar) schema.RequestBar { return schema.RequestBar(b) })
	breaches := schema.Map(v.Breaches, func(b inspect.Breach) schema.DesignBreach { return schema.DesignBreach(b) })
	return &schema.DesignVerdict{SystemTotals: totalsOf(v.Results), Expectations: expectations, Stopped: v.Stopped,
		Lapses: v.Lapses, Charged: v.Charged, Refunded: v.Refunded, Backlog: v.Backlog, Routes: routes, Undecided: v.Undecided, Unaudited: v.Unaudited,
		Breaches: breaches, Chart: schema.RequestChart{Width: v.Chart.Width, AuditAt: v.Chart.AuditAt, End: v.Chart.End, Bars: bars}}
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

func (*designer) Breaks(r *schema.Request) (*schema.BreaksResponse, error) {
	all, err := exercise.Breaks(r.Body)
	if err != nil {
		return nil, err
	}
	if len(r.Args) == 0 {
		breaks := schema.Map(all, func(b exercise.Break) schema.DesignBreak {
			return schema.DesignBreak{Box: b.Box, Title: b.Title, Moments: len(b.Moments)}
		})
		return &schema.BreaksResponse{All: &schema.DesignBreaks{Breaks: breaks}}, nil
	}
	i, err := indexIn(r.Args, 0, len(all))
	if err != nil {
		return nil, err
	}
	moment, err := indexIn(r.Args, 1, len(all[i].Moments))
	if err != nil {
		return nil, err
	}
	broken, err := all[i].Text(all[i].Moments[moment])
	return &schema.BreaksResponse{One: &schema.TextResponse{Text: schema.Source(broken)}}, err
}

// indexIn reads an argument of breaks.
func indexIn(args []string, at, limit int) (int, error) {
	if len(args) != 2 {
		return 0, say.Errorf("breaks: expected the numbers of a fault and of a moment")
	}
	i, err := strconv.Atoi(args[at])
	if err != nil || i < 0 || i >= limit {
		return 0, say.Errorf("breaks: expected a number below %d", limit)
	}
	return i, nil
}
