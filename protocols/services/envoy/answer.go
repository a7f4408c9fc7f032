package envoy

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that a proxy remembers. N is a host's number.
const (
	removed    = "removed"    // it takes the host out of rotation, for one of the reasons below
	spared     = "spared"     // the host is an outlier, but the ejection limit has been reached
	readmitted = "readmitted" // a passing health check ends the host's ejection
	panicked   = "panicked"   // it enters panic mode with N healthy hosts

	ejectedAsOutlier = "consecutive errors"
	markedUnhealthy  = "failed health checks"
)

// rotationState compares the hosts' real condition with the running proxies' view of it.
type rotationState struct {
	broken, kept []engine.NodeID // the hosts that are faulty, and those of them that still get requests
	excluded     int             // hosts that a proxy has taken out of rotation
	panics       bool
}

// condition says what is wrong with a host, or returns "".
func condition(s *engine.Snapshot, id engine.NodeID) string {
	h, _ := engine.Find[*host](&s.Global, id)
	switch m := s.Member(id); {
	case m.Down || m.ID == 0:
		return "is down"
	case m.Paused:
		return "is paused"
	case s.Impaired && cause.Standing(s.Past.Actions(), id).First(engine.Is("isolate", "cut")).Node != 0:
		return "is unreachable"
	case h != nil && h.fails:
		return "returns 5xx"
	case h != nil && h.slow > 0 || m.Slow:
		return "is slow"
	}
	return ""
}

// faultOf returns the event that has broken a host.
func faultOf(s *engine.Snapshot, id engine.NodeID) engine.Moment {
	return cmp.Or(cause.OfSymptom(s.Past.Actions(), engine.Moment{}, id),
		serving.LastCall(s, id, func(op engine.Op) bool { return serving.Of[Fail](op) || serving.Of[Slow](op) }))
}

// culprit returns the fault that a card is about: the one that caused panic mode, or else the earliest of the hosts that it names.
func (r *rotationState) culprit(s *engine.Snapshot) (fault engine.Moment) {
	hosts := r.broken
	switch {
	case len(r.kept) > 0 && r.panics:
		fault = serving.FaultBefore(s, s.Past.Remembered(panicked).Last(nil), serving.Of[Fail], serving.Of[Slow])
		hosts = nil
	case len(r.kept) > 0:
		hosts = r.kept[:1]
	}
	for _, id := range hosts {
		if m := faultOf(s, id); !fault.Happened() || m.Happened() && m.Event < fault.Event {
			fault = m
		}
	}
	if !fault.Happened() {
		return serving.Outset(s, serving.Of[Fail], serving.Of[Slow])
	}
	return fault
}

// slowestRemoval returns the broken host that stayed in rotation the longest after its fault, if any was removed after it.
func (r *rotationState) slowestRemoval(s *engine.Snapshot) (slowest engine.NodeID, took engine.Duration) {
	for _, id := range r.broken {
		fault := faultOf(s, id)
		removal := s.Past.Remembered(removed).From(fault).First(func(m engine.Moment) bool { return hostOf(m) == id })
		if fault.Happened() && removal.Happened() && cause.Between(fault, removal) >= took {
			slowest, took = id, cause.Between(fault, removal)
		}
	}
	return slowest, took
}

func rotationOf(s *engine.Snapshot) (r rotationState) {
	for _, id := range s.OfRole("host") {
		in, out := false, false
		for _, p := range engine.Each[*proxy](s.Running) {
			if i := slices.Index(p.hosts, id); i >= 0 {
				in, out, r.panics = in || p.panics || p.members[i].healthy(), out || !p.members[i].healthy(), r.panics || p.panics
			}
		}
		if out {
			r.excluded++
		}
		if condition(s, id) != "" {
			if r.broken = append(r.broken, id); in {
				r.kept = append(r.kept, id)
			}
		}
	}
	return r
}

// answer says whether broken hosts still get requests, and what keeps them in rotation.
func answer(a *engine.Answer) {
	s := &a.Snapshot
	r := rotationOf(s)
	absence, absent := serving.AllAbsent(s, "proxy")
	fault := cmp.Or(absence, r.culprit(s))
	t := serving.Measure(s, fault, a.Params.(Params).RouteTimeout, serving.Of[Get])
	t.CountSuccess(a, "Success rate")
	a.Count("Broken, in rotation", "%", len(r.kept)).Noting("of % broken", len(r.broken)).When(len(r.kept) > 0, engine.Degraded)
	if c := a.Count("Ejected or unhealthy", "%", r.excluded).Noting("of % hosts", len(a.OfRole("host"))); r.panics {
		c.Noting("panic mode").When(true, engine.Degraded)
	}
	a.Count("Failed requests", "%", t.Failed).Noting("of %", t.Sent).When(t.Failing(), engine.Degraded)
	t.CountP99(a)

	first := a.Past.Remembered(removed).From(fault).First(nil)
	slowest, took := r.slowestRemoval(s)
	open, workers := a.History.Totals(0).Open, (len(a.OfRole("host"))-r.excluded)*a.Params.(Params).Workers
	a.BecauseOf(fault)
	a.Because(first, engine.At(hostOf(first)), "% takes % out of rotation after %", first.Node, hostOf(first), first.Text)
	if t.FailedSince > 0 {
		a.Explain("% failed.", t.Since(fault)+say.Count(t.FailedSince, "request has", "requests have"))
	}
	switch {
	case absent != "" && t.Failing():
		t.Unreachable(a, absence, absent, "no request reaches a host")
	case len(r.kept) > 0:
		explainKept(a, fault, &r, &t)
	case t.Failing():
		a.Conclude(engine.Degraded, "Failing", "% of requests fail", t.FailureRate())
		if slowest != 0 {
			a.Title = engine.Sprint("% is out of rotation after %, but requests are still failing", slowest, took.Rounded())
		}
		t.BecauseFailed(a, "request")
		a.Because(t.LastFailure, "", "Requests are still failing")
	case slowest != 0 && open > 2*workers:
		a.Conclude(engine.Degraded, "Overloaded", "The broken hosts are out of rotation, but the others can't keep up")
		a.Explain("% requests are in flight, and the remaining hosts can work on % at a time.", open, workers)
		a.Because(a.Past.Present(), engine.AtName(upstreamName), "Requests queue at the remaining hosts")
	case slowest != 0:
		who := r.broken[0].String() + " is"
		if len(r.broken) == 2 {
			who = "Both broken hosts are"
		} else if len(r.broken) > 2 {
			who = engine.Sprint("All % broken hosts are", len(r.broken))
		}
		a.Conclude(engine.Good, "Routed around", "% out of rotation after %", who, took)
		if slices.ContainsFunc(r.broken, func(id engine.NodeID) bool { return faultOf(s, id).At != fault.At }) {
			a.Conclude(engine.Good, "Routed around", "% out of rotation, each within % of its fault", who, took)
		}
		a.Because(t.FirstFailure, "", "Requests fail until the proxy notices")
		a.Because(t.LastSuccess, engine.AtName(upstreamName), "The other hosts serve all requests")
	case t.Served > 0:
		a.Conclude(engine.Good, "Healthy", "Requests succeed, and no broken host is in rotation")
		if fault.Name == "load" {
			a.Conclude(engine.Good, "Absorbed", "The hosts absorb the extra load; the slowest request took %", t.Slowest)
			if 50*t.FailedSince > t.Sent {
				a.Conclude(engine.Good, "Recovered", "The extra load made requests fail, but they succeed again")
			}
			a.Because(a.Past.Handled(Request{}).From(fault).First(nil), "", "The proxy spreads the extra requests over the hosts in rotation")
		}
		a.BecauseOf(serving.RepairOf(s, fault, serving.Of[Recover]))
		if len(a.Why) < 4 {
			a.Because(t.LastSuccess, engine.AtName(upstreamName), "The hosts in rotation serve all requests")
		}
	}
	t.Summarize(a)
}

func hostOf(m engine.Moment) engine.NodeID { return engine.ID('n', int(m.N)) }

// explainKept names a broken host that is in rotation, and the rule that keeps it there.
func explainKept(a *engine.Answer, fault engine.Moment, r *rotationState, t *serving.Traffic) {
	id, p := r.kept[0], a.Params.(Params)
	is := func(m engine.Moment) bool { return hostOf(m) == id }
	limit, back := a.Past.Remembered(spared).From(fault).First(is), a.Past.Remembered(readmitted).From(fault).Last(is)
	pin, now := engine.At(id), a.Past.Present()
	a.Conclude(engine.Degraded, "Still in rotation", "% %, but stays in rotation", id, condition(&a.Snapshot, id))
	if len(r.kept) > 1 {
		a.Title = engine.Sprint("% of % broken hosts stay in rotation", len(r.kept), len(r.broken))
	}
	switch {
	case r.panics:
		start := a.Past.Remembered(panicked).Last(nil)
		a.Conclude(engine.Degraded, "Panic mode", "Too few hosts are healthy, so the proxy uses the broken ones too")
		a.Because(start, "", "With % of % hosts healthy, % enters panic mode and ignores health", start.N, len(a.OfRole("host")), start.Node)
	case back.Event > limit.Event:
		a.Explain("A passing health check ends an ejection, even though real requests fail.")
		a.Because(back, pin, "% passes a health check, which ends its ejection", id)
	case limit.Happened():
		a.Explain("Outlier detection has noticed, but may eject no more hosts.")
		a.Because(limit, engine.At(limit.Node), "% fails % requests in a row, but the ejection limit has been reached", id, p.Consecutive5xx)
	case p.Outliers:
		a.Explain("A host is ejected only after % errors in a row.", p.Consecutive5xx)
		t.BecauseFailed(a, "request")
	default:
		a.Explain("Failed requests don't count against a host.")
		t.BecauseFailed(a, "request")
	}
	a.Because(now, pin, "% still gets requests", id)
}
