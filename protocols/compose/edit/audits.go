package edit

import (
	"slices"
	"strconv"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/sim"
)

// A furtherAudit reads back a route other than the first with effects. Its handler is audit-2, audit-3 and so on.
type furtherAudit struct {
	route string
	body  []string
}

func furtherAuditName(i int) string { return plan.AuditRoute + "-" + strconv.Itoa(i+2) }

func (d *document) wantedFurtherAudits() (all []furtherAudit) {
	first, _ := d.audited()
	if first == "" {
		return nil
	}
	for _, h := range d.visitors().Routes {
		if route := h.Target.Value; route != first && !plan.IsAudit(route) {
			if body := d.readBack(d.effectsOf(h)); body != nil {
				all = append(all, furtherAudit{route, body})
			}
		}
	}
	return all
}

func (d *document) furtherAuditHandlers() (all []*plan.Step) {
	if v := d.visitors(); v != nil {
		for _, h := range v.Routes {
			if plan.IsAudit(h.Target.Value) && h != d.auditHandler() {
				all = append(all, h)
			}
		}
	}
	return all
}

// ownsFurtherAudits reports whether the canvas has written the first audit, if there is one, and each of the others.
func (d *document) ownsFurtherAudits() bool {
	wanted := d.wantedFurtherAudits()
	for _, h := range d.furtherAuditHandlers() {
		matches := func(a furtherAudit) bool { return sameCode(d.statements(h.Line+1, h.LastLine), a.body) }
		if !slices.ContainsFunc(wanted, matches) {
			return false
		}
	}
	return d.auditHandler() == nil || d.ownsAudit()
}

// furtherAudit returns the command of a line that starts an audit with a numbered handler, or else the zero command.
func (m moment) furtherAudit() machine.Audit {
	command, _ := m.action().(sim.Command)
	if audit, _ := command.Event.(machine.Audit); audit.With != plan.AuditRoute && plan.IsAudit(audit.With) {
		return audit
	}
	return machine.Audit{}
}

// dropFurtherAuditOf removes the further audit of a route that is about to go, if it has one.
func (d *document) dropFurtherAuditOf(s *plan.Service, route string) {
	for _, m := range d.timeline() {
		if audit := m.furtherAudit(); s == d.visitors() && audit.Of == route && s.Route(audit.With) != nil {
			d.dropFurtherAudit(s.Route(audit.With))
		}
	}
}

// dropFurtherAudit removes a handler, and the lines that run it.
func (d *document) dropFurtherAudit(h *plan.Step) {
	d.drop(d.declared(h.Line), d.declared(h.LastLine))
	lines := d.timeline()
	for i, m := range lines {
		if m.furtherAudit().With != h.Target.Value {
			continue
		}
		d.drop(m.Line, m.Line)
		if i+1 < len(lines) && lines[i+1].is("run until=audited") {
			d.drop(lines[i+1].Line, lines[i+1].Line)
		}
	}
}

// followFurtherAudits writes the further audits again, if a gesture has changed what they should read.
func (d *document) followFurtherAudits(before *document) {
	wanted := d.wantedFurtherAudits()
	same := func(a, b furtherAudit) bool { return a.route == b.route && slices.Equal(a.body, b.body) }
	if slices.EqualFunc(before.wantedFurtherAudits(), wanted, same) || !before.ownsFurtherAudits() || !d.commit() {
		return
	}
	for _, h := range d.furtherAuditHandlers() {
		d.dropFurtherAudit(h)
	}
	if !d.commit() {
		return
	}
	after := 0
	for _, m := range d.timeline() {
		if m.is("run until=audited") {
			after = m.Line
		}
	}
	if after == 0 {
		return
	}
	v := d.visitors()
	last := v.Handlers[len(v.Handlers)-1]
	for i, a := range wanted {
		name := furtherAuditName(i)
		d.insert(d.declared(last.LastLine), d.styled(v, d.indent(d.declared(last.Line)), block("on "+name, a.body...))...)
		d.insert(after, "command "+v.Machines[0].Name+" audit of="+a.route+" with="+name, "run until=audited")
	}
}
