// Package serving has the cards and incidents that request-driven engines share: pools of clients, and servers with workers and a queue.
package serving

import "quorumlab/protocols/engine"

// Clients adds the card of a client pool, in the first tier, with its waiting and failed requests.
func Clients(s *engine.Scene, id engine.NodeID) *engine.Card {
	c := s.Card(id, "Clients", engine.UsersIcon, 0)
	totals := s.History.Totals(id)
	c.Fact("waiting", "%", totals.Open)
	Failures(c, "failed", totals.Failed)
	return c
}

// Failures adds a count that is red unless it is zero.
func Failures(c *engine.Card, name string, count int) {
	if cell := c.Fact(name, "%", count); count > 0 {
		cell.Mark = engine.Undone
	}
}

const (
	outcomeBars       = 20
	requestsPerBucket = 10
	outcomeWindow     = outcomeBars * requestsPerBucket
	outcomeLookback   = 20 * outcomeWindow // how many operations of all clients are searched for one client's
)

// An outcome is the state of a client operation.
type outcome uint8

const (
	pending outcome = iota
	success
	failure
)

// recentOutcomes returns the outcomes of up to two windows of a client's operations, newest first.
func recentOutcomes(s *engine.Scene, client engine.NodeID, inFlight map[engine.OpID]bool) (recent []outcome) {
	down := s.Member(client).Down
	for op := range s.Recent(outcomeLookback) {
		switch {
		case len(recent) == 2*outcomeWindow:
			return recent
		case op.Client != client:
		case inFlight[op.ID] && !down:
			recent = append(recent, pending)
		case op.Acknowledged():
			recent = append(recent, success)
		default:
			recent = append(recent, failure)
		}
	}
	return recent
}

// unsettled returns how many of the newest outcomes to leave out because they are a biased sample. While admitted requests wait in a queue,
// only the rejected ones have completed, and counting those would show a success rate of 0%. The sample is biased if over a tenth of it
// is pending and at least a bar's worth is not, so a few stragglers don't hold the window back. Half a window always remains.
func unsettled(recent []outcome) (skip int) {
	waiting, most := 0, 0
	for i, o := range recent[:max(0, min(outcomeWindow, len(recent)-outcomeWindow/2))] {
		if o == pending {
			waiting++
		}
		if excess := 10*waiting - (i + 1); excess > most && o == pending && i+1-waiting >= requestsPerBucket {
			skip, most = i+1, excess
		}
	}
	return skip
}

// Outcomes adds a histogram of the results of a client's latest operations. inFlight holds its operations that have not completed,
// because the history does not distinguish them from those with an unknown outcome, which count as failed. retrying of them have
// failed an attempt. They have no bar yet, but they lower the success rate, which would otherwise hide an outage until the retries run out.
func Outcomes(s *engine.Scene, c *engine.Card, client engine.NodeID, inFlight map[engine.OpID]bool, retrying int) {
	recent := recentOutcomes(s, client, inFlight)
	skip := unsettled(recent)
	count, size := s.History.Totals(client).Sent-skip, 1
	if count > outcomeBars {
		size = requestsPerBucket
	}
	first := max(0, (count-1)/size-outcomeBars+1)
	buckets := make([]engine.Bucket, outcomeBars)
	succeeded, completed := 0, 0
	for age, o := range recent[skip:min(len(recent), skip+count-first*size)] {
		switch b := &buckets[(count-1-age)/size-first]; o {
		case success:
			b.Succeeded++
			succeeded++
			completed++
		case failure:
			b.Failed++
			completed++
		}
	}
	bars := c.Bars("average success", buckets)
	bars.Label, bars.Text = "earlier", "–"
	if !s.Member(client).Down {
		completed += retrying
	}
	if completed > 0 {
		bars.Text = Percent(succeeded, completed)
	}
}

// OutcomeLegend explains the bars of a histogram.
func OutcomeLegend(s *engine.Scene, failed string) {
	s.Legend(engine.BusySample, "succeeded")
	s.Legend(engine.FailedSample, failed)
}

// Percent formats part of whole, rounded down: "58%". It is "0%" if whole is 0.
func Percent(part, whole int) string { return engine.Sprint("%%", part*100/max(1, whole), "%") }

// Usage adds a meter of a limited resource, which is amber while it is exhausted.
func Usage(c *engine.Card, name string, used, capacity int) *engine.Widget {
	meter := c.Meter(name, used, capacity)
	if meter.Slots = true; used >= capacity && capacity > 0 {
		meter.Mark = engine.Doubtful
	}
	return meter
}

// A Load is what a server is working on.
type Load struct {
	Busy, Workers int
	Queued, Limit int // requests that wait for a worker, and how many may
}

// Overloaded reports whether the queue is full, or longer than bursts explain.
func (l Load) Overloaded() bool { return l.Queued > 0 && l.Queued >= min(l.Limit, 3*l.Workers) }

// Show gives a server's card its pips, and a status that is empty while the server keeps up.
func (l Load) Show(c *engine.Card) *engine.Card {
	c.Busy, c.Queued = l.Busy, l.Queued
	switch {
	case l.Queued > 0 && l.Queued >= l.Limit:
		return c.Activity(engine.Octagon, "queue full")
	case l.Overloaded():
		return c.Activity(engine.Diamond, "% queued", l.Queued)
	}
	return c.Status("", "")
}

// Healthy completes a server's status: a paused one is not responding, and one with nothing to report is healthy. One that is down has
// none, and neither has a slow one that keeps up: the stage marks both.
func Healthy(c *engine.Card, m engine.Member) {
	switch {
	case m.Down:
		c.Status("", "")
	case m.Paused:
		c.Status(engine.Diamond, "not responding")
	case c.StatusText == "" && !m.Slow:
		c.Status(engine.Circle, "healthy")
	}
}

// Failing sets the status of a server that returns errors for a share of its requests. A share of 0 leaves the status unchanged.
func Failing(c *engine.Card, share engine.PerMillion) {
	if share > 0 {
		c.Activity(engine.Octagon, "% errors", share.String())
	}
}

// Pool puts the cards in a group, unless there is exactly one. It returns the end for all of them.
func Pool(s *engine.Scene, name string, cards []*engine.Card) engine.End {
	if len(cards) == 1 {
		return cards[0].End
	}
	g := s.Group(name)
	for _, c := range cards {
		c.In(g)
	}
	return g.End()
}

// Unresponsive reports whether a node is down or paused.
func Unresponsive(s *engine.Scene, id engine.NodeID) bool {
	m := s.Member(id)
	return m.Down || m.Paused
}
