package compose

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// An arrow stands for the statements that connect two components. It points the way the request or the record goes.
type arrow struct {
	From, To string
	Label    string // its routes or commands
	Line     int    // of the first statement, counted from the system line
}

// arrows lists the call graph's edges, each once.
func arrows(p *plan.Plan) (all []arrow) {
	add := func(from, to, label string, line int) {
		i := slices.IndexFunc(all, func(a arrow) bool { return a.From == from && a.To == to })
		if i < 0 {
			all = append(all, arrow{from, to, label, line})
		} else if a := &all[i]; label != "" && !slices.Contains(strings.Split(a.Label, ", "), label) {
			a.Label = strings.TrimPrefix(a.Label+", "+label, ", ")
		}
	}
	for _, s := range p.Services {
		if s.Proxy != nil {
			add(s.Proxy.Name, s.Name, "", s.Line)
		}
		inAudit := false
		polled := polledBy(s)
		for _, step := range s.Steps {
			if step.Verb == design.On || step.Verb == design.Every {
				inAudit = s.Visitors && plan.IsAudit(step.Target.Value)
			}
			switch {
			case inAudit: // the audit is no part of the design
			case step.Verb == design.Ask && step.Service.Proxy != nil:
				add(s.Name, step.Service.Proxy.Name, step.Route.Value, step.Line)
			case step.Verb == design.Ask:
				add(s.Name, step.Service.Name, step.Route.Value, step.Line)
			case step.Verb == design.Call && step.Part == polled:
				add(polled.Name, s.Name, "poll", step.Line)
			case step.Verb == design.Call:
				add(s.Name, step.Part.Name, step.Command[0].Value, step.Line)
			case step.Verb == design.On && step.Part != nil:
				add(step.Part.Name, s.Name, "consume", step.Line)
			}
		}
	}
	return all
}

// polledBy returns the part whose rows a relay goes through, or nil. A relay is a service that takes no requests, and has a periodic
// handler in which each follows a call.
func polledBy(s *plan.Service) *plan.Part {
	if len(s.Routes) > 0 {
		return nil
	}
	for _, h := range s.Periodic {
		block := h.Body
		for len(block) == 1 {
			block = block[0].Body
		}
		if len(block) > 1 && block[0].Verb == design.Call && block[1].Verb == design.Each {
			return block[0].Part
		}
	}
	return nil
}

// tiers gives each component a column: the length of the longest path to it that closes no cycle. A service that nothing calls starts in
// the column after the visitors.
func tiers(p *plan.Plan, edges []arrow) map[string]int {
	tier := map[string]int{}
	var visit func(name string, column int, path []string)
	visit = func(name string, column int, path []string) {
		if known, ok := tier[name]; ok && known >= column || slices.Contains(path, name) {
			return
		}
		tier[name] = column
		for _, a := range edges {
			if a.From == name {
				visit(a.To, column+1, append(path, name))
			}
		}
	}
	for _, m := range p.Machines {
		if _, placed := tier[componentOf(m)]; !placed && m.Service != nil && m.Service.Visitors {
			visit(m.Service.Name, 0, nil)
		} else if !placed {
			visit(componentOf(m), 1, nil)
		}
	}
	return tier
}

func componentOf(m *plan.Machine) string {
	if m.Service != nil {
		return m.Service.Name
	}
	return m.Seats[0].Part.Name
}

// stage draws a box for each part and service, laid out by the call graph. A circuit breaker has no machines, and shows in the boxes of
// the services that use it.
func stage(p *plan.Plan) func(*engine.Scene) {
	edges := arrows(p)
	tier := tiers(p, edges)
	return func(s *engine.Scene) {
		for _, m := range p.Machines {
			name := componentOf(m)
			card := s.Card(m.ID, m.Name, engine.WorkerIcon, tier[name]).Named().In(s.Group(name))
			if card.NodeStatus(); m.Service == nil {
				card.Icon = m.Seats[0].Part.Kind.Icon
				continue
			}
			if process, ok := engine.Find[*machine.Process](s.Running, m.ID); ok {
				card.Busy, card.Queued = process.Load()
			}
			if m.Service.Visitors {
				card.Icon = engine.UsersIcon
			}
		}
		for _, part := range p.Parts {
			if len(part.Servers) > 0 {
				box := s.Group(part.Name)
				box.Kind, box.Note = part.Kind.Title, caption(part, s.Running)
				s.Link(box.End(), box.End(), engine.PeerLink, "").State = engine.QuietLink
			}
		}
		for _, service := range p.Services {
			describeService(s.Group(service.Name), service, s.Running)
			for _, step := range service.Steps { // for the audit's reads, which have no arrow
				if step.Verb == design.Call && service.Visitors {
					s.Link(engine.AtName(service.Name), engine.AtName(step.Part.Name), engine.DataLink, "").State = engine.QuietLink
				}
			}
		}
		for _, a := range edges {
			s.Link(engine.AtName(a.From), engine.AtName(a.To), engine.DataLink, a.Label)
		}
	}
}

// describeService gives a service's box its live number: the most urgent of an open circuit, a queue and the requests handled.
func describeService(box *engine.Group, service *plan.Service, g *engine.Global) {
	up, queued, handled, tripped := 0, 0, 0, false
	for _, m := range service.Machines {
		for _, earlier := range g.Past {
			if earlier.ID == m.ID {
				handled += earlier.Kept.(*machine.Legacy).Succeeded
			}
		}
		process, ok := engine.Find[*machine.Process](g, m.ID)
		if !ok {
			continue
		}
		_, waiting := process.Load()
		up, queued, handled = up+1, queued+waiting, handled+process.Counts.Succeeded
		for _, seat := range m.Seats {
			if seat.Use == plan.Inline {
				own := &engine.Global{IDs: []engine.NodeID{seat.ID}, Nodes: []engine.Node{machine.Guest(process, seat)}, Stepped: -1}
				goal := headline(seat.Part)
				tripped = tripped || goal != nil && goal.Amount(own, goal.Form) > 0
			}
		}
	}
	box.Kind, box.Note = "service", engine.Sprint("% handled", handled)
	if service.Visitors {
		box.Kind, box.Note = "visitors", engine.Sprint("% confirmed", handled)
	}
	switch {
	case up == 0:
		box.Note, box.Mark = "down", engine.Undone
	case tripped:
		box.Note, box.Mark = "circuit open", engine.Undone
	case queued > 0:
		box.Note, box.Mark = engine.Sprint("% queued", queued), engine.Doubtful
	}
}

// headline returns the goal that a part's box shows, or nil.
func headline(part *plan.Part) *engine.Goal { return goalOf(part, part.Kind.Headline) }

func goalOf(part *plan.Part, name string) *engine.Goal {
	for i := range part.Protocol.Goals {
		if goal := &part.Protocol.Goals[i]; goal.Name == name {
			return goal
		}
	}
	return nil
}

// caption is the live number on a part's box.
func caption(part *plan.Part, g *engine.Global) string {
	goal := headline(part)
	if goal == nil {
		return ""
	}
	own := machine.Within(part, g)
	if instead := part.Kind.Instead; instead != nil {
		measure := func(name string) int64 {
			other := goalOf(part, name)
			return other.Amount(own, other.Form)
		}
		if text := instead(measure); text != "" {
			return text
		}
	}
	if goal.Unmeasured != nil && goal.Unmeasured(own) != "" {
		return engine.Sprint(part.Kind.Caption, "–")
	}
	text := engine.Sprint(part.Kind.Caption, goal.Amount(own, goal.Form))
	if group := slowestGroup(part, own); group != "" {
		text += " (" + group + ")"
	}
	return text
}
