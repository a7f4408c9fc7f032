package zuul

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that a gateway remembers.
const (
	shedBecause = "shed"     // it sheds a request, while the route in the text has N in flight, the most of any
	poolFull    = "poolFull" // it rejects a request for the route in the text, because origin N's pool is exhausted
)

func (g *gateway) rememberShed(out *engine.Out) {
	busiest := ""
	for _, r := range g.Params.Routes {
		if out.Explains() && g.balancers[r.Path].InFlight > g.balancers[busiest].InFlight {
			busiest = r.Path
		}
	}
	out.Remember(shedBecause, busiest, int64(g.balancers[busiest].InFlight))
}

// A lane is the traffic of one route.
type lane struct {
	Route
	serving.Traffic
	fault    engine.Moment // where the traffic's figures for one incident begin
	dead     bool          // its only origin is out of service, so it would fail with any capacity
	priority int           // the most important that its requests have had
}

func lanesOf(a *engine.Answer, fault engine.Moment) (lanes []*lane) {
	p := a.Params.(Params)
	for _, route := range p.Routes {
		if slices.ContainsFunc(lanes, func(l *lane) bool { return l.Path == route.Path }) {
			continue
		}
		var origins []engine.NodeID
		for _, r := range p.Routes {
			if r.Path == route.Path {
				origins = append(origins, r.Origin)
			}
		}
		own := cause.OfSymptom(a.Past.Actions(), engine.Moment{}, origins...)
		l := &lane{Route: route, priority: 100, fault: cmp.Or(own, fault)}
		l.dead = own.Happened() && !engine.Is("slow", "link")(own) && len(origins) == 1
		l.Traffic = serving.Measure(&a.Snapshot, l.fault, serving.Window, func(op engine.Op) bool {
			ask, is := op.In.(Ask)
			if is = is && route.serves(ask.Path); is {
				l.priority = min(l.priority, ask.Priority)
			}
			return is
		})
		lanes = append(lanes, l)
	}
	return lanes
}

// answer says which routes are failing, and whether one has dragged another down.
func answer(a *engine.Answer) {
	absence, absent := serving.AllAbsent(&a.Snapshot, "gateway")
	fault := cmp.Or(absence, serving.Outset(&a.Snapshot))
	lanes, all := lanesOf(a, fault), serving.Measure(&a.Snapshot, fault, serving.Window, serving.Of[Ask])
	sheds := a.Past.Remembered(shedBecause)
	shed := serving.Within(&a.Snapshot, sheds, serving.Window).Last(nil)
	var failing, healthy, hog, victim *lane
	for _, l := range lanes {
		if l.Path == shed.Text {
			hog = l
		}
	}
	for _, l := range slices.Backward(lanes) {
		switch {
		case !l.Failing():
			if l.RecentServed > 0 {
				healthy = l
			}
		case hog != nil && !l.dead && l.priority < hog.priority && l.LastFailure.Value == Failed{tooManyRequests}:
			victim = l
		default:
			failing = l
		}
	}

	for _, l := range lanes[:min(2, len(lanes))] {
		name := engine.Plain(l.Path) + " success"
		l.CountSuccess(a, name)
		a.Counters[len(a.Counters)-1].When(l == victim, engine.Broken)
	}
	inFlight, capacity := 0, 0
	for _, g := range engine.Each[*gateway](a.Running) {
		inFlight, capacity = inFlight+g.inFlight, capacity+g.Params.Capacity
	}
	if c := a.Count("In flight", "%", inFlight).When(shed.Happened(), engine.Degraded); capacity > 0 {
		c.Noting("of %", capacity)
	}
	a.Count("Shed (429)", "%", len(sheds)).When(shed.Happened(), engine.Degraded)
	all.CountP99(a)

	switch {
	case absent != "" && all.Failing():
		all.Unreachable(a, absence, absent, "no route can be reached")
	case victim != nil:
		explainCascade(a, hog, victim)
	case failing != nil && healthy != nil:
		a.Conclude(engine.Degraded, "Contained", "% keeps working, while % of % requests fail", healthy.Path, failing.FailureRate(), failing.Path)
		a.BecauseOf(failing.fault)
		becauseFailing(a, failing)
		a.Because(healthy.LastSuccess, "", "The gateway has room left, so % is served", healthy.Path)
	case failing != nil:
		a.Conclude(engine.Degraded, "Failing", "% of all requests fail", all.FailureRate())
		a.BecauseOf(failing.fault)
		becauseFailing(a, failing)
		a.Because(all.LastFailure, "", "Requests are still failing")
	case all.Failing():
		a.BecauseOf(fault)
	case slices.ContainsFunc(lanes, func(l *lane) bool { return l.FailedSince > 0 }):
		explainRecovery(a, fault, lanes, &all)
	case all.Served > 0 && all.FailedSince == 0:
		a.Conclude(engine.Good, "Healthy", "Every route is being served")
		a.Explain("The slowest request took %.", all.Slowest)
		a.BecauseOf(fault)
		a.BecauseOf(serving.RepairOf(&a.Snapshot, fault))
		a.Because(all.LastSuccess, "", "Requests succeed")
	}
	all.Summarize(a)
}

// explainCascade covers a less important route that has taken the capacity of a more important one. That is red, and not amber: keeping
// them apart is the gateway's purpose.
func explainCascade(a *engine.Answer, hog, victim *lane) {
	a.Conclude(engine.Broken, "Cascading failure", "% fills the gateway, so % of % requests now fail", hog.Path, victim.FailureRate(), victim.Path)
	a.Explain("That is over the last %. The gateway rejects requests with 429 before they reach %.", serving.Window, victim.Origin)
	a.Explain("In all, % to % failed.", say.Count(victim.Failed, "request", "requests"), victim.Path)
	a.BecauseOf(hog.fault)
	first := a.Past.Remembered(shedBecause).From(hog.fault).First(func(m engine.Moment) bool { return m.Text == hog.Path })
	a.Because(first, engine.At(first.Node).Part("endpoint"), "Requests that wait for % take % of the gateway's % slots", hog.Path, first.N,
		a.Params.(Params).Capacity)
	a.Because(victim.LastFailure, engine.At(first.Node).Part("inbound"), "Short of slots, the gateway keeps shedding % too, despite its priority", victim.Path)
}

// becauseFailing adds the reasons for a route's failures.
func becauseFailing(a *engine.Answer, l *lane) {
	fault := l.fault
	full := a.Past.Remembered(poolFull).From(fault).First(func(m engine.Moment) bool { return m.Text == l.Path })
	shed := a.Past.Remembered(shedBecause).From(fault).First(nil)
	switch failure, _ := l.FirstFailure.Value.(Failed); {
	case full.Happened():
		a.Because(full, engine.At(full.Node).Part("endpoint"), "All % connections to % are busy, so further % requests get 503 at once",
			a.Params.(Params).MaxConnections, engine.ID('o', int(full.N)), l.Path)
	case failure.Status == tooManyRequests:
		a.Because(shed, engine.At(shed.Node).Part("inbound"), "With % in flight for %, the gateway begins to shed load",
			say.Count(shed.N, "request", "requests"), shed.Text)
	case failure.Status == gatewayTimeout:
		a.Because(l.FirstFailure, "", "A % request gets 504: its origin has not responded", l.Path)
	case failure.Status == badGateway:
		a.Because(l.FirstFailure, "", "The gateway can't connect to an origin, so % gets 502", l.Path)
	default:
		a.Because(l.FirstFailure, "", "A % request fails", l.Path)
	}
}

func explainRecovery(a *engine.Answer, fault engine.Moment, lanes []*lane, all *serving.Traffic) {
	a.Conclude(engine.Good, "Recovered", "Every route works again, after %", say.Count(all.FailedSince, "failed request", "failed requests"))
	a.BecauseOf(fault)
	for _, l := range lanes[:min(3, len(lanes))] {
		if a.Explain("% lost %.", l.Path, say.Count(l.FailedSince, "request", "requests")); l.FirstFailure.Event == all.FirstFailure.Event && len(a.Why) < 2 {
			becauseFailing(a, l)
		}
	}
	a.BecauseOf(serving.RepairOf(&a.Snapshot, fault))
	a.Because(all.LastSuccess, "", "Requests succeed again")
}
