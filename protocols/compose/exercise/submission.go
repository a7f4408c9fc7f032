package exercise

import (
	"slices"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

// DefaultSeed is the seed of every grade on an exercise's page, so that a design's figures change only if the design does.
const DefaultSeed = 1

// Seed returns the seed that a secret stands for: its 32-bit FNV-1a hash, or DefaultSeed for "".
func Seed(secret string) uint64 {
	if secret == "" {
		return DefaultSeed
	}
	hash := uint32(2166136261)
	for _, b := range []byte(secret) {
		hash = (hash ^ uint32(b)) * 16777619
	}
	return uint64(hash)
}

// eventLimit bounds a run, and so the time that a grade takes. The reference designs need less than a quarter of it.
const eventLimit = 150_000

// A Submission is a design with everything that its exercise fixes put in place.
type Submission struct {
	Exercise *Exercise
	Notes    []string // what was changed in the learner's declarations

	head      string // the system line and the declarations
	script    *scenario.Script
	visitors  string // their name
	flow      *flow
	inventory inventory
	trials    []trial
}

// Submit prepares a design for grading. It uses the text's parts and services, and their settings on the system line. The error says why
// the design can't be graded, and is a *scenario.Error.
func (e *Exercise) Submit(text string, seed uint64) (*Submission, error) {
	d, err := readDraft(text)
	if err != nil {
		return nil, err
	}
	entries, asks, err := e.entries(d.plan)
	if err != nil {
		return nil, err
	}
	s := &Submission{Exercise: e, flow: trace(d, entries)}
	audit := ""
	if e.record != nil {
		if s.inventory, err = e.record.inventory(s.flow, d); err != nil {
			return nil, err
		}
		audit = e.record.handler(s.flow, s.inventory)
	}
	d.fixPrices()
	system := systemLine(seed) + say.Sprintf(" limit=%d", eventLimit) + d.fixSettings(e.fixed)
	for i, r := range e.routes {
		d.requireWork(entries[i], r.work)
	}
	name := d.dropVisitors()
	s.head = system + "\n" + d.declarations() + "\n\n" + e.declareVisitors(name, asks) + audit
	s.Notes, s.visitors = d.notes, name
	if s.script, err = scenario.Parse(s.head, compose.Lookup(nil)); err != nil {
		return nil, errorAt(0, "the design can't be run with the exercise's visitors: %s", scenario.OnLine(0, err).Text)
	}
	s.trials = e.withoutDroppedTargets(e.trials(s.flow, s.inventory))
	return s, nil
}

func errorAt(line int, format string, args ...any) error {
	return &scenario.Error{Line: line, Text: say.Sprintf(format, args...)}
}

func planOf(s *scenario.Script) *plan.Plan { return s.Cluster.Protocol.System.Plan.(*plan.Plan) }

// entries finds the handler at which each route enters the design, and the words that ask for it.
func (e *Exercise) entries(p *plan.Plan) (handlers []*plan.Step, asks []string, err error) {
	for _, r := range e.routes {
		service, name := askedByVisitors(p, r.name)
		if service == nil {
			service, name = outermost(p, r.name), r.name
		}
		if service == nil {
			return nil, nil, errorAt(0, "no service handles the visitors' %s requests; add a service with the handler `on %s`", r.name, r.name)
		}
		handlers, asks = append(handlers, service.Route(name)), append(asks, service.Name+" "+name)
	}
	return handlers, asks, nil
}

// askedByVisitors returns the first service and route that the learner's own visitors ask in their handler for a route, if any.
func askedByVisitors(p *plan.Plan, route string) (*plan.Service, string) {
	for _, s := range p.Services {
		h := s.Route(route)
		if !s.Visitors || h == nil {
			continue
		}
		for _, step := range s.Steps {
			if step.Verb == design.Ask && h.Line < step.Line && step.Line <= h.LastLine {
				return step.Service, step.Route.Value
			}
		}
	}
	return nil, ""
}

// outermost returns the first service that has a route for which no other service asks it, or nil.
func outermost(p *plan.Plan, route string) *plan.Service {
	for _, s := range p.Services {
		asked := func(step *plan.Step) bool { return step.Service == s && step.Route.Value == route }
		asks := func(other *plan.Service) bool { return !other.Visitors && slices.ContainsFunc(other.Steps, asked) }
		if !s.Visitors && s.Route(route) != nil && !slices.ContainsFunc(p.Services, asks) {
			return s
		}
	}
	return nil
}
