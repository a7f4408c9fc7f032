package recording

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/history"
)

// sessionLetter is the letter of the client IDs that package history puts in its reports. That package escapes control characters in
// keys and values, so these IDs can be replaced by host names without touching the user's text.
const sessionLetter = 1

// A checker has a recording's operations in the form that package history takes.
type checker struct {
	*Recording
	model    *engine.Model
	history  []history.Op // In is an index of Ops. Failed reads and rejected writes are left out, since they had no effect.
	sessions []string     // the host of each client ID; a restart begins a new session
}

func newChecker(r *Recording) *checker {
	c, ids := &checker{Recording: r, model: registers(r.Ops)}, map[int]engine.NodeID{}
	for i, op := range r.Ops {
		if op.Result == Reject || op.Result != OK && !op.Write {
			continue
		}
		if ids[op.Process] == 0 {
			c.sessions = append(c.sessions, op.Host)
			ids[op.Process] = engine.ID(sessionLetter, len(c.sessions))
		}
		h := history.Op{Client: ids[op.Process], In: i, Call: int64(op.call), Return: history.Never}
		if op.Result == OK {
			h.Out, h.Return = op.Value, int64(op.ret)
		}
		c.history = append(c.history, h)
	}
	return c
}

// registers models one register per key, each initially without a value.
func registers(ops []Op) *engine.Model {
	return &engine.Model{
		Init:      func() any { return "" },
		Partition: func(in any) string { return ops[in.(int)].Key },
		Step: func(state, in, out any) (bool, any) {
			if op := &ops[in.(int)]; op.Write {
				return true, op.Value
			}
			return out == nil || out == state, state
		},
		Kind: func(in, _ any) engine.OpKind {
			if ops[in.(int)].Write {
				return engine.WriteOp
			}
			return engine.ReadOp
		},
		Accesses: func(in, out any) []engine.Access {
			switch op := &ops[in.(int)]; {
			case op.Write:
				return []engine.Access{{Kind: engine.WriteAccess, Key: op.Key, Value: op.Value}}
			case out != nil:
				return []engine.Access{{Kind: engine.ReadAccess, Key: op.Key, Value: op.Value}}
			}
			return nil
		},
	}
}

func (c *checker) check() Verdict {
	found := history.Judge(c.model, c.history, 0)
	if found.Verdict == history.Linearizable && c.Consistency != history.ReadsConverged {
		return holds()
	}
	v := notChecked("the checker gave up: " + found.Unjudged())
	switch {
	case c.Consistency != history.Linearizability:
		v = c.checkWeaker(&found)
	case found.Verdict == history.Not:
		v = c.explain(&found)
	}
	// No model allows a value from nowhere, but the weaker checkers assume that the store may have started with it.
	if unwritten, read := c.unwrittenRead(); read != nil && (v.Outcome != history.Violated || read.Returned <= v.Step) {
		return unwritten
	}
	return v
}

func (c *checker) checkWeaker(linear *history.Finding) Verdict {
	reports := history.Survey(c.model, c.history, linear)
	reports = reports[slices.IndexFunc(reports, func(r history.Report) bool { return r.Model == c.Consistency }):]
	switch reports[0].Outcome {
	case history.Holds:
		return holds()
	case history.NotChecked:
		return notChecked("the checker has no verdict: " + c.named(strings.TrimPrefix(reports[0].Text, "not checked: ")))
	}
	report := reports[slices.IndexFunc(reports, func(r history.Report) bool { return r.Outcome == history.Violated && !r.Implied })]
	ops, text := c.indexes(report.Witness), c.named(report.Text)
	if text == report.Text { // it names no client
		text += ": " + c.list(ops)
	}
	return c.violation("violation of "+string(c.Consistency)+" consistency", text, ops...)
}

func (c *checker) named(text string) string {
	for i, host := range slices.Backward(c.sessions) { // 12 before 1
		text = strings.ReplaceAll(text, engine.ID(sessionLetter, i+1).String(), host)
	}
	return text
}

// indexes converts indexes of the history to indexes of Ops.
func (c *checker) indexes(places []int) []int {
	ops := make([]int, len(places))
	for i, place := range places {
		ops[i] = c.history[place].In.(int)
	}
	return ops
}

// violation returns a verdict at the step by which all of the operations had a definite result, or had been called.
func (c *checker) violation(title, text string, ops ...int) Verdict {
	order.Numbers(ops)
	v := Verdict{Outcome: history.Violated, Title: title, Text: text, Ops: slices.Compact(ops)}
	for _, i := range v.Ops {
		if v.Step = max(v.Step, c.Ops[i].Called); c.Ops[i].Result != Unknown {
			v.Step = max(v.Step, c.Ops[i].Returned)
		}
	}
	return v
}
