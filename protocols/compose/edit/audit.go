package edit

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func visitOf(m moment) (machine.Visit, bool) {
	load, _ := m.action().(sim.Load)
	visit, ok := load.Event.(machine.Visit)
	return visit, ok
}

func auditTargets() []string { return []string{"expect lost = 0", "expect duplicated = 0"} }

const atomicityTarget = "expect partly-applied = 0"

// effectTargets returns the target for a route with several effects, if the audited one has them.
func (d *document) effectTargets() []string {
	if _, effects := d.audited(); len(effects) > 1 {
		return []string{atomicityTarget}
	}
	return nil
}

func (m moment) runsAudit() bool { return m.startsAudit() || m.is("run until=audited") }

func (d *document) auditHandler() *plan.Step {
	if v := d.visitors(); v != nil {
		return v.Route(plan.AuditRoute)
	}
	return nil
}

// effectsOf lists the writes and charges that a handler leads to, each once. It leaves out fallbacks, which a request need not have.
func (d *document) effectsOf(h *plan.Step) (all []*plan.Step) {
	fallback := map[*plan.Step]bool{}
	d.reach(h, func(s *plan.Step) {
		if s.Verb == design.Try {
			walk(s.Else, func(inner *plan.Step) { fallback[inner] = true })
		}
		if read := d.effectOf(s).read; read != "" && !fallback[s] && !slices.ContainsFunc(all, func(other *plan.Step) bool { return d.effectOf(other).read == read }) {
			all = append(all, s)
		}
	})
	return all
}

// audited returns the first of the visitors' routes that leads to a write or a charge, and its effects.
func (d *document) audited() (route string, effects []*plan.Step) {
	if v := d.visitors(); v != nil {
		for _, h := range v.Routes {
			if effects = d.effectsOf(h); effects != nil && !plan.IsAudit(h.Target.Value) {
				return h.Target.Value, effects
			}
		}
	}
	return "", nil
}

// wantedAudit returns the audited route, and the statements that read it back.
func (d *document) wantedAudit() (route string, body []string) {
	route, effects := d.audited()
	return route, d.readBack(effects)
}

// readBack returns the statements that read back some writes, and then some charges.
func (d *document) readBack(effects []*plan.Step) []string {
	var writes, charges []string
	for _, s := range effects {
		if e := d.effectOf(s); e.charges {
			charges = append(charges, e.read)
		} else {
			writes = append(writes, e.read)
		}
	}
	return allOf(append(writes, charges...))
}

// allOf chains reads, so that a request is missing if any of them finds nothing.
func allOf(reads []string) (body []string) {
	for _, read := range reads {
		if body == nil {
			body = []string{read}
		} else {
			body = append(body, "missing", "else", step+read)
		}
	}
	return body
}

// earlierAudit returns the audit that earlier releases wrote, which saved designs still have: it reads the last store and the last charge.
func (d *document) earlierAudit() []string {
	for _, h := range d.visitors().Routes {
		last := make([]string, 2)
		d.reach(h, func(s *plan.Step) {
			if e := d.effectOf(s); e.charges {
				last[1] = e.read
			} else if e.read != "" && option(s.Command, "table") == "" {
				last[0] = e.read
			}
		})
		if last = slices.DeleteFunc(last, func(read string) bool { return read == "" }); len(last) > 0 && h != d.auditHandler() {
			return allOf(last)
		}
	}
	return nil
}

// auditIs reports whether the audit's handler has exactly these statements.
func (d *document) auditIs(body []string) bool {
	h := d.auditHandler()
	return h != nil && body != nil && sameCode(d.statements(h.Line+1, h.LastLine), body)
}

// ownsAudit reports whether the canvas has written the audit. Any other is the reader's, and stays as it is.
func (d *document) ownsAudit() bool {
	_, wanted := d.wantedAudit()
	return d.auditHandler() != nil && (d.auditIs(wanted) || d.auditIs(d.earlierAudit()))
}

// followAudit updates the sagas. It then adds, changes or removes the audits, if a gesture has changed what there is to read back.
func (d *document) followAudit(before *document) {
	if d.followSagas(before) {
		d.followFirstAudit(before)
		d.followFurtherAudits(before)
	}
}

func (d *document) followFirstAudit(before *document) {
	oldRoute, old := before.wantedAudit()
	route, body := d.wantedAudit()
	h := d.auditHandler()
	if route == oldRoute && slices.Equal(old, body) || h != nil && !before.ownsAudit() {
		return
	}
	if h != nil {
		d.drop(d.declared(h.Line), d.declared(h.LastLine))
	}
	isAtomicity := func(m moment) bool { return m.is(atomicityTarget) }
	if d.effectTargets() == nil {
		d.unschedule(func(m moment) bool { return isAtomicity(m) || body == nil && m.runsAudit() })
	} else if before.effectTargets() == nil && !slices.ContainsFunc(d.timeline(), isAtomicity) {
		defer d.insert(d.lastLine(), atomicityTarget)
	}
	if body == nil {
		return
	}
	d.addHandler(d.visitors(), "on "+plan.AuditRoute, body...)
	lines, after := d.timeline(), d.declared(d.plan.Design.Lines)
	for _, m := range lines {
		if m.startsAudit() {
			d.setOption(m.Line, engine.Field{Name: "of"}, route)
			return
		}
		if !m.is("expect") {
			after = m.Line
		}
	}
	d.insert(after, "command "+d.visitors().Machines[0].Name+" audit of="+route, "run until=audited")
	if !slices.ContainsFunc(lines, func(m moment) bool { return m.is("expect lost") }) {
		d.insert(after, auditTargets()...)
	}
}
