package plan

import "slices"

// WatchesKeys reports whether any route reads a key that another writes, so that its reads can be stale.
func (p *Plan) WatchesKeys() bool {
	return slices.ContainsFunc(p.Steps, func(s *Step) bool { return s.Reach != nil && s.Reach.Watched != nil })
}

// traceReads sets each read's Fallbacks, and what each of the visitors' routes watches. The routes must have their Reach.
func (p *Plan) traceReads() {
	var routes []*Step
	for _, s := range p.Steps {
		if s.Reach != nil && !IsAudit(s.Target.Value) {
			routes = append(routes, s)
		}
		for _, next := range s.onMiss {
			for _, call := range next.calls() {
				if call.Purpose == Finds {
					s.Fallbacks = append(s.Fallbacks, call.Place)
				}
			}
		}
	}
	for _, reader := range routes {
		for _, read := range reader.Reach.Calls {
			signs := func(s *Step) bool { return s.Holds() && s.Signed() && s.Place == read.Place }
			writes := func(route *Step) bool { return route != reader && slices.ContainsFunc(route.Reach.Calls, signs) }
			if read.Purpose == Finds && slices.ContainsFunc(routes, writes) && !slices.Contains(reader.Reach.Watched, read.Place) {
				reader.Reach.Watched = append(reader.Reach.Watched, read.Place)
			}
		}
	}
}
