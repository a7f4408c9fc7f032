package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

const (
	recoveryOption = "recovery=true"
	recoveryHelp   = "The coordinator forces each decision to its disk, and resolves its in-doubt transactions after a restart."
)

func writesSQL(s *plan.Step) bool {
	if s.Verb != design.Call || s.Part.Kind.Transaction == nil {
		return false
	}
	verb := s.Command[0].Value
	if verb == "sql" {
		verb, _, _ = strings.Cut(strings.ToLower(strings.TrimSpace(s.Command[1].Value)), " ")
	}
	return verb == "insert" || verb == "update" || verb == "delete"
}

// offerTwoPhase offers to commit a handler's writes to several databases atomically. The offer belongs to the last of them.
func (at site) offerTwoPhase(p *plan.Part) {
	if at.h == nil || at.s.Visitors {
		return
	}
	d, canRecover := at.d, at.s.Options.Pool > 1
	if s := find(at.h, func(s *plan.Step) bool { return s.Others != nil }); s != nil {
		if canRecover && !s.Recovery && s.Others[len(s.Others)-1].Value == p.Name {
			at.offer(p.Name, "two-phase-recovery", "Add recovery to the two-phase commit", recoveryHelp, usual, func() {
				d.setOption(d.declared(s.Line), engine.Field{Name: "recovery"}, "true")
			})
		}
		return
	}
	var names []string
	var writes []*plan.Step
	walk(at.h.Body, func(s *plan.Step) {
		if writesSQL(s) {
			if writes = append(writes, s); !slices.Contains(names, s.Part.Name) {
				names = append(names, s.Part.Name)
			}
		}
	})
	reserves := func(s *plan.Step) bool {
		return slices.Contains(at.h.Body, s) && len(s.Body) > 0 && d.reserving(s.Body[0]) == s
	}
	apart := func(s *plan.Step) bool {
		return s.Verb == design.Transaction && !reserves(s) || s.Verb == design.Guard || s.Verb == design.SingleFlight
	}
	if len(names) < 2 || names[len(names)-1] != p.Name || find(at.h, apart) != nil {
		return
	}
	wrap := func(options ...string) func() {
		return func() {
			first, last := around(at.h.Body, writes[0]), around(at.h.Body, writes[len(writes)-1])
			d.wrap(at.s, first[len(first)-1], last[len(last)-1], []string{"transaction " + strings.Join(slices.Concat(names, options), " ")})
			for _, s := range at.h.Body {
				if reserves(s) { // it joins the global transaction
					d.unwrap(s, s.Body)
				}
			}
			for _, name := range names {
				d.allowPrepared(d.plan.Part(name), at.s.Options.Instances*at.s.Options.Pool)
			}
		}
	}
	title := "Commit both with two-phase commit"
	if len(names) > 2 {
		title = "Commit all with two-phase commit"
	}
	at.offer(p.Name, "two-phase", title, "The databases prepare, and then commit. If the service crashes in between, they keep their locks. A payment provider can't take part.", usual, wrap())
	if canRecover {
		at.offer(p.Name, "two-phase-recovery", title+" and recovery", recoveryHelp, usual, wrap(recoveryOption))
	}
}

// allowPrepared raises max_prepared_transactions to at least n.
func (d *document) allowPrepared(p *plan.Part, n int) {
	fields, _ := engine.Describe(d.plan.Settings.Params[p.Index])
	f := fields[engine.FieldIndex(fields, "max-prepared-transactions")]
	old, _ := strconv.Atoi(f.Value)
	d.setOption(d.partLine(p), f, strconv.Itoa(max(old, n)))
}

// pruneTwoPhase is prune for a two-phase commit. Its line keeps the databases that its block still calls.
func (d *document) pruneTwoPhase(s *plan.Step, doomed func(*plan.Step) bool) (left bool) {
	left = d.prune(s.Body, doomed)
	line := d.declared(s.Line)
	words := []engine.Word{d.words(line)[0]}
	for _, p := range d.plan.Participants(s) {
		if find(s, func(c *plan.Step) bool { return c.Part == p && !d.dropped[d.declared(c.Line)] }) != nil {
			words = append(words, engine.Word{Value: p.Name})
		}
	}
	if len(words) > 2 && s.Recovery {
		words = append(words, engine.Word{Key: "recovery", Value: "true"})
	}
	if len(words) == 1 {
		d.unwrap(s, s.Body)
	} else {
		d.rewrite(line, words)
	}
	return left
}
