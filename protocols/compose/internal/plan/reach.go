package plan

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
)

// A PartSet has a bit for each part, by its index.
type PartSet uint32

// Set returns the set that has only this part.
func (p *Part) Set() PartSet { return 1 << p.Index }

// reach visits a step, the steps inside it, and the handlers that they ask, in the order of their lines.
func (s *Step) reach(seen map[*Step]bool, visit func(*Step)) {
	if seen[s] {
		return
	}
	seen[s] = true
	if visit(s); s.Verb == design.Ask {
		s.Service.Route(s.Route.Value).reach(seen, visit)
	}
	for _, inner := range slices.Concat(s.Body, s.Else) {
		inner.reach(seen, visit)
	}
}

// calls lists the calls that a step can make.
func (s *Step) calls() (all []*Step) {
	s.reach(map[*Step]bool{}, func(c *Step) {
		if c.Verb == design.Call {
			all = append(all, c)
		}
	})
	return all
}

// Source returns the part that gives a call or an ask its result, and the table if there is one. It is nil for an ask that makes no call.
func (s *Step) Source() (part *Part, table string) {
	for _, c := range s.calls() {
		part, table = c.Part, c.use.Table
	}
	return part, table
}

// trace works out what an audit has to know: which reads are counts, which tables are outboxes, and where unfinished work can lead.
func (p *Plan) trace() {
	for _, s := range p.Steps {
		if s.Verb == design.Call {
			s.ByKey = slices.Contains(s.Variables, "key")
			s.ByID = slices.ContainsFunc(s.Variables, func(name string) bool { return name != "key" })
		}
	}
	for _, s := range p.Steps {
		s.Counts = s.use.Counts || s.Verb == design.Call && slices.ContainsFunc(p.Steps, s.readsCounterOf)
	}
	for _, s := range p.Steps {
		for _, c := range s.calls() {
			if s.Calls |= c.Part.Set(); s.Verb == design.Ask { // its result is that of the last call
				s.Counts, s.ByID, s.ByKey = c.Counts, c.ByID, c.ByKey
			}
		}
	}
	takers := make([][]*Step, len(p.Parts)) // the handlers that take each part's jobs
	for _, service := range p.Services {
		p.Lingers = p.Lingers || service.Proxy != nil
		for _, s := range service.Steps {
			switch {
			case s.Verb == design.On && s.Part != nil:
				takers[s.Part.Index], p.Lingers = append(takers[s.Part.Index], s), true
			case s.Verb == design.Every:
				for _, poll := range polls(s.calls()) {
					takers[poll.Part.Index], poll.Part.Polls = append(takers[poll.Part.Index], s), append(poll.Part.Polls, poll.form)
				}
				p.Lingers = true
			case !service.Visitors && (s.Verb == design.Try || s.Verb == design.Retry || s.Verb == design.Guard):
				p.Lingers = true
			}
		}
	}
	for range p.Parts { // no chain of parts is longer
		for i, part := range p.Parts {
			if part.Kind.Defers {
				part.Feeds |= part.Set()
			}
			for _, h := range takers[i] {
				part.Feeds |= p.Affected(h.Calls)
			}
		}
	}
}

// Affected returns some parts, and those that their jobs can reach.
func (p *Plan) Affected(called PartSet) PartSet {
	all := called
	for _, part := range p.Parts {
		if called&part.Set() != 0 {
			all |= part.Feeds
		}
	}
	return all
}

// readsCounterOf reports whether another call increments what this one reads, for each request or key.
func (s *Step) readsCounterOf(other *Step) bool {
	return other.use.Increments && other.Part == s.Part && other.use.Table == s.use.Table && (s.ByID || s.ByKey) && (other.ByID || other.ByKey) &&
		(s.use.Table != "" || s.keyWord() == other.keyWord())
}

func (s *Step) keyWord() string {
	for _, w := range s.Command {
		if w.Key == "key" {
			return w.Value
		}
	}
	return ""
}

// polls returns a periodic handler's calls that take jobs from an outbox: a table that the handler scans, and whose rows it then
// deletes, or updates so that the scan no longer finds them.
func polls(calls []*Step) []*Step {
	return slices.DeleteFunc(slices.Clone(calls), func(scan *Step) bool {
		return !scan.use.Scans || !scan.constant || !slices.ContainsFunc(calls, func(c *Step) bool {
			return c.Part == scan.Part && c.use.Table == scan.use.Table && (c.use.Deletes || c.use.Updates && scan.use.Filters)
		})
	})
}
