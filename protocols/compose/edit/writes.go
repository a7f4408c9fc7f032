package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
)

// A way is a pattern that stores or counts a request, with the help of its offer. The ways differ in what happens when the
// request's key exists, or when the request is repeated.
type way struct {
	pattern
	help string
}

// instead ends the title of an offer that replaces a step. It also ends the gesture, if the one without it adds a step.
const instead = " instead"

// also rewords a title for a step that joins another on the same arrow.
func also(title string) string { return strings.Replace(title, "% ", "% also ", 1) }

// waysToWrite lists the ways that a store has. The first is its plain write.
func (at site) waysToWrite(p *plan.Part) []way {
	t := templateOf(p.Kind)
	plain, needsKeys := "It stores the request under its own ID. An audit then reads back every confirmed request.", at.whyNoKeys()
	if at.key() == drawnKey && t.overwrite == "" {
		plain = "It stores the request under its key, and replaces the earlier value: the last write wins."
	} else if at.key() == drawnKey {
		plain = "It stores the request under its key. If the key is taken, it drops the write and still confirms the request."
	}
	keepsAll := "It keeps every request, also those that share a key: for messages in a room, or a user's posts."
	if t.list == "" {
		keepsAll += " Only a SQL database can list them by key."
	}
	all := []way{
		{at.d.pattern(p, "write"), plain},
		{at.d.pattern(p, "claim"),
			"The first request gets the key, and the primary key refuses the others: for a seat or a username." + needsKeys},
		{at.d.pattern(p, "overwrite"), "The last write wins: for a profile or a position." + needsKeys},
		{at.d.pattern(p, "append"), keepsAll},
	}
	return slices.DeleteFunc(all, func(w way) bool { return w.command == "" })
}

// whyNoKeys returns a sentence for an offer that is about shared keys, if the handler gets none.
func (at site) whyNoKeys() string {
	switch v := at.d.visitors(); {
	case at.key() == drawnKey || v == nil:
		return ""
	case at.d.keyIn(nil) == drawnKey:
		return " These requests arrive here without a key."
	default:
		return " Set distinct keys on " + v.Name + " to make requests share keys."
	}
}

// ownWrite returns the handler's write to a store and its way, if the canvas could have written it. Otherwise the step is nil.
func (at site) ownWrite(p *plan.Part) (*plan.Step, way) {
	d := at.d
	for _, w := range at.waysToWrite(p) {
		own := []string{d.call(p, w.command, ownID), d.call(p, w.command, drawnKey)}
		if s := find(at.h, func(s *plan.Step) bool { return s.Part == p && slices.Contains(own, d.code(d.declared(s.Line))) }); s != nil {
			return s, w
		}
	}
	return nil, way{}
}

// offerWrites offers each way to write to a store. If the handler has one, another takes its place.
func (at site) offerWrites(p *plan.Part, rank int) {
	d, t := at.d, templateOf(p.Kind)
	written, _ := at.ownWrite(p)
	writes, claims := find(at.h, d.gives(p, t.write)) != nil, find(at.h, d.gives(p, t.claim)) != nil
	for i, w := range at.waysToWrite(p) {
		statement := d.call(p, w.command, at.key())
		if i > 0 {
			rank = usual
		}
		switch {
		case written != nil && d.code(d.declared(written.Line)) != statement:
			at.offer(p.Name, w.how, w.title()+instead, w.help, unusual, func() { d.setCode(d.declared(written.Line), statement) })
		case written == nil && !writes && !claims && at.ownCount(p) != nil:
			at.offer(p.Name, w.how, also(w.title()), w.help, unusual, at.write(false, statement))
			at.last().unlisted = i > 0 // the plain write can then be replaced
		case written == nil && !writes && (i == 0 || !claims):
			at.offer(p.Name, w.how, w.title(), w.help, rank, at.write(false, statement))
		}
	}
	if find(at.h, d.gives(p, t.read)) == nil && (written != nil || !writes && !claims) {
		at.offerCheck(p, written)
	}
}

const (
	// takenReason makes a refusal of a request whose key has a value.
	takenReason = "the key is taken"
	// workAfterCheck is long enough for a run of a few hundred requests to have a race that production would have too.
	workAfterCheck = "work 100ms"
)

// offerCheck offers to read the key before the handler's write, or before a new one if that is nil.
func (at site) offerCheck(p *plan.Part, written *plan.Step) {
	d := at.d
	check := append([]string{at.statement(p, "check"), "missing", step + workAfterCheck}, block("else", `fail "`+takenReason+`"`)...)
	apply := at.write(false, append(check, at.statement(p, "checked-write"))...)
	if written != nil {
		apply = func() {
			path := around(at.h.Body, written)
			line := d.declared(path[len(path)-1].Line)
			d.insert(line-1, d.styled(at.s, d.indent(line), check)...)
		}
	}
	at.offerPattern(p, "check",
		"It refuses a taken key, and writes a free one 100 ms later. Without a lock, two requests can both pass the check."+at.whyNoKeys(), usual, apply)
}

// withChecks extends the doomed steps of a handler to the work that belongs to a doomed check.
func (d *document) withChecks(h *plan.Step, doomed func(*plan.Step) bool) func(*plan.Step) bool {
	var work []*plan.Step
	readIsDoomed := false
	walk(h.Body, func(s *plan.Step) {
		if s.Verb == design.Call {
			readIsDoomed = doomed(s)
		}
		isCheck := s.Verb == design.Missing && len(s.Body) == 1 && len(s.Else) == 1 && s.Else[0].Reason == takenReason
		if isCheck && readIsDoomed && d.code(d.declared(s.Body[0].Line)) == workAfterCheck {
			work = append(work, s.Body[0])
		}
	})
	return func(s *plan.Step) bool { return doomed(s) || slices.Contains(work, s) }
}

// checks reports whether the handler reads a key to refuse it if it is taken. Such a read must not be shared or cached.
func (at site) checks() bool {
	return find(at.h, func(s *plan.Step) bool { return s.Reason == takenReason }) != nil
}

// setTables renames a database's first table in SQL like the canvas's, if these new tables no longer have it.
func (d *document) setTables(p *plan.Part, tables string) {
	names := tableNames(strings.Split(tables, ","))
	if old := d.tables(p)[0]; !slices.Contains(names, old) {
		for _, s := range d.plan.Steps {
			if s.Part != p || s.Verb != design.Call {
				continue
			}
			line := d.declared(s.Line)
			for _, verb := range []string{`"INSERT INTO `, `"DELETE FROM `, `"SELECT id FROM `} {
				d.setCode(line, strings.Replace(d.code(line), verb+old+" ", verb+names[0]+" ", 1))
			}
		}
	}
}
