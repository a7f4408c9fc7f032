package inspect

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/findings"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// The names of the counts that judge keys and routes. Each but overwritten is also a goal.
const (
	droppedWrites = "dropped-writes"
	doubleBooked  = "double-booked"
	emptyReads    = "empty-reads"
	overwritten   = "overwritten"
	refused       = "refused"
)

// An Availability is the share of one route's requests that were served: confirmed, or refused by design.
type Availability struct {
	Route          string // "book", or "book from bots" if several populations send it
	Served, Failed int
	First          string // the first failed request, or ""
}

// An Outage is a stretch in which more than a fifth of a route's requests failed.
type Outage struct {
	Route        string      // as in Availability
	Start, End   engine.Time // when the first and the last failed request began
	Sent, Failed int
	Always       bool   // the route served no request in the whole run
	First        string // the first failed request
}

// A judgment has the findings of a run, by the name of their count.
type judgment struct {
	*findings.Run
	routes    []findings.Route
	by        map[string][]findings.Finding
	stores    bool // otherwise the design only models load, and empty reads are no harm
	undecided bool // some overwritten keys may be double bookings
}

func judgmentOf(w *sim.World) *judgment {
	run := findings.Of(planOf(w.Protocol()), w.Evidence())
	j := &judgment{Run: run, routes: run.Routes(), stores: planOf(w.Protocol()).Stores()}
	j.by = map[string][]findings.Finding{droppedWrites: run.Writes().Dropped, emptyReads: run.EmptyReads()}
	for _, key := range run.SharedKeys() {
		name := doubleBooked
		if !key.Exclusive {
			name, j.undecided = overwritten, j.undecided || !key.Expected
		}
		j.by[name] = append(j.by[name], key.Finding)
	}
	for _, route := range j.routes {
		j.by[refused] = append(j.by[refused], route.Refused...)
	}
	return j
}

// about returns a count's finding about a request, or nil.
func (j *judgment) about(name string, op engine.OpID) *findings.Finding {
	if i := slices.IndexFunc(j.by[name], func(f findings.Finding) bool { return f.Op == op }); i >= 0 {
		return &j.by[name][i]
	}
	return nil
}

func (j *judgment) harms(name string) bool {
	return name == droppedWrites || name == doubleBooked || name == emptyReads && j.stores
}

// ops returns the requests of a count, as a set.
func (j *judgment) ops(name string) map[engine.OpID]bool {
	set := map[engine.OpID]bool{}
	for _, f := range j.by[name] {
		set[f.Op] = true
	}
	return set
}

// addTo adds the counts that are above 0, each at its rank, and the availability of each route.
func (j *judgment) addTo(r *Results, ops []sim.Op) {
	r.Undecided = j.undecided
	for _, name := range []string{droppedWrites, doubleBooked, emptyReads, overwritten, refused} {
		found := j.by[name]
		if found == nil {
			continue
		}
		c := Count{Name: name, Harm: j.harms(name), Route: ops[found[0].Op-1].In.(machine.Visit).Route, Example: found[0].Text}
		for _, f := range found {
			c.IDs = append(c.IDs, machine.RequestID(f.Op))
		}
		r.insert(c)
	}
	for _, route := range j.routes {
		a := Availability{Route: route.Name, Served: route.Confirmed + len(route.Refused), Failed: len(route.Failed)}
		if route.Visitors != "" {
			a.Route += " from " + route.Visitors
		}
		if a.Failed > 0 {
			a.First = machine.RequestID(route.Failed[0])
		}
		r.Availability = append(r.Availability, a)
		for _, o := range route.Outages {
			r.Outages = append(r.Outages, Outage{a.Route, o.Start, o.End, o.Sent, o.Failed, a.Served == 0, machine.RequestID(o.First)})
		}
	}
}

// insert adds a count at its rank, the worst first.
func (r *Results) insert(c Count) {
	ranks := []string{"lost", droppedWrites, doubleBooked, "duplicated", "stale", "partial", emptyReads, "applied", "waiting",
		overwritten, refused, "unchecked", "failed"}
	at := slices.IndexFunc(r.Counts, func(other Count) bool { return slices.Index(ranks, other.Name) > slices.Index(ranks, c.Name) })
	r.Counts = slices.Insert(r.Counts, at, c) // failed is always there
}

// applyKeyTargets lets a target for double-booked say what overwritten keys are. If it is missed, they are double bookings.
func (r *Results) applyKeyTargets(w *sim.World, script *scenario.Script) {
	if script == nil {
		return
	}
	for _, item := range script.Branch(scenario.Main).Items {
		target, ok := item.Do.(scenario.Expect)
		if !ok || !strings.HasPrefix(target.Text(), doubleBooked+" ") {
			continue
		}
		r.Undecided = false
		at := slices.IndexFunc(r.Counts, func(c Count) bool { return c.Name == overwritten })
		if met, _ := target.Judge(w); met || at < 0 {
			continue
		}
		c := r.Counts[at]
		r.Counts = slices.Delete(r.Counts, at, at+1)
		if i := slices.IndexFunc(r.Counts, func(c Count) bool { return c.Name == doubleBooked }); i >= 0 {
			r.Counts[i].IDs = append(r.Counts[i].IDs, c.IDs...)
		} else {
			c.Name, c.Harm = doubleBooked, true
			r.insert(c)
		}
	}
}

// judgeByKey sets a path's outcome if one of the judgment's counts has the request, and marks the result that shows it.
func (p *Path) judgeByKey(j *judgment, op engine.OpID, names ...string) bool {
	for _, name := range names {
		f := j.about(name, op)
		if f == nil {
			continue
		}
		p.Outcome, p.Harmed = f.Text+".", j.harms(name)
		for i := len(p.Steps) - 1; i >= 0 && p.Harmed && f.Part != nil; i-- {
			if p.Steps[i].source == f.Part.Name {
				p.Steps[i].Tone = Harm
				break
			}
		}
		return true
	}
	return false
}
