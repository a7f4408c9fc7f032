package rpc

import (
	"cmp"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A trace records a call for display: when each attempt was sent and how it ended.
type trace struct {
	Call         int
	Ask          Method
	Began, Ended engine.Time // Ended is 0 while in flight
	Status       Status
	Attempts     []span
}

// A span is one attempt. It ends when the caller learns the outcome.
type span struct {
	Sent, Ended engine.Time // Ended is 0 while in flight
	Status      Status
}

// Limits on the calls traced at once, and on the attempts per trace.
const (
	tracesMax   = 4
	attemptsMax = 6
)

// startTrace starts tracing a call, evicting the oldest completed trace if necessary. If all are in flight, the call is not traced.
func (c *caller) startTrace(x *call, now engine.Time) {
	t := trace{Call: x.No, Ask: x.Ask.Method, Began: now}
	if len(c.traces) < tracesMax {
		c.traces = append(c.traces, t)
		return
	}
	for at := range c.traces {
		if c.traces[at].Ended == 0 {
			continue
		}
		t.Attempts = c.traces[at].Attempts[:0] // reuse the slice
		copy(c.traces[at:], c.traces[at+1:])
		c.traces[tracesMax-1] = t
		return
	}
}

func (c *caller) trace(x *call) *trace {
	for i := range c.traces {
		if c.traces[i].Call == x.No {
			return &c.traces[i]
		}
	}
	return nil
}

// startSpan adds an attempt to a call's trace.
func (c *caller) startSpan(x *call, now engine.Time) {
	if s := c.trace(x); s != nil && x.Attempts <= attemptsMax {
		s.Attempts = append(s.Attempts, span{Sent: now})
	}
}

// endSpan records the outcome of an attempt.
func (c *caller) endSpan(x *call, attempt int, as Status, now engine.Time) {
	if s := c.trace(x); s != nil && attempt <= len(s.Attempts) {
		s.Attempts[attempt-1].Ended, s.Attempts[attempt-1].Status = now, as
	}
}

// endTrace records the outcome of a call.
func (c *caller) endTrace(x *call, as Status, now engine.Time) {
	if s := c.trace(x); s != nil {
		s.Ended, s.Status = now, as
	}
}

// viewTraces draws the calls and their attempts as a waterfall, in milliseconds since the first call began.
func (c *caller) viewTraces(v *engine.View) {
	if len(c.traces) == 0 {
		return
	}
	first, last := c.traces[0].Began, engine.Time(0)
	for i := range c.traces {
		last = max(last, c.traces[i].Began, c.traces[i].Ended)
		for _, a := range c.traces[i].Attempts {
			last = max(last, a.Sent, a.Ended)
		}
	}
	bar := func(name string, from, to engine.Time, as Status, transport string) *engine.Cell {
		row := v.Row(panelCalls)
		text, mark := "pending", engine.Doubtful
		if to > 0 {
			text, mark = as.forTransport(transport).String(), engine.Undone
			if as == statusOK {
				mark = engine.Committed
			}
		} else {
			to = last
		}
		at := func(t engine.Time) int { return int((t-first)/engine.Time(engine.Millisecond)) + 1 }
		row.Name, row.Cells, row.Bar = name, []engine.Cell{{Text: text, At: at(from), Mark: mark}}, max(at(to), at(from)+1)
		return &row.Cells[0]
	}
	for i := range c.traces {
		s := &c.traces[i]
		bar(c.ID.String()+": "+string(s.Ask)+" "+strconv.Itoa(lives.Count(s.Call)), s.Began, s.Ended, s.Status, c.Params.Transport)
		for n, a := range s.Attempts {
			cell := bar(" attempt "+strconv.Itoa(n+1), a.Sent, cmp.Or(a.Ended, s.Ended), a.Status, c.Params.Transport)
			if a.Ended == 0 && s.Ended != 0 {
				cell.Text, cell.Mark = "dropped", engine.Unmarked
			}
		}
	}
}
