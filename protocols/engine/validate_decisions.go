package engine

import "slices"

// validateDecisions checks that a decide line can name every decision and option. The conformance suite checks Option.Waives, because
// a copy of a protocol may drop its invariants.
func (p *Protocol) validateDecisions(fail func(string, ...any)) {
	isWord := func(name string) bool { return name != "" && Hyphens(name) == name && Quote(name) == name }
	var names []string
	for _, d := range p.Decisions {
		if !isWord(d.Name) || d.Help == "" || len(d.Options) < 2 {
			fail("decision %q: expected a name of one lower-case word, help and at least two options", d.Name)
		}
		if slices.Contains(names, d.Name) {
			fail("two decisions are called %s", d.Name)
		}
		names = append(names, d.Name)
		for k, o := range d.Options {
			if !isWord(o.Name) {
				fail("decision %s: option %q: expected a name of one lower-case word", d.Name, o.Name)
			}
			if d.Option(o.Name) != &d.Options[k] {
				fail("decision %s: two options are called %s", d.Name, o.Name)
			}
		}
	}
}

// validateRoleplay checks that a Roleplay, if there is one, has every part that a page shows.
func (p *Protocol) validateRoleplay(fail func(string, ...any)) {
	r := p.Roleplay
	if r == nil {
		return
	}
	for _, part := range []struct {
		name    string
		missing bool
	}{
		{"Protocol.Decisions", len(p.Decisions) == 0}, {"Guarantee", r.Guarantee == ""}, {"Seats", len(r.Seats) == 0},
		{"Rounds", len(r.Rounds) == 0}, {"Knows", r.Knows == nil}, {"Says", r.Says == nil}, {"Outcome", r.Outcome == nil},
	} {
		if part.missing {
			fail("roleplay: %s is missing", part.name)
		}
	}
	for i, s := range r.Seats {
		known := slices.ContainsFunc(p.Roles, func(role Role) bool { return role.Letter == s.Node.Letter() })
		if !known || s.Name == "" || s.Role == "" || s.Job == "" {
			fail("roleplay: seat %d: expected one of the protocol's nodes, a name, a role and a job", i+1)
		}
		if slices.ContainsFunc(r.Seats[:i], func(other Seat) bool { return other.Node == s.Node }) {
			fail("roleplay: %v has two seats", s.Node)
		}
	}
	for i, round := range r.Rounds {
		if round.Title == "" || round.Intro == "" || round.Scenario == nil || round.Variants < 0 {
			fail("roleplay: round %d: expected a title, an intro, a scenario and Variants of at least 0", i+1)
		}
	}
}
