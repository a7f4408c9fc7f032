package hystrix

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

const panelWindow = "window"

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "closed", Shape: engine.Circle, Means: "the circuit is closed and lets all calls through", AtOnce: true},
		{Name: "open", Shape: engine.Octagon, Means: "the circuit is open, so calls go straight to the fallback", AtOnce: true},
		{Name: "half-open", Shape: engine.Diamond, Means: "one trial request is in flight; the circuit closes if it succeeds", AtOnce: true},
		{Name: "partly open", Shape: engine.Circle, Means: "the circuits for some shards are open, and the rest are closed", AtOnce: true},
		{Name: "serving", Shape: engine.Circle, Means: "a shard that is serving calls normally", AtOnce: true},
		{Name: "failing", Shape: engine.Dashed, Means: "a shard that returns errors", AtOnce: true},
		{Name: "calling", Label: "clients", Shape: engine.Pill, Means: "clients that send requests", AtOnce: true},
	}
}

func messageKinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "a call to a caller or a shard"},
		{Name: "Response", Intent: engine.Yes, Means: "the outcome of a call"},
		{Name: "Closed", Intent: engine.No, Means: "the connection was reset or refused, or has timed out"},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelWindow, Label: "rolling window", Kind: engine.TablePanel, Legend: "errors/calls in each bucket, newest first; the first bucket is still filling and does not count yet"}}
}

func spans() []engine.Span {
	is := func(status ...string) func(engine.Node) (bool, engine.Time) {
		return engine.SpanOf(func(c *caller) (bool, engine.Time) { return slices.Contains(status, c.status()), 0 })
	}
	return []engine.Span{
		{Name: "open", Label: "circuit open", Means: "has a circuit that is open or half-open", Holds: is("open", "half-open")},
		{Name: "partly", Label: "partly open", Means: "has open or half-open circuits for some shards", Holds: is("partly open")},
	}
}

// status summarizes the caller's circuits. It is open or half-open only if none of them is closed.
func (c *caller) status() string {
	var are [halfOpen + 1]int
	for i := range c.breakers {
		are[c.breakers[i].state]++
	}
	switch len(c.breakers) {
	case are[closed]:
		return "closed"
	case are[open] + are[halfOpen]:
		if are[open] > 0 {
			return "open"
		}
		return "half-open"
	}
	return "partly open"
}

// View draws the caller with its circuits.
func (c *caller) View(v *engine.View) {
	v.Tier(1)
	v.Status(c.status())
	c.tally(v)
	if v.Brief() {
		return
	}
	for _, e := range []Event{Success, Failure, Timeout, ThreadPoolRejected, ShortCircuited, FallbackSuccess, FallbackFailure, FallbackRejection, FallbackMissing} {
		if n := c.events[e]; n > 0 {
			v.Field(string(e), n)
		}
	}
	for i := range c.breakers {
		row := v.Row(panelWindow)
		if len(c.breakers) > 1 {
			row.Name = c.ID.String() + " " + c.shards[i].String()
		}
		c.breakers[i].view(row, c.Params.ErrorThresholdPercentage)
	}
}

// tally names or counts the open circuits if only some are open. Otherwise it shows thread usage.
func (c *caller) tally(v *engine.View) {
	busy, tripped, last := 0, 0, 0
	for i := range c.pools {
		busy += c.pools[i].busy
		if c.breakers[i].state != closed {
			tripped, last = tripped+1, i
		}
	}
	switch {
	case tripped == 0 || tripped == len(c.breakers):
		v.Tally("% of % threads", busy, len(c.pools)*c.Params.CoreSize)
	case tripped == 1:
		v.Tally("open for %", c.shards[last])
	default:
		v.Tally("% of % open", tripped, len(c.shards))
	}
}

// view draws the buckets, newest first. Empty ones are blank.
func (b *breaker) view(row *engine.Row, threshold int) {
	buckets := b.health.Buckets()
	for i := range buckets {
		counts := buckets[len(buckets)-1-i]
		errors, calls := counts[failed], counts[failed]+counts[succeeded]
		mark := engine.Unmarked
		switch {
		case calls == 0:
			row.Cell("", 0, mark)
			continue
		case errors*100/calls >= threshold:
			mark = engine.Undone
		}
		row.Cell(strconv.Itoa(errors)+"/"+strconv.Itoa(calls), 0, mark)
	}
}

// View draws a shard and its queue.
func (s *shard) View(v *engine.View) {
	v.Tier(2)
	v.Status("serving")
	if s.fails > 0 {
		v.Status("failing")
		v.Fieldf("fails", "% of calls", s.fails.String())
	}
	if n := len(s.station.Queue()); n > 0 {
		v.Tally("% queued", n)
	}
	v.Field("busy workers", s.station.Busy())
	v.Field("queued calls", len(s.station.Queue()))
}
