package atlas

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/crowd"
)

// visitors is a population of independent clients whose requests are spread across the instances.
type visitors struct {
	engine.Config[Params]
	crowd.Calls
	steps []stepCalls // steps in which requests completed
}

// A stepCalls counts the requests that completed in one step.
type stepCalls struct {
	Step        int64
	All, Failed int
}

func (v *visitors) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		v.Start(e, out)
	case Get:
		among := v.Of('i')
		if e.To != 0 {
			if !slices.Contains(among, e.To) {
				out.Return(in.Op, Failed{notFound})
				return
			}
			among = []engine.NodeID{e.To}
		}
		call, to := v.Ask(in.Op, among)
		out.Send(to, Request{call, e.Path})
		out.SetTimer(patience{call}, v.Params.Patience)
	case Response:
		out.CancelTimer(patience{e.Call})
		if e.Status == ok {
			v.end(e.Call, Page{}, false, in.Now, out)
		} else {
			v.end(e.Call, Failed{e.Status}, true, in.Now, out)
		}
	case patience:
		v.end(e.Call, Failed{}, true, in.Now, out)
	}
}

// stepsMax bounds the history to one day at the default step size.
const stepsMax = 1440

func (v *visitors) end(call int, how any, failed bool, now engine.Time, out *engine.Out) {
	if !v.End(call, how, out) {
		return
	}
	step := int64(now / engine.Time(v.Params.Step))
	if n := len(v.steps); n == 0 || v.steps[n-1].Step != step {
		v.steps = append(v.steps, stepCalls{Step: step})
		v.steps = v.steps[max(0, len(v.steps)-stepsMax):]
	}
	last := &v.steps[len(v.steps)-1]
	last.All++
	if failed {
		last.Failed++
	}
}

// outage reports whether the error rate reached 1% in any step in [from, to].
func (v *visitors) outage(from, to int64) bool {
	return slices.ContainsFunc(v.steps, func(e stepCalls) bool { return e.Step >= from && e.Step <= to && 100*e.Failed >= e.All })
}
