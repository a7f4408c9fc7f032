package findings

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A Route is what became of one population's requests of one kind.
type Route struct {
	Name     string
	Visitors string // "" unless several populations send this route

	Confirmed int
	Refused   []Finding
	Failed    []engine.OpID // also those that have waited too long, and refusals that no healthy design would give
	Outages   []Outage
}

// Availability is the share of requests that were confirmed or refused, in millionths.
func (r *Route) Availability() int64 {
	served := int64(r.Confirmed + len(r.Refused))
	return served * 1_000_000 / (served + int64(len(r.Failed)))
}

// An Outage is a stretch in which more than a fifth of a route's requests failed. Its times are when the first and the last of the
// failed ones began.
type Outage struct {
	Start, End   engine.Time
	Sent, Failed int
	First        engine.OpID
}

const (
	// failureWeight is how many served requests outweigh a failed one.
	failureWeight = 4
	// Less than this is a few requests that were in flight at a crash.
	minOutage, minFailures = engine.Time(500 * engine.Millisecond), 3
	// An outage is over once this many requests in a row have been served, for this long.
	recoveryTime, recoveryRequests = engine.Time(engine.Second), 3
	// minPatience is the least time after which a request without a response has failed.
	minPatience = engine.Time(engine.Second)
)

// cause says why a request has failed.
func (q *request) cause() machine.Cause {
	if q.Cause.Kind != machine.Relayed {
		return q.Cause
	}
	if q.denial == nil {
		return machine.Cause{}
	}
	return q.denial.Cause
}

// Routes lists the routes with a request that has ended or is overdue, in the order of their first requests.
func (r *Run) Routes() (all []Route) {
	var handlers []*plan.Step
	requests := map[*plan.Step][]*request{}
	for _, q := range r.requests {
		if requests[q.route] == nil {
			handlers = append(handlers, q.route)
		}
		requests[q.route] = append(requests[q.route], q)
	}
	l := r.ledger()
	for _, h := range handlers {
		route := r.route(l, requests[h])
		if slices.ContainsFunc(handlers, func(other *plan.Step) bool { return other != h && other.Target.Value == route.Name }) {
			route.Visitors = requests[h][0].visitors.Name
		}
		if route.Confirmed+len(route.Failed) > 0 {
			all = append(all, route)
		}
	}
	return all
}

// An answer is a request that counts toward availability.
type answer struct {
	*request
	failed bool
}

func (r *Run) route(l ledger, requests []*request) Route {
	route, patience := Route{Name: requests[0].route.Target.Value}, minPatience
	for _, q := range requests {
		if q.confirmed() {
			route.Confirmed, patience = route.Confirmed+1, max(patience, q.End-q.Start)
		}
	}
	var answers []answer
	for _, q := range requests {
		if q.Outcome == machine.WasOpen && q.waited <= patience {
			continue
		}
		// A route that confirms nothing is of no use, however politely it says so.
		refused := route.Confirmed > 0 && q.cause().Kind == machine.Refusal && !r.metOrphan(l, q)
		failed := !refused && !q.confirmed()
		if refused {
			route.Refused = append(route.Refused, r.refusal(q))
		} else if failed {
			route.Failed = append(route.Failed, q.Op)
		}
		answers = append(answers, answer{q, failed})
	}
	route.Outages = outages(answers)
	return route
}

func (r *Run) refusal(q *request) Finding {
	step := r.plan.Steps[q.cause().Step]
	why := step.Reason
	switch {
	case step.Holds():
		why = q.Key + " is taken in " + step.Part.Name
	case step.Part != nil:
		why = q.cause().Failure
	case why == "":
		why = "a condition in its handler says so"
	}
	return Finding{q.Op, q.id() + " was refused: " + why, step.Part}
}

// metOrphan reports whether a request was refused a key that only failed requests have taken, such as a lock that one left behind when
// the database was down. Nobody has what it asked for, so that is a failure.
func (r *Run) metOrphan(l ledger, q *request) bool {
	step, orphaned := r.plan.Steps[q.cause().Step], false
	if !step.Holds() {
		return false
	}
	for _, w := range l[slot{step.Place, q.Key}] {
		holder := r.byOp[w.Op]
		if holder == nil || !r.step(w).Holds() || w.Result == machine.Skipped || w.Start > q.End {
			continue
		}
		if holder.Outcome != machine.HadFailed || holder.cause().Kind == machine.Refusal && holder != q {
			return false
		}
		orphaned = true
	}
	return orphaned
}

// outages finds the stretches of failures. Each begins with a failed request, and ends where failures most outweigh the served ones.
func outages(answers []answer) (all []Outage) {
	for i := 0; i < len(answers); i++ {
		if !answers[i].failed {
			continue
		}
		o := outageFrom(answers[i:])
		if o.Failed == len(answers) || o.Failed >= minFailures && o.End-o.Start >= minOutage {
			all = append(all, o)
		}
		i += o.Sent - 1
	}
	return all
}

func outageFrom(answers []answer) (worst Outage) {
	o := Outage{Start: answers[0].Start, First: answers[0].Op}
	score, best, served := 0, 0, 0
	for _, a := range answers {
		o.Sent++
		if !a.failed {
			score, served = score-1, served+1
			if score <= 0 || served >= recoveryRequests && a.Start-o.End > recoveryTime {
				break
			}
			continue
		}
		score, served = score+failureWeight, 0
		o.Failed, o.End = o.Failed+1, a.Start
		if score > best {
			best, worst = score, o
		}
	}
	return worst
}
