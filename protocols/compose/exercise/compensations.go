package exercise

import "slices"

// aimAtCompensations finds a saga's compensations. They run only after a step has failed, and have something to undo only if that step is a
// later one. So they are tried while the last step's part is down, and that step's own compensation is left out.
func (f *flow) aimAtCompensations() {
	var untried []*call
	for _, c := range f.calls {
		if c.primary == nil || c.verb == reads {
			continue
		}
		var last *call // the first call to the part that a request reaches last
		saga := false
		for i, step := range f.calls {
			if !slices.Contains(step.fallbacks, c) {
				continue
			}
			saga = saga || slices.ContainsFunc(step.fallbacks, func(o *call) bool { return step.verb != reads && o.Part == step.Part && o.undoes() })
			if !slices.ContainsFunc(f.calls[:i], func(o *call) bool { return o.Part == step.Part }) {
				last = step
			}
		}
		if !saga || last == nil {
			continue
		}
		if c.primary, c.compensates = last.Part, true; c.Part == last.Part {
			untried = append(untried, c)
		}
	}
	untried = append(untried, f.aimAtRecovery()...)
	f.calls = slices.DeleteFunc(f.calls, func(c *call) bool { return slices.Contains(untried, c) })
}

// aimAtRecovery does the same for a periodic job that repeats a saga's compensations. It returns the job's other writes.
func (f *flow) aimAtRecovery() (untried []*call) {
	for _, s := range f.services {
		if len(s.Routes) > 0 || len(s.Periodic) == 0 {
			continue
		}
		var others []*call
		recovers := false
		for _, c := range f.calls {
			if c.service != s || c.verb == reads || c.compensates {
				continue
			}
			i := slices.IndexFunc(f.calls, func(o *call) bool { return o.compensates && o.Part == c.Part && o.verb == c.verb })
			if i < 0 || f.calls[i].primary == c.Part {
				others = append(others, c)
			} else {
				c.primary, c.compensates, recovers = f.calls[i].primary, true, true
			}
		}
		if recovers {
			untried = append(untried, others...)
		}
	}
	return untried
}

func (c *call) undoes() bool { return c.verb == refunds || c.verb == deletes }

// compensationName is "the refund" or "the compensation in stock".
func (c *call) compensationName() string {
	name := "the compensation in " + c.Part.Name
	if c.verb == refunds {
		name = "the refund"
	}
	if len(c.service.Periodic) > 0 && len(c.service.Routes) == 0 {
		name += " by " + c.service.Name
	}
	return name
}
