package serving

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/cause"
)

// Window is how far back a [Traffic] looks for recent requests.
const Window = 2 * engine.Second

// latencySamples is how many of the latest requests a percentile covers.
const latencySamples = 1000

// spellMin is how many failed or late requests it takes to speak of trouble. A busy, healthy service has fewer by chance.
const spellMin = 3

// A Spell is a series of failed requests, each sent less than a [Window] after the one before. It also lasts while
// requests hang instead of failing.
type Spell struct {
	First, Last engine.Moment // the earliest and the latest failure; Value is the result
	Sent        engine.Moment // the earliest call of a request that failed
	Count       int
}

func (p *Spell) add(failure engine.Moment) {
	p.Count++
	if p.Count == 1 || failure.Event < p.First.Event {
		p.First = failure
	}
	if failure.Event > p.Last.Event {
		p.Last = failure
	}
}

// Traffic is how a stream of requests has fared. Unlike [engine.Service], it tolerates the odd failure that a busy, healthy service has.
// It leaves out the requests that are open only because their client has stopped.
type Traffic struct {
	Sent, Served, Failed int
	Issued               int             // Sent, and the left-out requests that a client had begun: they have caused work too
	Open, Overdue        int             // Open includes Overdue
	Late                 int             // served, but only when they were overdue
	Clients              []engine.NodeID // that have sent a request
	Stopped              bool            // there are Clients, and none of them is running

	// These cover the last Window in which there were requests, and are 0 if Stopped. An overdue request counts as failed.
	RecentSent, RecentServed, RecentFailed int

	// These cover the requests that ended after the moment that was given to [Measure].
	FailedSince               int
	FirstFailure, LastFailure engine.Moment // Value is the result
	Slowest                   engine.Duration

	Latest, Worst Spell // the last spell, and the one with the most failures
	Spells        int   // how many have had at least spellMin failures
	LastSpell     Spell // of those
	LastSuccess   engine.Moment
	P99           engine.Duration // includes failed requests, and open ones at their age

	lastServed, slowestServed, oldestOverdue request
	match                                    func(engine.Op) bool
}

// A request is the beginning and the end of an operation. An open one ends at the present.
type request struct{ called, ended engine.Moment }

func (r *request) took() engine.Duration { return cause.Between(r.called, r.ended) }

// Measure sums up the operations that match. With the zero Moment for since, all figures but the recent ones cover the whole run.
func Measure(s *engine.Snapshot, since engine.Moment, overdue engine.Duration, match func(engine.Op) bool) (t Traffic) {
	t.match = match
	var latencies []int
	var failures, spell Spell
	var end, spellBegan engine.Time // the end of the newest request, and the spell's earliest call so far
	for op := range s.Recent(s.History.Count()) {
		if !match(op) {
			continue
		}
		if !slices.Contains(t.Clients, op.Client) {
			t.Clients = append(t.Clients, op.Client)
		}
		if cause.Abandoned(s, op) {
			if !cause.Unsent(s, op) {
				t.Issued++
			}
			continue
		}
		t.Issued++
		r := request{s.Past.Called(op.ID), s.Past.Returned(op.ID)}
		if !op.Acknowledged() && !op.Failed() {
			r.ended = s.Past.Present()
			r.ended.At = s.Now
		}
		if t.Sent == 0 {
			end = r.ended.At
		}
		t.count(op, &r, end, overdue)
		if len(latencies) < latencySamples {
			latencies = append(latencies, int(r.took()/100))
		}
		if r.ended.Event > since.Event {
			t.Slowest = max(t.Slowest, r.took())
		}
		if !op.Failed() {
			hungUntilSpell := r.took() >= overdue && engine.Duration(spellBegan-r.called.At) < overdue+Window
			if hungUntilSpell {
				spellBegan = r.called.At
			}
			continue
		}
		r.ended.Value = op.Out
		if r.ended.Event > since.Event {
			failures.add(r.ended)
		}
		if engine.Duration(spellBegan-r.called.At) >= Window {
			spell = Spell{}
		}
		spellBegan, spell.Sent = r.called.At, r.called
		spell.add(r.ended)
		if spell.Count == t.Failed {
			t.Latest = spell
		}
		if spell.Count == spellMin {
			t.Spells++
		}
		if spell.Count >= spellMin && t.Spells == 1 {
			t.LastSpell = spell
		}
		if spell.Count > t.Worst.Count {
			t.Worst = spell
		}
	}
	t.FailedSince, t.FirstFailure, t.LastFailure = failures.Count, failures.First, failures.Last
	t.Stopped = len(t.Clients) > 0 && !slices.ContainsFunc(t.Clients, func(id engine.NodeID) bool { return cause.Runs(s, id) })
	if t.Stopped {
		t.RecentSent, t.RecentServed, t.RecentFailed = 0, 0, 0
	}
	if order.Numbers(latencies); len(latencies) > 0 {
		t.P99 = engine.Duration(latencies[(len(latencies)*99+99)/100-1]) * 100
	}
	return t
}

// count adds a request that is older than those so far. The recent figures cover the Window before end.
func (t *Traffic) count(op engine.Op, r *request, end engine.Time, overdue engine.Duration) {
	recent := 0
	if engine.Duration(end-r.ended.At) < Window {
		recent = 1
	}
	t.Sent++
	if engine.Duration(end-r.called.At) < Window {
		t.RecentSent++
	}
	switch {
	case op.Failed():
		t.Failed++
		t.RecentFailed += recent
	case op.Acknowledged():
		t.Served++
		t.RecentServed += recent
		if r.ended.Event > t.LastSuccess.Event {
			t.LastSuccess, t.lastServed = r.ended, *r
		}
		if r.took() >= overdue {
			t.Late++
		}
		if r.took() > t.slowestServed.took() {
			t.slowestServed = *r
		}
	default:
		t.Open++
		if r.took() >= overdue {
			t.Overdue++
			t.RecentFailed++
			t.oldestOverdue = *r
		}
	}
}

// Of matches the operations whose command has type T.
func Of[T any](op engine.Op) bool {
	_, is := op.In.(T)
	return is
}

// Failing reports whether more than 2% of the recent requests have failed. A single failure among ten or more is put down to chance.
func (t *Traffic) Failing() bool {
	all := t.RecentServed + t.RecentFailed
	return 50*t.RecentFailed > all && (t.RecentFailed > 1 || all < 10)
}

// FailureRate returns the share of recent requests that failed, rounded up: "42%".
func (t *Traffic) FailureRate() string {
	return Percent(100-100*t.RecentServed/max(1, t.RecentServed+t.RecentFailed), 100)
}

// CountSuccess adds a counter for the share of recent requests that succeeded.
func (t *Traffic) CountSuccess(a *engine.Answer, name string) {
	rate := "–"
	if all := t.RecentServed + t.RecentFailed; all > 0 {
		rate = Percent(t.RecentServed, all)
	}
	a.Count(name, "%", rate).Noting("last 2 s").When(t.Failing(), engine.Degraded)
}

// CountP99 adds a counter for the tail latency, which covers failed and open requests too.
func (t *Traffic) CountP99(a *engine.Answer) {
	p99 := a.Count("p99 latency", "%", t.P99).Noting("with any failures")
	if t.Sent > latencySamples {
		p99.Noting("of the last %", latencySamples)
	}
}
