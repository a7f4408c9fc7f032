package compose

import (
	"quorumlab/protocols/compose/internal/findings"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// routeGoals are the goals that judge each route and each key.
func routeGoals(p *plan.Plan) []engine.Goal {
	measure := func(name, label, help string, of func(*findings.Run) int64) engine.Goal {
		goal := engine.Measure(name, help, func(g *engine.Global, _ struct{}) int64 { return of(findings.Of(p, g)) })
		goal.Unmeasured = func(g *engine.Global) string {
			if findings.Of(p, g).Routes() == nil {
				return "not measured: no request has ended"
			}
			return ""
		}
		return goal.Labeled(label).Said(label).Now()
	}
	dropped := measure("dropped-writes", "dropped writes", "confirmed requests that are not stored under their key, and that no later update replaced",
		func(r *findings.Run) int64 { return int64(len(r.Writes().Dropped)) })
	dropped.Unmeasured = func(g *engine.Global) string { return droppedUnmeasured(p, g) }
	availability := measure("availability", "availability of the worst route", "percentage of requests that were confirmed or refused, on the worst route",
		worstAvailability)
	availability.Share = true
	outage := measure("outage", "longest outage", "longest time for which over a fifth of one route's requests failed", longestOutage)
	outage.Timed = true
	return []engine.Goal{dropped, availability, outage,
		measure("double-booked", "keys confirmed twice", "keys that were confirmed to more than one request",
			func(r *findings.Run) int64 { return int64(len(r.SharedKeys())) }),
		measure("empty-reads", "reads that never find anything", "reads on routes whose reads have never found anything",
			func(r *findings.Run) int64 { return int64(len(r.EmptyReads())) }),
		measure("refused", "refused requests", "requests that the design turned down, as for a key that is taken", refusals),
	}
}

func worstAvailability(r *findings.Run) (worst int64) {
	for i, route := range r.Routes() {
		if i == 0 || route.Availability() < worst {
			worst = route.Availability()
		}
	}
	return worst
}

func longestOutage(r *findings.Run) (longest int64) {
	for _, route := range r.Routes() {
		for _, o := range route.Outages {
			longest = max(longest, int64(o.End-o.Start), 1) // a route whose only request failed has had one too
		}
	}
	return longest
}

func refusals(r *findings.Run) (n int64) {
	for _, route := range r.Routes() {
		n += int64(len(route.Refused))
	}
	return n
}

// droppedUnmeasured says why a count of 0 dropped writes proves nothing, or returns "".
func droppedUnmeasured(p *plan.Plan, g *engine.Global) string {
	run := findings.Of(p, g)
	writes := run.Writes()
	if writes.Dropped != nil {
		return ""
	}
	if why := inconclusive(func(*machine.Verdict) bool { return false }, isConfirmedAndUnchecked)(g); why != "" {
		return why
	}
	if writes.Unchecked > 0 {
		return "not measured: the audit could not read " + say.Count(writes.Unchecked, "request", "requests")
	}
	if routes := run.Unaudited(); routes != nil {
		return "not measured: no audit has read back the " + routes[0] + " requests"
	}
	return ""
}

// withKeyedWrites extends one of the audit's counts with the writes that it overlooks, because another request's value is under their key.
func withKeyedWrites(p *plan.Plan, audited func(*engine.Global, []engine.Op) []engine.Harm,
	keyed func(findings.Writes) []findings.Finding) func(*engine.Global, []engine.Op) []engine.Harm {
	if !p.SignsKeys() {
		return audited
	}
	return func(g *engine.Global, ops []engine.Op) []engine.Harm {
		harm := audited(g, ops)
		for _, f := range keyed(findings.Of(p, g).Writes()) {
			harm = append(harm, engine.Harm{Op: f.Op, Text: f.Text})
		}
		return harm
	}
}
