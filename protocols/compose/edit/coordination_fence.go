package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A database keeps the highest token of each lock in this table.
const (
	fenceTable = "fences"
	fenceStart = "INSERT INTO " + fenceTable + " "
)

// fenceCheck returns the statements that record the handler's token, or fail if the database has seen a higher one.
func fenceCheck(db *plan.Part, name string) []string {
	upsert := fenceStart + "VALUES ('" + name + "', $token) ON CONFLICT (id) DO UPDATE SET value = $token WHERE " + fenceTable + ".value <= $token RETURNING value"
	return append([]string{"call " + db.Name + ` sql "` + upsert + `"`}, block("missing", "fail")...)
}

// sqlStarts reports whether a statement is a call whose SQL has a prefix, in any case.
func sqlStarts(s *plan.Step, prefix string) bool {
	return s.Verb == design.Call && s.Command[0].Value == "sql" && strings.HasPrefix(strings.ToUpper(strings.TrimSpace(s.Command[1].Value)), strings.ToUpper(prefix))
}

func isFence(s *plan.Step) bool {
	return sqlStarts(s, fenceStart) && slices.Contains(s.Variables, "token")
}

// offerFences offers to fence each SQL database that the handler writes to after it has the lock. Other parts can't check a token.
func (at site) offerFences(lock *plan.Step) {
	d, name := at.d, option(lock.Command, "name")
	replacesToken := func(s *plan.Step) bool {
		return s != lock && (s.Acquires() || s.Verb == design.Call && (s.Command[0].Value == "gets" || s.Command[0].Value == "lease-get"))
	}
	if find(at.h, replacesToken) != nil || strings.ContainsAny(name, `'"\`) || d.ownsSaga(at.h) {
		return
	}
	for _, db := range d.plan.Parts {
		sites := at.fenceSites(lock, db)
		if sites == nil {
			continue
		}
		at.offer(lock.Part.Name, "fence with="+db.Name, "Fence %'s writes to "+db.Name+" with the lock's token",
			"Each holder gets a higher token. "+db.Name+" remembers the highest, and rejects the writes of a holder that has been replaced.", usual, func() {
				d.addFenceTable(db)
				check, path := fenceCheck(db, name), around(at.h.Body, lock)
				for len(path) > 1 && len(path[1].Body) == 1 && path[1].Else == nil { // a timeout or retry around the lock
					path = path[1:]
				}
				// Before any read, or the old holder could still change what the new one has read.
				d.insert(d.declared(path[0].LastLine), d.styled(at.s, d.indent(d.declared(path[0].Line)), check)...)
				for _, s := range sites {
					d.fence(at.s, s, check)
				}
			})
	}
}

// fenceSites lists the writes to a database after a lock, or the transactions that they are in. It returns nil if they are fenced
// already, or if any can't be: a check would replace the $it that it uses, or it is in another database's transaction.
func (at site) fenceSites(lock *plan.Step, db *plan.Part) (sites []*plan.Step) {
	possible := true
	walk(at.h.Body, func(s *plan.Step) {
		if s.Part != db || s.Line < lock.Line || !writesSQL(s) {
			return
		}
		site := s
		if t := wrapper(around(at.h.Body, s), design.Transaction); t != nil {
			site, possible = t, possible && t.Line > lock.Line && slices.Contains(at.d.plan.Participants(t), db)
		}
		if possible = possible && !isFence(s) && !usesIt(site); !slices.Contains(sites, site) {
			sites = append(sites, site)
		}
	})
	if !possible {
		return nil
	}
	return sites
}

// usesIt reports whether a statement may depend on the $it from before it.
func usesIt(s *plan.Step) bool {
	for len(s.Body) > 0 && s.Verb != design.Missing && s.Verb != design.Above && s.Verb != design.Each {
		s = s.Body[0]
	}
	return s.Verb != design.Call || slices.Contains(s.Variables, "it")
}

// fence makes a check part of a write's transaction.
func (d *document) fence(service *plan.Service, s *plan.Step, check []string) {
	if s.Verb == design.Call {
		indent := d.indent(d.declared(s.Line))
		d.wrap(service, s, s, []string{"transaction " + s.Part.Name})
		d.insert(d.declared(s.Line)-1, d.styled(service, indent+step, check)...)
		return
	}
	after := s.Line
	if sqlStarts(s.Body[0], "SET TRANSACTION") { // it must come first
		after = s.Body[0].Line
	}
	d.insert(d.declared(after), d.styled(service, d.indent(d.declared(s.Body[0].Line)), check)...)
}

func (d *document) addFenceTable(db *plan.Part) {
	if !slices.Contains(d.tables(db), fenceTable) {
		fields, _ := engine.Describe(d.plan.Settings.Params[db.Index])
		f := fields[engine.FieldIndex(fields, "tables")]
		d.setOption(d.partLine(db), f, f.Value+","+fenceTable+":integer")
	}
}

// withFences extends the doomed steps of a handler to the checks that would always fail without their lock or their database.
func withFences(h *plan.Step, doomed func(*plan.Step) bool) func(*plan.Step) bool {
	lock := find(h, (*plan.Step).Acquires)
	var checks []*plan.Step
	var previous *plan.Step
	walk(h.Body, func(s *plan.Step) {
		if isFence(s) && (doomed(s) || lock != nil && doomed(lock)) {
			checks = append(checks, s)
		} else if s.Verb == design.Missing && slices.Contains(checks, previous) {
			checks = append(checks, s.Body...)
		}
		previous = s
	})
	return func(s *plan.Step) bool { return doomed(s) || slices.Contains(checks, s) }
}
