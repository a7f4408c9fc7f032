// Package findings judges a system's run by route and by key, from the evidence that its processes keep. It needs no trace, so goals,
// the canvas and the command line all get the same answer.
//
// The audit only asks whether something is stored for a request. That misses harm between requests, which this package finds by
// joining the visitors' outcomes with the services' writes and reads. Its terms:
//
//   - A slot is one key in one table of one part.
//   - A hold is a confirmed request's right to a slot, which it has written or should have: see [plan.Hold].
//   - A release is a write that frees a slot, such as a delete.
//   - A sighting is another value that an audit has read under a request's key.
//
// For example, o1 and o2 book the same key. Each checks that it is free, and then writes its own ID there. Both pass the check, and
// both are confirmed. [Run.SharedKeys] finds two holds on one slot with no release between them. The check makes them exclusive, so
// that is a double booking; without the check it could be an update. [Run.Writes] finds confirmed writes that were not stored, and
// [Run.StaleReads] finds reads that missed a write which was confirmed before they began.
//
// If o1 pauses after its check and times out, only o2 is confirmed, and o1 overwrites it when it resumes. No key is shared then, but
// [Run.Writes] finds that o2 was not stored.
package findings

import (
	"cmp"
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Run is the evidence of all processes, including those that have exited, sorted by request.
type Run struct {
	plan     *plan.Plan
	global   *engine.Global
	requests []*request // in the order of their IDs
	byOp     map[engine.OpID]*request
	writes   []machine.Write // in no particular order
}

// A request is a visit, and what the machines did with it.
type request struct {
	machine.VisitRecord
	route    *plan.Step
	visitors *plan.Service
	waited   engine.Time // for its response so far, if it is open; 0 if its visitor has crashed

	denial    *machine.Denial // the last
	writes    []*machine.Write
	lookups   []machine.Lookup
	sightings []machine.Sighting
}

func (q *request) id() string      { return machine.RequestID(q.Op) }
func (q *request) confirmed() bool { return q.Outcome == machine.WasConfirmed }
func (q *request) answered() bool  { return q.confirmed() || q.cause().Kind == machine.Refusal }

// A Finding is about one request.
type Finding struct {
	Op   engine.OpID
	Text string     // a clause that starts with the request's ID
	Part *plan.Part // where it happened; may be nil
}

// Of gathers the evidence in a state, which must have its Past.
func Of(p *plan.Plan, g *engine.Global) *Run {
	r := &Run{plan: p, global: g, byOp: map[engine.OpID]*request{}}
	var all []*machine.Evidence
	add := func(id engine.NodeID, e *machine.Evidence, now engine.Time) {
		all, r.writes = append(all, e), append(r.writes, e.Writes...)
		for _, v := range e.Visits {
			q := &request{VisitRecord: v, route: p.Steps[v.Handler], visitors: p.Machine(id).Service, waited: max(0, now-v.Start)}
			r.requests, r.byOp[v.Op] = append(r.requests, q), q
		}
	}
	for _, earlier := range g.Past {
		add(earlier.ID, &earlier.Kept.(*machine.Legacy).Evidence, 0)
	}
	for id, process := range engine.Each[*machine.Process](g) {
		add(id, &process.Evidence, process.Now())
	}
	r.requests = order.Func(r.requests, func(a, b *request) int { return cmp.Compare(a.Op, b.Op) })
	for _, e := range all {
		r.file(e)
	}
	return r
}

// file gives each request its share of a process's evidence.
func (r *Run) file(e *machine.Evidence) {
	for i := range e.Denials {
		d := &e.Denials[i]
		if q := r.byOp[d.Op]; q != nil && (q.denial == nil || q.denial.At <= d.At) {
			q.denial = d
		}
	}
	for i := range e.Writes {
		if q := r.byOp[e.Writes[i].Op]; q != nil {
			q.writes = append(q.writes, &e.Writes[i])
		}
	}
	for _, l := range e.Lookups {
		// A service can't tell an audit's request from the visitor's.
		if q := r.byOp[l.Op]; q != nil && slices.Contains(q.route.Reach.Calls, r.plan.Steps[l.Step]) {
			q.lookups = append(q.lookups, l)
		}
	}
	for _, s := range e.Sightings {
		if q := r.byOp[s.Op]; q != nil {
			q.sightings = append(q.sightings, s)
		}
	}
}

// EmptyReads lists the reads of each route whose reads have never found anything.
func (r *Run) EmptyReads() (all []Finding) {
	finds := map[string]bool{}
	for _, q := range r.requests {
		if slices.ContainsFunc(q.lookups, func(l machine.Lookup) bool { return l.Found }) {
			finds[q.route.Target.Value] = true
		}
	}
	for _, q := range r.requests {
		route := q.route.Target.Value
		if finds[route] || !q.answered() || q.lookups == nil {
			continue
		}
		part := r.plan.Steps[q.lookups[len(q.lookups)-1].Step].Part
		all = append(all, Finding{q.Op, q.id() + " found nothing in " + part.Name + ", and neither did any other " + route + " request", part})
	}
	return all
}
