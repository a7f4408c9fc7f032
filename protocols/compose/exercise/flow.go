package exercise

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A flow is what the visitors' requests can reach in a design, directly, through queues or through tables that an `every` handler
// polls. It tells what to audit and what to break.
type flow struct {
	plan      *plan.Plan
	above     int             // the lines of the learner's text before the declarations
	calls     []*call         // in the order in which a request reaches them
	services  []*plan.Service // likewise
	serving   []*plan.Service // those for which a visitor waits
	asks      []ask
	consumers []consumer

	seen []visit
}

// A call is a call statement, with its variables in terms of the visitor's request.
type call struct {
	*plan.Step
	access
	path
	fallbacks []*call // in the else blocks of the try statements around it
	critical  []*call // if it takes a lock, the calls that are made while that is held

	compensates bool // it undoes a step of a saga; only set for a design's own visitors
}

// A path says how a request reaches a statement.
type path struct {
	service     *plan.Service
	handler     *plan.Step
	audited     bool       // from the first route, or from an `every` handler
	background  bool       // through a queue or an `every` handler
	batch       bool       // in an `every` handler, outside its each: once for many requests
	sure        bool       // every new request that succeeds comes here, unless something fails
	transaction *plan.Step // the block around it, if any
	primary     *plan.Part // the part that has to fail first, if it is in the else block of a try
}

type ask struct{ from, to *plan.Service }

type consumer struct {
	service *plan.Service
	queue   *plan.Part
}

// A scope has a handler's variables, as texts in which $id and $key are the visitor's. $it is what a new request sees when nothing fails.
type scope struct {
	id, key, it string
	named       []variable
	stored      bool // $it is some call's result, so it can differ between requests
}

type variable struct{ name, value string }

// unknown stands for any other value.
const unknown = "$it"

func (s *scope) value(name string) string {
	for _, v := range slices.Backward(append([]variable{{"id", s.id}, {"key", s.key}, {"it", s.it}}, s.named...)) {
		if v.name == name {
			return v.value
		}
	}
	return unknown
}

func (s *scope) store(step *plan.Step, value string) {
	if s.it, s.stored = value, true; step.As != "" {
		s.named = append(slices.Clip(s.named), variable{step.As, value})
	}
}

type visit struct {
	id, key string
	path
}

// maxVisits bounds a trace, since queues can form a cycle in which the values keep growing.
const maxVisits = 400

func trace(d *draft, entries []*plan.Step) *flow {
	f := &flow{plan: d.plan, above: d.above}
	request := scope{id: "$id", key: "$key"}
	if len(entries) > 0 {
		f.enter(entries[0], request, path{audited: true, sure: true})
		entries = entries[1:]
	}
	for _, s := range f.plan.Services {
		for _, h := range s.Periodic {
			if !s.Visitors && slices.ContainsFunc(s.Steps, func(step *plan.Step) bool { return step.Verb == design.Call || step.Verb == design.Ask }) {
				f.enter(h, scope{id: unknown, key: unknown}, path{audited: true, background: true, batch: true, sure: true})
			}
		}
	}
	for _, h := range entries {
		f.enter(h, request, path{})
	}
	return f
}

func add[T comparable](list *[]T, item T) (added bool) {
	if added = !slices.Contains(*list, item); added {
		*list = append(*list, item)
	}
	return added
}

// enter follows a request into a handler, and returns the handler's last $it.
func (f *flow) enter(handler *plan.Step, s scope, p path) string {
	p.service = f.plan.Services[slices.IndexFunc(f.plan.Services, func(s *plan.Service) bool { return slices.Contains(s.Steps, handler) })]
	if p.handler, p.transaction = handler, nil; len(f.seen) == maxVisits || !add(&f.seen, visit{s.id, s.key, p}) {
		return unknown
	}
	if add(&f.services, p.service); !p.background {
		add(&f.serving, p.service)
	}
	if handler.Part != nil {
		add(&f.consumers, consumer{p.service, handler.Part})
	}
	first := len(f.calls)
	f.walk(handler.Body, &s, p)
	markCriticalSections(handler, f.calls[first:])
	return s.it
}

func (f *flow) walk(block []*plan.Step, s *scope, p path) {
	for _, step := range block {
		switch inner := p; step.Verb {
		case design.Ask:
			add(&f.asks, ask{p.service, step.Service})
			s.store(step, f.enter(step.Service.Route(step.Route.Value), scope{id: s.id, key: s.key, it: s.it, stored: s.stored}, p))
		case design.Call:
			f.call(step, s, p)
		case design.Try:
			f.try(step, s, p)
		case design.Missing, design.Above:
			f.branch(step, s, p)
		case design.Transaction:
			inner.transaction = step
			f.walk(step.Body, s, inner)
		case design.Each:
			inner.batch = p.batch && !strings.Contains(s.it, "$id")
			s.store(step, s.it)
			f.walk(step.Body, s, inner)
		default:
			f.walk(step.Body, s, p)
		}
	}
}

func (f *flow) call(step *plan.Step, s *scope, p path) {
	command, err := step.Fill(s.value)
	if err != nil { // a number is a variable, as in amount=$it
		command, _ = step.Fill(func(name string) string {
			if value := s.value(name); value != "" && value != unknown {
				return value
			}
			return "1"
		})
	}
	c := &call{Step: step, access: accessOf(f.plan, step.Part, command), path: p}
	s.store(step, f.result(c))
	f.calls = append(f.calls, c)
	for _, next := range step.Part.Subscriptions {
		p.background = true
		f.enter(next.Handler, scope{id: c.value, key: c.key}, p)
	}
}

// result is what a call returns to a new request when nothing fails.
func (f *flow) result(c *call) string {
	own := only(c.key, "$id")
	for _, w := range f.calls {
		switch {
		case c.column == "" || w.verb == reads || w.Part != c.Part || w.table != c.table:
		case c.key != "" && c.key != w.key || c.verb == reads && c.value != "" && c.value != w.value:
		case c.column == "id":
			return w.key
		case c.column == "value" && strings.Contains(w.value, "$"):
			return w.value
		default:
			return unknown
		}
	}
	switch {
	case own && c.verb == reads && (c.column == "count" || isProvider(c.Part)):
		return "0"
	case own && c.verb == reads:
		return ""
	case own && (c.verb == "incr" || c.verb == inserts && isSQL(c.Part) && c.column == ""):
		return "1"
	}
	return unknown
}

func (f *flow) try(step *plan.Step, s *scope, p path) {
	first, other := len(f.calls), *s
	f.walk(step.Body, s, p)
	last := len(f.calls)
	if other.it, other.stored, p.sure = "", true, false; first < last {
		p.primary = f.calls[first].Part
	}
	f.walk(step.Else, &other, p)
	for _, c := range f.calls[first:last] {
		c.fallbacks = append(c.fallbacks, f.calls[last:]...)
	}
}

// branch follows both blocks of a missing or an above. One of them is sure if the other fails, or if $it is known. Before the first
// call, one block can never run. That is a bug, so its writes count as sure too.
func (f *flow) branch(step *plan.Step, s *scope, p path) {
	fails := func(block []*plan.Step) bool { return len(block) > 0 && block[len(block)-1].Verb == design.Fail }
	n, _ := strconv.Atoi(s.it)
	taken, known := step.Verb == design.Missing && s.it == "" || step.Verb == design.Above && n > step.N, s.it != unknown
	if fails(step.Body) || fails(step.Else) {
		taken, known = fails(step.Else), true
	}
	before := *s
	for i, block := range [][]*plan.Step{step.Body, step.Else} {
		inside, inner := before, p
		inner.sure = p.sure && (known && taken == (i == 0) || !before.stored)
		if f.walk(block, &inside, inner); taken == (i == 0) {
			*s = inside
		}
	}
	if !known {
		s.it = unknown
	}
}

// line is a call's line in the learner's text.
func (f *flow) line(c *call) int { return f.above + c.Line }

func isProvider(part *plan.Part) bool { return part.Protocol.Name == "payments" }

// parts lists the parts that requests reach: all, or those of some kinds. The kinds are those of the icons.
func (f *flow) parts(kinds ...engine.Icon) (parts []*plan.Part) {
	reach := func(part *plan.Part) {
		if part != nil && (kinds == nil || slices.Contains(kinds, part.Kind.Icon)) {
			add(&parts, part)
		}
	}
	for _, c := range f.calls {
		reach(c.Part)
	}
	for _, s := range f.services {
		reach(s.Proxy)
	}
	return parts
}
