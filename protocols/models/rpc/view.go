package rpc

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// The names of panels.
const (
	panelQueue = "queue"
	panelCalls = "calls"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: "rates", Label: "goodput", Kind: engine.ChartPanel, Legend: "calls per second that succeeded in time", Every: engine.Second / 2,
			Curves: &engine.Curves{{Name: "goodput", Of: "rate"}}},
		{Name: "times", Label: "latency", Kind: engine.ChartPanel, Legend: "response time as seen by clients", Every: engine.Second / 2,
			Curves: &engine.Curves{{Name: "p50", Of: "p50"}, {Name: "p99", Of: "p99"}}},
		{Name: panelQueue, Kind: engine.QueuePanel, Legend: "calls queued at each service, oldest or most important first; crossed-out calls have been abandoned"},
		{Name: panelCalls, Kind: engine.WaterfallPanel, Legend: "recent calls and their attempts, in ms"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "serving", Shape: engine.Circle, Means: "can accept more calls", AtOnce: true},
		{Name: "full", Shape: engine.Octagon, Means: "its queue is full, so it rejects calls", AtOnce: true},
		{Name: "failing", Shape: engine.Octagon, Means: "returns errors for some or all of its calls", AtOnce: true},
		{Name: "waiting", Shape: engine.Diamond, Means: "is waiting for a downstream service", AtOnce: true},
		{Name: "visitors", Label: "clients", Shape: engine.Pill, Means: "clients that send requests", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "one attempt of a call", Bulk: true},
		{Name: "Response", Intent: engine.Yes, Means: "the status of an attempt", Bulk: true},
		{Name: "Cancel", Intent: engine.Tell, Means: "cancels an attempt that the caller no longer needs", Bulk: true},
		{Name: "Message", Intent: engine.Data, Means: "one message of a stream", Bulk: true},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection was reset or refused, or has timed out", Bulk: true},
	}
}

// View draws the clients and their calls in flight.
func (c *clientPool) View(v *engine.View) {
	v.Tier(0)
	v.Status("visitors")
	if n := len(c.calls); n > 0 {
		v.Tally("% waiting", c.started-c.completed)
	}
	if v.Brief() {
		return
	}
	v.Field("calls", c.started)
	v.Field("in flight", c.started-c.completed)
	v.Field("attempts", c.attempts)
	c.viewTraces(v)
}

// queueShown limits how many queued calls are drawn.
const queueShown = 24

// View draws a service and its queue.
func (s *service) View(v *engine.View) {
	v.Tier(s.ID.Index())
	if s.Params.Shape == fan {
		v.Tier(1)
	}
	switch n := len(s.ledger.charges); {
	case s.failed > 0:
		v.Tally("% failed", s.failed)
	case n == 1:
		v.Tally("1 charge")
	case n > 1:
		v.Tally("% charges", n)
	}
	queue, busy := s.station.Queue(), len(s.jobs) > len(s.calls)
	switch {
	case len(queue) > 0 && len(queue) >= s.Params.Queue:
		v.Status("full")
	case s.fails.Share > 0:
		v.Status("failing")
	case len(s.calls) > 0 && !busy:
		v.Status("waiting")
	default:
		v.Status("serving")
	}
	if len(queue) > 0 {
		tenths := int(s.waited / (engine.Second / 10))
		v.Tally("% queued, %.% s", len(queue), tenths/10, tenths%10)
	}
	if v.Brief() {
		return
	}
	v.Field("busy workers", s.station.Busy())
	v.Field("queued calls", len(queue))
	v.Field("queueing delay", s.waited/engine.Millisecond*engine.Millisecond)
	if s.fails.Share > 0 {
		v.Fieldf("fails", "% of calls", s.fails.Share.String())
	}
	if n := len(s.ledger.charges); n > 0 {
		v.Field("charges", n)
	}
	if len(queue) == 0 {
		return
	}
	row := v.Row(panelQueue)
	for i := range min(queueShown, len(queue)) {
		if j := s.job(queue[i].Job); j != nil {
			row.Cell(strconv.Itoa(lives.Count(j.Call)), 0, engine.Unmarked)
		} else {
			row.Cell("–", 0, engine.Undone)
		}
	}
	if more := len(queue) - queueShown; more > 0 {
		row.Cell("and "+strconv.Itoa(more)+" more", 0, engine.Unmarked)
	}
}
