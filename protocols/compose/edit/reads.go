package edit

import (
	"slices"

	"quorumlab/protocols/compose/internal/plan"
)

// likelyReads reports whether the handler is for a further route of the visitors, and leads nowhere yet.
func (at site) likelyReads() bool {
	v := at.d.visitors()
	return v != nil && at.h != nil && at.leaf() && slices.Contains(otherRoutes(v, at.d.defaultRoute()), handlerName(at.h))
}

// offerLookups puts first the offers to read what other handlers have put in a store.
func (at site) offerLookups(p *plan.Part) {
	at.offerCount(p, needed)
	at.offerList(p, needed)
	t := templateOf(p.Kind)
	writes := func(s *plan.Step) bool { return at.d.gives(p, t.write)(s) || at.d.gives(p, t.claim)(s) }
	if slices.ContainsFunc(at.d.plan.Steps, writes) && !at.d.onlyAdds(p) {
		at.offerRead(p, needed)
	}
}

// onlyAdds reports whether a store has writes, each of which adds a row under its request's ID whatever the key.
func (d *document) onlyAdds(p *plan.Part) bool {
	t := templateOf(p.Kind)
	adds := d.is(p, t.add, "")
	other := func(s *plan.Step) bool { return !adds(s) && (d.gives(p, t.write)(s) || d.gives(p, t.claim)(s)) }
	return slices.ContainsFunc(d.plan.Steps, adds) && !slices.ContainsFunc(d.plan.Steps, other)
}

// readOf returns the handler's first read of a store by key, or nil.
func (at site) readOf(p *plan.Part) *plan.Step {
	t := templateOf(p.Kind)
	return find(at.h, func(s *plan.Step) bool { return at.d.gives(p, t.read)(s) || at.d.is(p, t.list, "")(s) })
}

// offerRead offers to look up the request's key, or once the handler does, to coalesce those reads.
func (at site) offerRead(p *plan.Part, rank int) {
	const help = "It looks up the request's key."
	d, t := at.d, templateOf(p.Kind)
	title, read, s := d.pattern(p, "read").title(), at.statement(p, "read"), at.readOf(p)
	if s == nil {
		at.offer(p.Name, "read", title, help, rank, at.write(false, read))
		return
	}
	if d.is(p, t.list, "")(s) {
		at.offer(p.Name, "read", title+" by key instead", help, unusual, func() { d.setCode(d.declared(s.Line), read) })
	}
	if !at.checks() {
		at.offerSingleFlight(p, s)
	}
}

// offerList offers to read the rows that were added for the request's key, in place of a read of the key itself.
func (at site) offerList(p *plan.Part, rank int) {
	const help = "It reads up to 20 of the rows that were added for the request's key."
	d, t := at.d, templateOf(p.Kind)
	if t.list == "" || !slices.ContainsFunc(d.plan.Steps, d.is(p, t.add, "")) {
		return
	}
	title, list := d.pattern(p, "list").title(), at.statement(p, "list")
	switch s := at.readOf(p); {
	case s == nil:
		at.offer(p.Name, "list", title, help, rank, at.write(false, list))
	case d.is(p, t.read, drawnKey)(s) && !at.checks():
		at.offer(p.Name, "list", title+" instead", help, rank, func() { d.setCode(d.declared(s.Line), list) })
	}
}
