package machine

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
)

// effects are the reads of an audit that found one request, and the reads that should have.
type effects struct {
	vars           *vars
	found, missing []*plan.Step
	absent         bool // the last read did not find it
}

// upToAbsence ends a chain of reads at a count of 0. `missing` and `else` go on after it, although it has not found the request.
func (p *Process) upToAbsence(v vars) vars {
	for i, r := range v.Readings {
		if r.Value != "0" || !p.plan.Steps[r.Step].Counts || i == len(v.Readings)-1 || r.Step+1 == len(p.plan.Steps) {
			continue
		}
		if next := p.plan.Steps[r.Step+1]; next.Verb == design.Missing && len(next.Body) == 0 {
			v.It, v.Readings = r.Value, v.Readings[:i+1]
			break
		}
	}
	return v
}

// describeEffects says which effects of a failed or lost request remain, and where.
func (p *Process) describeEffects(v *Verdict, read *vars) {
	e := effects{vars: read}
	for _, r := range read.Readings {
		if step := p.plan.Steps[r.Step]; p.Audit.finds(step, r.Value, read) {
			e.found = append(e.found, step)
		}
	}
	e.scan(p.auditHandler().Body)
	if v.Partial = e.found != nil && e.missing != nil; !v.Partial && !v.Applied {
		return
	}
	var has, lacks []string
	for _, step := range e.found {
		verb := "stored in "
		if part, _ := step.Source(); part != nil {
			if v.Found |= part.Set(); part.Protocol.Name == "payments" {
				verb = "charged at "
			}
		}
		has = append(has, verb+e.place(step))
	}
	for _, step := range e.missing {
		lacks = append(lacks, e.place(step))
	}
	if v.Remains = strings.Join(slices.Compact(has), " and "); v.Applied {
		v.Remains = "still " + v.Remains
	}
	if v.Partial {
		v.Remains += ", and missing from " + strings.Join(slices.Compact(lacks), " and ")
	}
}

// scan lists the reads that did not find the request. A read under `missing` is an alternative to the one before it, so one of them is enough.
func (e *effects) scan(block []*plan.Step) {
	isFallback := func(s *plan.Step) bool {
		return s.Verb == design.Missing && slices.ContainsFunc(s.Body, func(inner *plan.Step) bool { return inner.Calls != 0 })
	}
	for i, s := range block {
		switch {
		case s.Verb == design.Call || s.Verb == design.Ask:
			if e.absent = e.misses(s); e.absent && !(i+1 < len(block) && isFallback(block[i+1])) {
				e.missing = append(e.missing, s)
			}
		case isFallback(s) && e.absent:
			e.scan(s.Body)
		case s.Verb == design.Missing:
			e.scan(s.Else)
		default:
			e.scan(s.Body)
		}
	}
}

// misses reports whether a read for the request returned nothing, or the ID of another request with its key.
func (e *effects) misses(read *plan.Step) bool {
	i := slices.IndexFunc(e.vars.Readings, func(r reading) bool { return r.Step == read.Index })
	if i < 0 || !read.ByID && !read.ByKey || slices.Contains(e.found, read) {
		return false
	}
	value := e.vars.Readings[i].Value
	return isNothing(value) || RequestOf(value) != 0
}

// place names what a read looks at. It includes the table only if that tells two reads apart.
func (e *effects) place(read *plan.Step) string {
	part, table := read.Source()
	if part == nil {
		return read.Target.Value
	}
	for _, other := range slices.Concat(e.found, e.missing) {
		if p, t := other.Source(); p == part && t != table {
			return part.Name + " (" + table + ")"
		}
	}
	return part.Name
}
