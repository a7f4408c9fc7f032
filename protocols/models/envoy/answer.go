package envoy

import (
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

// A brokenHost is a host with a fault.
type brokenHost struct {
	id    engine.NodeID
	how   string        // "returns 5xx"
	since engine.Moment // when that began
}

// rotationState compares the hosts' real condition with the running proxies' view of it.
type rotationState struct {
	broken, kept []brokenHost // kept are those that are in rotation
	excluded     int          // hosts that a proxy has taken out of rotation
	sound        int          // those of them that are not broken
	panics       bool
}

// condition says what is wrong with a host and since when, or returns "". A machine's speed has no effect on a host's service time.
func condition(s *engine.Snapshot, id engine.NodeID) (how string, since engine.Moment) {
	h, _ := engine.Find[*host](&s.Global, id)
	switch m := s.Member(id); {
	case m.Down || h == nil:
		return "is down", cause.Outage(s.Past.Actions(), id)
	case m.Paused:
		return "is paused", cause.Outage(s.Past.Actions(), id)
	case unreachable(s, id):
		return "is unreachable", cause.FellSilent(s.Past, engine.ID('p', 1), id, s.Past.Present())
	case h.fails:
		return "returns 5xx", serving.LastCall(s, id, serving.Of[Fail])
	case h.slow > 1:
		return "is slow", serving.LastCall(s, id, serving.Of[Slow])
	}
	return "", since
}

// unreachable reports whether the network keeps a host from the proxies. A proxy's own isolation is no fault of the hosts.
func unreachable(s *engine.Snapshot, id engine.NodeID) bool {
	absent := func(id engine.NodeID) bool { return cause.Absence(s, id) != "" }
	present := slices.DeleteFunc(slices.Clone(s.OfRole("proxy")), absent)
	return absent(id) || serving.Barrier(s, present, []engine.NodeID{id}) != ""
}

func rotationOf(s *engine.Snapshot) (r rotationState) {
	for _, id := range s.OfRole("host") {
		in, out := false, false
		for _, p := range engine.Each[*proxy](s.Running) {
			if i := slices.Index(p.hosts, id); i >= 0 {
				in = in || p.panics || p.members[i].healthy()
				out = out || !p.members[i].healthy()
				r.panics = r.panics || p.panics
			}
		}
		how, since := condition(s, id)
		if how != "" {
			r.broken = append(r.broken, brokenHost{id, how, since})
		}
		if how != "" && in {
			r.kept = append(r.kept, brokenHost{id, how, since})
		}
		if out {
			r.excluded++
		}
		if out && how == "" {
			r.sound++
		}
	}
	return r
}

// answer says whether broken hosts still get requests, and what keeps them in rotation.
func answer(a *engine.Answer) {
	s, p, hosts := &a.Snapshot, a.Params.(Params), len(a.OfRole("host"))
	r, t := rotationOf(s), serving.Measure(s, engine.Moment{}, p.RouteTimeout, serving.Of[Get])
	t.CountSuccess(a, "Success rate")
	if c := a.Count("Broken, in rotation", "%", len(r.kept)).When(len(r.kept) > 0, engine.Degraded); len(r.broken) > 0 {
		c.Noting("of % broken", len(r.broken))
	}
	if c := a.Count("Ejected or unhealthy", "%", r.excluded).Noting("of % hosts", hosts); r.panics {
		c.Noting("panic mode").When(true, engine.Degraded)
	}
	a.Count("Failed requests", "%", t.Failed).Noting("of %", t.Sent).When(t.Failing(), engine.Degraded)
	t.CountP99(a)

	proxies, upstream, now := a.OfRole("proxy"), engine.AtName(upstreamName), a.Past.Present()
	removal, workers := r.lastRemoval(s), (hosts-r.excluded)*p.Workers
	if r.panics {
		workers = hosts * p.Workers
	}
	switch barrier := serving.Barrier(s, a.OfRole("visitors"), proxies); {
	case barrier != "":
		t.Unreachable(a, proxies[0], barrier, engine.Sprint("no request gets through % to a host", proxies[0]))
		t.Summarize(a)
		return
	case len(r.kept) > 0:
		explainKept(a, &r)
	case workers == 0 && t.Sent > 0:
		a.Conclude(engine.Degraded, "No healthy host", "No host is in rotation, so the proxy returns 503")
		becauseRemoved(a, a.Past.Remembered(removed).Last(nil))
		a.Because(now, upstream, "The proxy is not in panic mode, so it uses no host that it considers unhealthy")
	case t.Open > 2*workers && (r.excluded > 0 || t.Failing()):
		a.Conclude(engine.Degraded, "Overloaded", "The hosts in rotation can't keep up")
		a.Explain("% requests are in flight, and the hosts in rotation can work on % at a time.", t.Open, workers)
		becauseRemoved(a, removal)
		a.Because(t.LastSuccess, "", "Requests that are served have to wait for a worker")
		a.Because(now, upstream, "Requests queue at the hosts in rotation")
	case t.Failing() && removal.Happened() && a.Since(removal) < p.RouteTimeout+serving.Window:
		a.Conclude(engine.Degraded, "Just removed", "% is out of rotation, but % in the last 2 s", hostOf(removal),
			say.Count(t.RecentFailed, "request has failed", "requests have failed"))
		a.Explain("Requests that were sent to it earlier can wait until the route's timeout of %.", p.RouteTimeout)
		becauseRemoved(a, removal)
		a.Because(t.Latest.Last, "", "A request still fails")
	case t.Failing():
		a.Conclude(engine.Degraded, "Failing", "%, with no broken host in rotation", t.Failures("requests"))
		t.BecauseFailing(a)
	case len(r.broken) > 0 && t.Served > 0 && !t.Stopped:
		explainRouted(a, &r, &t)
	default:
		t.ConcludeCalm(a, "Requests succeed, and no broken host is in rotation")
		if t.Spells > 0 && !t.Stopped {
			becauseRemoved(a, a.Past.Remembered(removed).Before(t.Worst.Last).From(t.Worst.First).Last(nil))
		}
		if surge := serving.Surge(s); surge.Happened() && a.Label == "Healthy" {
			a.Conclude(engine.Good, "Absorbed", "The hosts absorb the extra load; the slowest request took %", t.Slowest)
			a.Because(a.Past.Handled(Request{}).From(surge).First(nil), "", "The proxy spreads the requests over the hosts in rotation")
		}
	}
	t.Summarize(a)
	if r.sound > 0 && !r.panics {
		a.Explain("% out of rotation without being broken now.", say.Count(r.sound, "host is", "hosts are"))
	}
}

func hostOf(m engine.Moment) engine.NodeID { return engine.ID('n', int(m.N)) }

func (h *brokenHost) is(m engine.Moment) bool { return hostOf(m) == h.id }

// lastRemoval returns the latest event at which a host that is now broken was taken out of rotation.
func (r *rotationState) lastRemoval(s *engine.Snapshot) engine.Moment {
	return s.Past.Remembered(removed).Last(func(m engine.Moment) bool {
		return slices.ContainsFunc(r.broken, func(h brokenHost) bool { return h.is(m) })
	})
}

func becauseRemoved(a *engine.Answer, m engine.Moment) {
	a.Because(m, engine.At(hostOf(m)), "% takes % out of rotation after %", m.Node, hostOf(m), m.Text)
}

// explainRouted covers broken hosts that are all out of rotation. The label counts them, since each has a fault to be named.
func explainRouted(a *engine.Answer, r *rotationState, t *serving.Traffic) {
	var first, slowest engine.Moment
	took, timed := engine.Duration(0), 0
	for _, h := range r.broken {
		removal := a.Past.Remembered(removed).From(h.since).First(h.is)
		if !removal.Happened() {
			continue
		}
		timed++
		if d := cause.Between(h.since, removal); d >= took {
			slowest, took = removal, d
		}
		if !first.Happened() || h.since.Event < first.Event {
			first = h.since
		}
	}
	n := len(r.broken)
	label, who, when := engine.Sprint("% routed around", n), engine.Sprint("All % broken hosts are", n), ", each within % of its fault"
	switch n {
	case 1:
		label, who, when = "Routed around", r.broken[0].id.String()+" is", " after %"
	case 2:
		who = "Both broken hosts are"
	}
	a.Conclude(engine.Good, label, "% out of rotation", who)
	if timed == n {
		a.Title += engine.Sprint(when, took.Rounded())
	}
	if failure := serving.Measure(&a.Snapshot, first, engine.Hour, serving.Of[Get]).FirstFailure; failure.Event < slowest.Event {
		a.Because(failure, "", "Requests fail until the proxy notices")
	}
	becauseRemoved(a, slowest)
	a.Because(t.LastSuccess, engine.AtName(upstreamName), "The hosts in rotation serve the requests")
}

// explainKept names a broken host that is in rotation, and the rule that keeps it there.
func explainKept(a *engine.Answer, r *rotationState) {
	h, p, pin := r.kept[0], a.Params.(Params), engine.At(r.kept[0].id)
	limit, back := a.Past.Remembered(spared).From(h.since).First(h.is), a.Past.Remembered(readmitted).From(h.since).Last(h.is)
	a.Conclude(engine.Degraded, "Still in rotation", "% %, but stays in rotation", h.id, h.how)
	if n := len(r.kept); n > 1 {
		a.Conclude(engine.Degraded, engine.Sprint("% still in rotation", n), "% broken hosts stay in rotation", n)
	}
	switch {
	case r.panics:
		start := a.Past.Remembered(panicked).Last(nil)
		a.Conclude(engine.Degraded, "Panic mode", "Too few hosts are healthy, so the proxy uses the broken ones too")
		becauseRemoved(a, a.Past.Remembered(removed).Before(start).Last(nil))
		a.Because(start, "", "With % of % hosts healthy, % enters panic mode and ignores health", start.N, len(a.OfRole("host")), start.Node)
	case back.Event > limit.Event:
		a.Explain("A passing health check ends an ejection, even though real requests fail.")
		becauseRemoved(a, a.Past.Remembered(removed).Before(back).Last(h.is))
		a.Because(back, pin, "% passes a health check, which ends its ejection", h.id)
	case limit.Happened():
		a.Explain("Outlier detection has noticed, but may eject no more hosts.")
		becauseRemoved(a, a.Past.Remembered(removed).Before(limit).Last(func(m engine.Moment) bool { return m.Text == ejectedAsOutlier }))
		a.Because(limit, engine.At(limit.Node), "% fails % requests in a row, but the ejection limit has been reached", h.id, p.Consecutive5xx)
	default:
		if p.Outliers {
			a.Explain("A host is ejected only after % errors in a row.", p.Consecutive5xx)
		} else {
			a.Explain("Without outlier detection, failed requests don't count against a host.")
		}
		sent := a.Past.Sent(Request{}).From(h.since).First(func(m engine.Moment) bool { return m.Peer == h.id })
		a.Because(sent, "", "% sends % a request, although it %", sent.Node, h.id, h.how)
	}
	a.Because(a.Past.Present(), pin, "The proxy can still pick % for a request", h.id)
}
