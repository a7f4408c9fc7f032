package zuul

import (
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
	cutOff   string // why its clients can't get to a gateway, or ""
	dead     string // why no gateway can get to its origins, or ""
	priority int    // the most important that its requests have had
}

func (l *lane) unserved() bool { return l.Failing() || l.cutOff != "" || l.dead != "" }

func lanesOf(a *engine.Answer) (lanes []*lane) {
	s, p, gateways := &a.Snapshot, a.Params.(Params), a.OfRole("gateway")
	for _, route := range p.Routes {
		if slices.ContainsFunc(lanes, func(l *lane) bool { return l.Path == route.Path }) {
			continue
		}
		var origins []engine.NodeID
		for _, r := range p.Routes {
			if r.Path == route.Path && a.Member(r.Origin).ID != 0 {
				origins = append(origins, r.Origin)
			}
		}
		l := &lane{Route: route, priority: 100, dead: serving.Barrier(s, gateways, origins)}
		l.Traffic = serving.Measure(s, engine.Moment{}, serving.Window, func(op engine.Op) bool {
			ask, is := op.In.(Ask)
			if !is || !route.serves(ask.Path) {
				return false
			}
			l.priority = min(l.priority, ask.Priority)
			return true
		})
		l.cutOff = serving.Barrier(s, l.Clients, gateways)
		lanes = append(lanes, l)
	}
	return lanes
}

// answer says which routes are failing, and whether one has dragged another down.
func answer(a *engine.Answer) {
	s, gateways := &a.Snapshot, a.OfRole("gateway")
	lanes, all := lanesOf(a), serving.Measure(s, engine.Moment{}, serving.Window, serving.Of[Ask])
	sheds := a.Past.Remembered(shedBecause)
	shed := serving.Within(s, sheds, serving.Window).Last(nil)
	var hog, victim, healthy *lane
	var failing []*lane
	for _, l := range lanes {
		if l.Path == shed.Text {
			hog = l
		}
	}
	for _, l := range lanes {
		switch {
		case !l.unserved():
			if healthy == nil && l.RecentServed > 0 {
				healthy = l
			}
		case hog != nil && l.dead+l.cutOff == "" && l.priority < hog.priority && l.LastFailure.Value == Failed{tooManyRequests}:
			victim = l
		default:
			failing = append(failing, l)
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

	switch barrier := serving.Barrier(s, a.OfRole("visitors"), gateways); {
	case barrier != "":
		all.Unreachable(a, gateways[0], barrier, "no route can be reached")
	case victim != nil:
		explainCascade(a, hog, victim)
	case len(failing) > 0:
		explainFailing(a, failing, healthy, &all)
	case all.Failing():
		a.Conclude(engine.Degraded, "Failing", "%", all.Failures("all requests"))
		all.BecauseFailing(a)
	default:
		all.ConcludeCalm(a, "Every route is being served")
		if all.Spells > 0 && len(serving.StoppedClients(s)) == 0 && all.Served > 0 {
			explainRecovery(a, lanes, &all)
		}
	}
	all.Summarize(a)
}

// explainCascade covers a less important route that has taken the capacity of a more important one. That is red, and not amber: keeping
// them apart is the gateway's purpose.
func explainCascade(a *engine.Answer, hog, victim *lane) {
	a.Conclude(engine.Broken, "Cascading failure", "% fills the gateway, so % of % requests now fail", hog.Path, victim.FailureRate(), victim.Path)
	a.Explain("That is over the last %. The gateway rejects requests with 429 before they reach %.", serving.Window, victim.Origin)
	sheds := a.Past.Remembered(shedBecause)
	first := sheds.Last(nil)
	for _, m := range slices.Backward(sheds) {
		if m.Text != hog.Path || engine.Duration(first.At-m.At) >= serving.Window {
			break
		}
		first = m
	}
	gateway := engine.At(first.Node)
	a.Because(first, gateway.Part("endpoint"), "Requests that wait for % take % of the gateway's % slots", hog.Path, first.N, a.Params.(Params).Capacity)
	a.Because(victim.LastFailure, gateway.Part("inbound"), "Short of slots, the gateway keeps shedding % too, despite its priority", victim.Path)
}

// explainFailing covers routes that are not served, each for a reason of its own. healthy is one that is served, or nil.
func explainFailing(a *engine.Answer, failing []*lane, healthy *lane, all *serving.Traffic) {
	l := failing[0]
	trouble := l.Path + " can't be served"
	if l.Failing() {
		trouble = l.Failures(l.Path + " requests")
	}
	switch {
	case len(failing) > 1 && all.Failing():
		a.Conclude(engine.Degraded, "Failing", "%", all.Failures("all requests"))
	case len(failing) > 1:
		a.Conclude(engine.Degraded, "Failing", "Neither % nor % can be served", l.Path, failing[1].Path)
	case healthy != nil:
		a.Conclude(engine.Degraded, "Contained", "% keeps working, while %", healthy.Path, trouble)
		a.Because(healthy.LastSuccess, "", "The gateway still has room for %, which is served", healthy.Path)
	default:
		a.Conclude(engine.Degraded, "Contained", "%", trouble)
	}
	for _, l := range failing[:min(2, len(failing))] {
		failure := l.Latest.First
		if l.dead != "" && failure.Event < cause.FellSilent(a.Past, engine.ID('n', 1), l.Origin, a.Past.Present()).Event { // the spell began with another fault
			failure = l.Latest.Last
		}
		if l.RecentFailed > l.Overdue && l.cutOff == "" {
			becauseFailed(a, l, failure)
		}
		switch now := a.Past.Present(); {
		case l.cutOff != "":
			a.Because(now, engine.At(l.Clients[0]), "%, so no % request gets to the gateway", l.cutOff, l.Path)
		case l.dead != "":
			a.Because(now, engine.At(l.Origin), "%, and the gateway has no other origin for %", l.dead, l.Path)
		case l.RecentFailed == l.Overdue:
			a.Because(now, engine.At(l.Origin), "% for % had no response for over %", say.Count(l.Overdue, "request", "requests"), l.Path, serving.Window)
		case l.Latest.Count > 1:
			becauseFailed(a, l, l.Latest.Last)
		}
	}
}

// becauseFailed adds a failure of a route's request as a step.
func becauseFailed(a *engine.Answer, l *lane, failure engine.Moment) {
	request := "A " + l.Path + " request"
	if failure.Event == l.Latest.Last.Event && l.Latest.Count > 1 && l.dead == "" {
		request = "Another " + l.Path + " request"
	}
	full := a.Past.Remembered(poolFull).Before(failure).Last(func(m engine.Moment) bool { return m.Text == l.Path })
	shed := a.Past.Remembered(shedBecause).Before(failure).Last(nil)
	switch result, _ := failure.Value.(Failed); {
	case result.Status == unavailable && full.Happened():
		a.Because(failure, engine.At(full.Node).Part("endpoint"), "% gets 503 at once: all % connections to % are taken", request,
			a.Params.(Params).MaxConnections, engine.ID('o', int(full.N)))
	case result.Status == tooManyRequests && shed.Happened():
		a.Because(failure, engine.At(shed.Node).Part("inbound"),
			"% gets 429: the gateway shed it for lack of slots, when % held % of the %",
			request, shed.Text, shed.N, a.Params.(Params).Capacity)
	case result.Status == gatewayTimeout:
		a.Because(failure, "", "% gets 504: its origin has not responded", request)
	case result.Status == badGateway:
		a.Because(failure, "", "% gets 502: the gateway can't connect to its origin", request)
	case result.Status == 0:
		a.Because(failure, "", "% fails without any response from the gateway", request)
	default:
		a.Because(failure, "", "% gets %", request, result.Status)
	}
}

// explainRecovery says what the last spell of failures was like, and which routes have had any.
func explainRecovery(a *engine.Answer, lanes []*lane, all *serving.Traffic) {
	a.Title = engine.Sprint("Every route works again, after %", all.Trouble())
	a.Why = nil
	last := lanes[0]
	for _, l := range lanes {
		if l.Failed > 0 {
			a.Explain("% had % in the whole run.", l.Path, say.Count(l.Failed, "failure", "failures"))
		}
		if l.LastSpell.Last.Event > last.LastSpell.Last.Event {
			last = l
		}
	}
	becauseFailed(a, last, last.LastSpell.First)
	all.BecauseRecovered(a)
}
