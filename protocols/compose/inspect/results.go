package inspect

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Results are what a system's visitors have seen, and what it costs. The audit is not one of their requests.
type Results struct {
	Confirmed, Open int
	P50, P99        engine.Duration // by nearest rank, over confirmed requests
	Cost            int
	// Counts has lost and duplicated if there is an audit handler, stale if a route reads what another writes, and always unchecked and
	// failed. The others are there only if they are above 0. The order is: lost, dropped-writes, double-booked, duplicated, stale,
	// partial, empty-reads, applied (failed, but took effect), waiting, overwritten, refused, unchecked, failed. double-booked and
	// overwritten have one request for each key. To a reader, a dropped write is lost too, so beside one, lost is left out if it is 0.
	Counts []Count
	// Undecided says that keys were overwritten, and that no target for double-booked tells whether that is intended.
	Undecided bool
	Charged   int // failed requests that were charged, and lack another of their effects

	Availability []Availability // of each route
	Outages      []Outage
}

// A Count lists the requests that had one bad outcome.
type Count struct {
	Name       string
	Harm       bool   // the outcome is harm to data
	Unmeasured string // why there is no count, or ""
	Route      string // of the first request
	IDs        []string
	Example    string // of the counts that judge keys and routes: a clause about the first request
}

func hasAudit(s *plan.Service) bool {
	return s.Visitors && slices.ContainsFunc(s.RouteNames(), plan.IsAudit)
}

// ResultsOf returns a system's results so far. Its script's targets say what overwritten keys are. If script is nil, that stays undecided.
func ResultsOf(w *sim.World, script *scenario.Script) (*Results, error) {
	if planOf(w.Protocol()) == nil {
		return nil, errNoSystem
	}
	return resultsOf(w, script, judgmentOf(w)), nil
}

func resultsOf(w *sim.World, script *scenario.Script, j *judgment) *Results {
	p, dropped, wasRefused := planOf(w.Protocol()), j.ops(droppedWrites), j.ops(refused)
	r, ops := &Results{Cost: p.Cost()}, w.Ops()
	add := func(c *Count, op engine.OpID) {
		if visit, ok := ops[op-1].In.(machine.Visit); ok && c.IDs == nil {
			c.Route = visit.Route
		}
		c.IDs = append(c.IDs, machine.RequestID(op))
	}
	for _, harm := range w.AllHarms() {
		c := Count{Name: [...]string{"lost", "duplicated", "stale", "applied", "waiting"}[harm.Kind], Harm: harm.Kind != sim.StillWaiting,
			Unmeasured: harm.Unmeasured}
		if !harm.Kind.Measured(w.Protocol()) || harm.Kind > sim.StaleReads && harm.Found == nil {
			continue
		}
		if harm.Kind != sim.StaleReads && !slices.ContainsFunc(p.Services, hasAudit) {
			continue
		}
		var found []int
		for _, h := range harm.Found {
			if harm.Kind != sim.LostWrites || !dropped[h.Op] {
				found = append(found, int(h.Op))
			}
		}
		if harm.Kind == sim.LostWrites && found == nil && len(dropped) > 0 && c.Unmeasured == "" {
			continue
		}
		order.Numbers(found)
		for _, op := range found {
			add(&c, engine.OpID(op))
		}
		r.Counts = append(r.Counts, c)
	}
	unchecked, failed := Count{Name: "unchecked"}, Count{Name: "failed"}
	for _, m := range engine.Each[*machine.Process](w.Global()) {
		for _, v := range m.Audit.Verdicts {
			if v.Unchecked != "" {
				add(&unchecked, v.Op)
			}
		}
	}
	var latencies []int
	for i := range ops {
		switch o := &ops[i]; {
		case !isVisit(o):
		case o.Open():
			r.Open++
		case o.Succeeded():
			latencies = append(latencies, int(o.ReturnAt-o.CallAt))
		case !wasRefused[o.ID]:
			add(&failed, o.ID)
		}
	}
	r.Confirmed, r.Counts = len(latencies), append(r.Counts, unchecked, failed)
	if n := len(latencies); n > 0 {
		order.Numbers(latencies)
		r.P50, r.P99 = engine.Duration(latencies[(n+1)/2-1]), engine.Duration(latencies[(99*n+99)/100-1])
	}
	j.addTo(r, ops)
	r.countPartial(w)
	r.applyKeyTargets(w, script)
	return r
}

// countPartial adds the count "partial", ahead of the failed requests that took effect in any way.
func (r *Results) countPartial(w *sim.World) {
	c := Count{Name: "partial", Harm: true}
	for _, found := range auditVerdicts(w, machine.IsPartial) {
		visit, _ := w.Ops()[found.Op-1].In.(machine.Visit)
		c.Route, c.IDs = visit.Route, append(c.IDs, machine.RequestID(found.Op))
		charged := func(p *plan.Part) bool { return p.Protocol.Name == "payments" && found.Found&p.Set() != 0 }
		if found.Outcome == machine.HadFailed && slices.ContainsFunc(planOf(w.Protocol()).Parts, charged) {
			r.Charged++
		}
	}
	if c.IDs != nil {
		r.insert(c)
	}
}

func auditVerdicts(w *sim.World, is func(*machine.Verdict) bool) (all []*machine.Verdict) {
	for _, m := range engine.Each[*machine.Process](w.Global()) {
		for i := range m.Audit.Verdicts {
			if v := &m.Audit.Verdicts[i]; is(v) {
				all = append(all, v)
			}
		}
	}
	return all
}
